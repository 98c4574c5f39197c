using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Draws;

/// <summary>按抽取派发: sends the inspectors drawn to all enterprises of a draw that still wait for them, each with its own approval.</summary>
internal static class SendDrawn
{
    /// <param name="VisitOn">Beijing day of the first visits.</param>
    /// <param name="PerDay">Most visits of one inspector on a day, his others included; the rest follow on working days. Null puts all on the one day,
    /// unless they are to be spread.</param>
    /// <param name="Spread">Without a number for a day, as few as the draw's time allows. Tasks that their officers gave back are sent again too.</param>
    /// <param name="Most">Stops after so many tasks, for a page that shows progress.</param>
    internal sealed record Request(
        [FormField("开始检查的日期", DaysAhead = 365, Code = "visit-past")] DateOnly VisitOn,
        [FormField("每人每天最多检查家数", Optional = true, Hint = "如不填写，系统按期限自动计算每天需检查的家数。")] int? PerDay = null,
        bool Spread = false,
        int? Most = null
    );

    /// <param name="Count">How many tasks were sent out.</param>
    /// <param name="Left">The tasks that were not sent, and why.</param>
    /// <param name="Remote">Tasks about enterprises of the positive list, which are checked off-site.</param>
    /// <param name="Rest">Those that a further call will send.</param>
    /// <param name="PerDay">The number for a day by which they were spread.</param>
    internal sealed record Sent(int Count, IReadOnlyList<LeftOut> Left, int Remote = 0, int Rest = 0, int? PerDay = null);

    public static void Map(RouteGroupBuilder draws) =>
        draws.MapPost("/{id}/send", Handle).Requires(Permission.DispatchTasks).WithSummary("把抽中的检查派为任务");

    private static async Task<Outcome<Sent>> Handle(
        string id,
        Request request,
        MattersDb db,
        Workflow<FieldTask> workflow,
        DrawSchedules schedules,
        CancellationToken ct
    )
    {
        if (await db.Set<Draw>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } draw)
            return Refusal.NotFound;
        if (FormFields.Validate(request, db.Today) is { } fault)
            return fault;
        if (request.PerDay < 1)
            return Refusal.OfField("visits-per-day", "perDay", "每人每天至少一家，请改正或不填。");
        var schedule = await schedules.Load(draw, schedules.VisitWindow(draw, request.VisitOn), ct);
        var waiting = schedule.Tasks.Where(task => task.State == TaskState.Triaged || (request.Spread && task.State == TaskState.Returned)).ToList();
        var onSite = waiting.Where(task => !schedule.IsOffSite(task)).ToDictionary(task => task.Id);
        var plan = request is { PerDay: null, Spread: false } ? null : schedule.Plan(request.PerDay);
        List<(string Id, DateOnly Day)> placed = plan is null
            ? [.. onSite.Values.Where(task => task.DrawnCrew.Count == 2).Select(task => (task.Id, request.VisitOn))]
            : [.. plan.Placed.Where(each => onSite.ContainsKey(each.Id))];
        var notSent = onSite
            .Values.ExceptBy(placed.Select(each => each.Id), task => task.Id)
            .Select(task => new LeftOut(task.Target, $"{schedule.FindUnplacedCause(task).Words}。"))
            .ToList();
        var remote = await workflow.RunOnEach<CheckRemotely, EmptyRequest>(
            waiting.Where(schedule.IsOffSite).Select(task => task.Id),
            task => new(task.Version),
            ct
        );
        var (sent, tried) = (0, 0);
        foreach (var (each, day) in placed.TakeWhile(_ => !(sent >= request.Most)))
        {
            tried++;
            var version = onSite[each].Version;
            if (await db.Tasks.SingleOrDefaultAsync(row => row.Id == each && row.Version == version, ct) is not { } task)
                continue;
            var input = new DispatchTask.Request(version, task.DrawnCrew[0], task.DrawnCrew[1], day, Instruction: null, task.Partners);
            if (await workflow.Run<DispatchTask, DispatchTask.Request>(task, input, ct) is { } why)
                notSent.Add(new(task.Target, why.Fields is { Count: > 0 } fields ? string.Join("；", fields.Values.SelectMany(texts => texts)) : why.Message));
            else
                sent++;
            await db.DiscardChanges();
        }
        return new Sent(sent, notSent, remote, placed.Count - tried, plan?.PerDay);
    }
}
