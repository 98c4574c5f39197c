using System.Linq.Expressions;
using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Marks;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>The marks of the caller's area or enterprise, with a tab for those that wait for an officer.</summary>
internal static class ListMarks
{
    /// <param name="Industry">Industry code.</param>
    /// <param name="Kind">Code of the kind.</param>
    /// <param name="Level">source or device.</param>
    /// <param name="Late">Only late ones.</param>
    /// <param name="Doubtful">Only those that the data or other marks contradict.</param>
    /// <param name="EnterpriseId">One enterprise.</param>
    /// <param name="OutletId">One outlet.</param>
    internal sealed record Filter(
        string? Industry = null,
        string? Kind = null,
        EnumParameter<MarkLevel>? Level = null,
        [Offered("逾期")] bool Late = false,
        [Offered("与数据不符")] bool Doubtful = false,
        string? EnterpriseId = null,
        string? OutletId = null
    );

    internal sealed record Row(
        string Id,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string OutletId,
        string OutletName,
        string Industry,
        MarkLevel Level,
        string Kind,
        string Name,
        MarkEffect? Effect,
        DateTimeOffset FromAt,
        DateTimeOffset ToAt,
        decimal Hours,
        string Note,
        bool Late,
        bool Doubtful,
        bool WantsReview,
        IReadOnlyList<MarkView.Doubt> Doubts,
        MarkState State,
        string MadeBy,
        DateTimeOffset MadeAt,
        string AcceptedBy,
        DateTimeOffset? ReviewedAt
    );

    internal sealed record KindWord(string Code, string Name, MarkLevel Level);

    internal sealed record IndustryWord(string Code, string Name, IReadOnlyList<KindWord> Kinds);

    /// <summary>Marks that wait for an officer.</summary>
    internal static readonly Expression<Func<Mark, bool>> AwaitsReview = mark =>
        mark.State == MarkState.Waiting || (mark.State == MarkState.Standing && mark.Doubtful && mark.ReviewedAt == null);

    private static readonly ListDefinition<Mark, Row> Definition = new("自动监测数据标记", Permission.ReadReadings, ("mark.export", "mark", "list"), QueryRows)
    {
        Topic = "marks",
        ToRows = View,
        SearchTexts = [mark => mark.EnterpriseName, mark => mark.OutletName, mark => mark.Name, mark => mark.Note],
        DivisionOf = mark => mark.Division,
        Sort = "-madeAt",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["madeAt"] = mark => mark.MadeAt,
            ["fromAt"] = mark => mark.FromAt,
            ["enterpriseName"] = mark => mark.EnterpriseName,
            ["name"] = mark => mark.Name,
        },
        Tabs = new Tabs<Mark, MarkState>(mark => mark.State) { { "review", "待本局核实", AwaitsReview } },
        ["enterpriseName"] = new("企业", 29),
        ["outletName"] = new("排放口", 21),
        ["name"] = new("标记", 20),
        ["state"] = new("状态"),
        ["fromAt"] = new("开始", 30),
        ["toAt"] = new("结束"),
        ["hours"] = new("小时数", 14),
        ["late"] = new("逾期", row => row.Late ? "逾期" : "按时", 12),
        ["doubts"] = new("疑点", row => string.Join("；", row.Doubts.Select(doubt => $"{doubt.Code} {doubt.Say}")), 31),
        ["note"] = new("原因", 26),
        ["madeBy"] = new("标记人", 14),
        ["madeAt"] = new("标记时间"),
        ["acceptedBy"] = new("审核人", 14) { EmptyText = "不需审核" },
        ["reviewedAt"] = new("审核时间") { EmptyText = "不需审核" },
        ["effect"] = new(
            "作用",
            row =>
                row.Effect switch
                {
                    MarkEffect.Exempt => "豁免",
                    MarkEffect.Invalid => "数据无效",
                    MarkEffect.Stopped => "停运，不作判定",
                    _ => "仅作说明",
                },
            17
        ),
    };

    public static void Map(RouteGroupBuilder marks)
    {
        Definition.Map<Filter>(marks);
        marks.MapGet("/words", ListIndustryKinds).Requires(Permission.ReadReadings).WithSummary("各行业可用的标记");
    }

    private static Ok<List<IndustryWord>> ListIndustryKinds(Rulebook book, TimeProvider clock) =>
        TypedResults.Ok(
            book.CataloguesOn(BeijingTime.DayOf(clock.GetUtcNow()))
                .Select(each => new IndustryWord(each.Industry, each.Name, [.. each.Marks.Select(mark => new KindWord(mark.Code, mark.Name, mark.Level))]))
                .ToList()
        );

    private static IQueryable<Mark> QueryRows(MonitoringDb db, ListQuery query, Filter filter)
    {
        var rows = db
            .Marks.AsNoTracking()
            .Between(query, mark => mark.FromAt, mark => mark.ToAt)
            .WhereEquals(mark => mark.Industry, filter.Industry)
            .WhereEquals(mark => mark.Kind, filter.Kind)
            .WhereEquals(mark => mark.Level, filter.Level)
            .WhereEquals(mark => mark.EnterpriseId, filter.EnterpriseId)
            .WhereEquals(mark => mark.OutletId, filter.OutletId);
        if (filter.Late)
            rows = rows.Where(mark => mark.Late);
        return filter.Doubtful ? rows.Where(mark => mark.Doubtful) : rows;
    }

    private static Row View(Mark mark) =>
        new(
            mark.Id,
            mark.EnterpriseId ?? "",
            mark.EnterpriseName,
            mark.Division,
            mark.OutletId,
            mark.OutletName,
            mark.Industry,
            mark.Level,
            mark.Kind,
            mark.Name,
            mark.Effect,
            mark.FromAt,
            mark.ToAt,
            Math.Round((mark.ToAt - mark.FromAt).TotalHours.ToDecimal(), 2),
            mark.Note,
            mark.Late,
            mark.Doubtful,
            mark.WantsReview,
            MarkView.DoubtsOf(mark),
            mark.State,
            mark.MadeBy,
            mark.MadeAt,
            mark.AcceptedBy,
            mark.ReviewedAt
        );
}
