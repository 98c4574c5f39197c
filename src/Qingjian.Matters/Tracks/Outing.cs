using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Matters.Tracks;

/// <summary>The two ends of the line between a crew and its office.</summary>
internal enum OutingSide
{
    [Label("现场")]
    Crew,

    [Label("指挥")]
    Headquarters,
}

/// <summary>The one door to what a crew does while it is out: open to its two officers, and to those who dispatch, lead or are on shift in the area of
/// the task. Where the officers are is shown only to whoever <see cref="Watches"/>.</summary>
internal sealed class Outing(MattersDb db, AuditTrail auditTrail, IShifts shifts)
{
    /// <summary>Null for everybody else, guests of the task among them.</summary>
    public async Task<OutingSide?> SideOf(FieldTask task, CancellationToken ct) =>
        task.NotOfCrew(db.Caller) is null ? OutingSide.Crew
        : Watches(task, db.Caller) || await shifts.OnShiftFor(task.Division, ct) ? OutingSide.Headquarters
        : null;

    public static bool Watches(FieldTask task, Caller caller) =>
        caller.May(Permission.WatchCrews) && task.Division.StartsWith(caller.Division, StringComparison.Ordinal);

    /// <summary>A task that the caller may know of, or whose crew is out while he is on shift; null for any other.</summary>
    public async Task<FieldTask?> Find(string id, CancellationToken ct) =>
        await db.Tasks.FirstOrDefaultAsync(task => task.Id == id, ct) ?? (await OnTheWay(db.Tasks.Where(task => task.Id == id), ct)).FirstOrDefault();

    /// <summary>Those of some tasks that are withheld from the caller as planned visits, but whose crew is out in the area of his shift: it is sent
    /// for today or an earlier day, or has sent points. The look is recorded.</summary>
    public async Task<List<FieldTask>> OnTheWay(IQueryable<FieldTask> tasks, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.StandDuty))
            return [];
        var (today, withheld) = (db.Today, db.WithheldVisits().Select(visit => visit.ObjectId));
        var moving = db.Set<TrackStretch>().Select(stretch => stretch.TaskId);
        var sent = await tasks
            .EvenWithheld()
            .Where(task => TaskTime.Out.Contains(task.State) && withheld.Contains(task.Id) && (task.VisitOn <= today || moving.Contains(task.Id)))
            .ToListAsync(ct);
        var his = new List<FieldTask>();
        foreach (var area in sent.GroupBy(task => task.Division))
            if (await shifts.OnShiftFor(area.Key, ct))
                his.AddRange(area);
        if (his.Count > 0)
            await auditTrail.ShownVisits(his.ConvertAll(task => task.Id));
        return his;
    }

    /// <summary>Why an id that a phone made cannot be one; null when it can.</summary>
    public static Refusal? Unfit(string id) =>
        id.Length is >= 16 and <= 64 && id.All(sign => char.IsAsciiLetterOrDigit(sign) || sign == '-')
            ? null
            : Refusal.OfField("field-unfit", "id", "编号应为16到64位字母、数字或者连字符。");

    /// <summary>The task, or the problem to answer. Whoever is turned away stands in the trail.</summary>
    /// <param name="id">Id of the task.</param>
    /// <param name="act">Name of what is tried, for the trail.</param>
    /// <param name="only">The side that may; null for both.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<(FieldTask Task, Refusal? Problem)> Enter(string id, string act, OutingSide? only, CancellationToken ct)
    {
        if (await Find(id, ct) is not { } task)
            return (null!, Refusal.NotFound);
        var why = only switch
        {
            OutingSide.Crew => task.NotOfCrew(db.Caller),
            OutingSide.Headquarters when !Watches(task, db.Caller) => Refusal.Of("not-of-outing", "这由任务所在地负责派发的人员或者局领导办理。"),
            null when await SideOf(task, ct) is null => Refusal.Of(
                "not-of-outing",
                "现场动态只对这项任务的承办人、当地当班的值班人员、负责派发的人员和局领导开放。"
            ),
            _ => null,
        };
        if (why is not null)
            await auditTrail.RecordRefusal(new AuditRecord($"task.{act}", "task", id, $"{task.Number} 现场动态"), why.Message, ct);
        return (task, why);
    }
}
