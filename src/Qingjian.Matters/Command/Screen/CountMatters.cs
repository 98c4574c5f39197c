using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Matters.Command.Screen;

/// <summary>Tasks, complaints and crews for the command screen. A crew is shown at the site of its task; a phone's position never appears on the wall
/// screen.</summary>
internal static class CountMatters
{
    private const int MaxCrews = 300;

    internal sealed record Party(string TaskId, string Target, IReadOnlyList<string> Names, bool OnSite, Whereabouts? Site);

    internal sealed record Answer(Tally Tasks, Tally Late, Tally Complaints, Tally Unaccepted, Tally Out, Tally OnSite, IReadOnlyList<Party> Crews);

    public static void Map(RouteGroupBuilder screen) =>
        screen.MapGet("/matters", Handle).Requires(Permission.ReadCases).WithSummary("驾驶舱：线索、任务和信访");

    private static async Task<Ok<Answer>> Handle(MattersDb db, Sites sites, CancellationToken ct)
    {
        var (now, month) = (db.Now, StageSpan.MonthTo(db.Today));
        var (from, crewsOut) = (BeijingTime.StartOf(month.From), db.Tasks.AsNoTracking().Where(Crew.IsOutOn(month.To)));
        var crews = await crewsOut.OrderByDescending(t => t.StepSince).Take(MaxCrews).ToListAsync(ct);
        var siteOf = await sites.LoadLookup(crews.Select(t => (t.EnterpriseId, t.ClueId)), ct);
        return TypedResults.Ok(
            new Answer(
                new(
                    "检查任务",
                    "件",
                    "本月发起的任务，包含各类来源",
                    $"/tasks?{month.ToQueryString(null)}",
                    await Tally.Count(db.Tasks.Where(t => t.InitiatedAt >= from), ct)
                ),
                new("超期", "件", "现在所处环节的期限已过的任务", "/tasks?late=true", await Tally.Count(db.Tasks.Where(t => t.StepDue < now), ct)),
                new("待答复投诉", "件", "已受理、尚未答复的信访举报", "/complaints?state=accepted", await CountComplaints(ComplaintState.Accepted)),
                new("待受理", "件", "已收到、尚未决定是否受理的信访举报", "/complaints?state=received", await CountComplaints(ComplaintState.Received)),
                new("在外执法", "组", "正在现场或今天前往的任务，一项任务计一组", "/tasks?out=true", await Tally.Count(crewsOut, ct)),
                new(
                    "在现场",
                    "组",
                    "已到达现场、还没有反馈的任务",
                    "/tasks?state=onSite",
                    await Tally.Count(db.Tasks.Where(t => t.State == TaskState.OnSite), ct)
                ),
                crews.ConvertAll(t => new Party(
                    t.Id,
                    t.Target,
                    t.Crew.ConvertAll(one => one.Name),
                    t.State == TaskState.OnSite,
                    siteOf(t.EnterpriseId, t.ClueId)
                ))
            )
        );

        Task<IReadOnlyDictionary<string, int>> CountComplaints(ComplaintState state) => Tally.Count(db.Set<Complaint>().Where(c => c.State == state), ct);
    }
}
