using Qingjian.Cases.Ordinary.Labels;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>Cases for the command screen, each number by the filter of the list that it opens.</summary>
internal static class CountCases
{
    internal sealed record Answer(Tally Proposed, Tally Unapproved, Tally Underway, Tally Late);

    public static void Map(RouteGroupBuilder screen) => screen.MapGet("/cases", Handle).Requires(Permission.ReadCases).WithSummary("驾驶舱：案件");

    private static async Task<Ok<Answer>> Handle(MattersDb db, CancellationToken ct)
    {
        var month = StageSpan.MonthTo(db.Today);
        return TypedResults.Ok(
            new Answer(
                new(
                    "提请立案",
                    "件",
                    "违法行为在本月发现、已提请立案的案件",
                    $"/cases?{month.ToQueryString(null)}",
                    await Count(new(), new(From: month.From, To: month.To))
                ),
                new("待审批", "件", "已提请、尚未批准立案的案件", "/cases?state=filing", await Count(new(), new(State: nameof(CaseState.Filing)))),
                new("在办案件", "件", "已立案、还没有结案的案件，终止和移送的不计", "/cases?underway=true", await Count(new(Underway: true), new())),
                new(
                    "逾期",
                    "件",
                    "在办案件中，决定、送达或复查的期限已过的",
                    "/cases?underway=true&late=true",
                    await Count(new(Late: true, Underway: true), new())
                )
            )
        );

        Task<IReadOnlyDictionary<string, int>> Count(CaseFilter filter, ListQuery query) =>
            Tally.Count(filter.BuildQuery(query, db).WhereInTab(CaseFilter.Tabs, query.State), ct);
    }
}
