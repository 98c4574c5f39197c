using Qingjian.Matters.Inquiry.Tasks;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Inquiry.Alerts;

internal static class AlertStateMachine
{
    public static readonly StateMachine<AlertMode, AlertState> Table = new StateMachine<AlertMode, AlertState>("alert-mode", "战时").UserAction<
        LiftAlert,
        ReasonRequest
    >("lift", "解除", Permission.TriageClues, From(AlertState.On).To(AlertState.Lifted));
}

/// <summary>进入战时: open tasks that the alert covers get the shorter time limits at once, and new tasks get them when they begin.</summary>
internal sealed class BeginAlert(MattersDb db, AlertsInForce alerts, Workflow<AlertMode> workflow, Workflow<FieldTask> tasks)
{
    internal sealed record Request(
        [FormField<AlertMode>(Example = "例如：重污染天气橙色预警")] string Title,
        [FormField<AlertMode>(Optional = true, Hint = "不选表示全部")] AlertElement? Element = null,
        [FormField<AlertMode>(Optional = true, Hint = "只涉及带该标签的企业；不填表示全部")] string? Label = null
    );

    /// <param name="Tasks">The number of open tasks whose time limits were shortened.</param>
    internal sealed record Begun(string Id, int Tasks);

    public static void Map(RouteGroupBuilder alerts) => alerts.MapPost("/", Handle).Requires(Permission.TriageClues).WithSummary("进入战时");

    private static async Task<Outcome<Begun>> Handle([Validated] Request request, MattersDb db, BeginAlert begin, CancellationToken ct)
    {
        var label = UserInput.Text(request.Label) is { Length: > 0 } typed ? typed : null;
        if (label is not null && !await db.Segments.AnyAsync(each => each.Name == label, ct))
            return Refusal.OfField("alert-label", "label", "没有企业带该标签，请核对名称。");
        var alert = new AlertMode
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Title = request.Title.Trim(),
            Element = request.Element?.ToString().ToLowerInvariant(),
            Label = label,
            BegunBy = db.Caller.Name,
            BegunAt = db.Now,
        };
        return new Begun(alert.Id, await begin.StartAlert(alert, ct));
    }

    /// <returns>The number of open tasks whose time limits were shortened.</returns>
    public async Task<int> StartAlert(AlertMode alert, CancellationToken ct)
    {
        await workflow.Commit(alert, workflow.BeginCreate(alert, "begin", "进入战时", ct));
        return await HurryOpenTasks(alert.Title, ct);
    }

    /// <summary>Puts on alert every open task that an alert in force covers.</summary>
    public async Task<int> HurryOpenTasks(string title, CancellationToken ct)
    {
        // Planned visits are shortened too, even if the user who starts the alert cannot see them.
        var allTasks = db.Tasks.EvenWithheld();
        var open = await allTasks.AsNoTracking().Where(task => !task.Alert && !TaskStateMachine.Ended.Contains(task.State)).ToListAsync(ct);
        var coveredIds = new List<string>();
        foreach (var task in open)
            if (await alerts.IsUnderAlert(task.Division, task.EnterpriseId, task.Element, ct))
                coveredIds.Add(task.Id);
        return await tasks.RunOnEach<HurryTask, HurryTask.For>(allTasks, coveredIds, _ => new(title), ct);
    }
}

/// <summary>Decides whether an alert in force covers a task.</summary>
internal sealed class AlertsInForce(MattersDb db)
{
    private List<(AlertMode Alert, HashSet<string>? Firms)>? all;

    public async Task<bool> IsUnderAlert(string division, string? enterpriseId, string element, CancellationToken ct) =>
        (all ??= await LoadAlerts(ct)).Exists(each =>
            division.StartsWith(DivisionScope.Prefix(each.Alert.Division), StringComparison.Ordinal)
            && (each.Alert.Element is null || each.Alert.Element == element)
            && (each.Firms is null || (enterpriseId is not null && each.Firms.Contains(enterpriseId)))
        );

    private async Task<List<(AlertMode, HashSet<string>?)>> LoadAlerts(CancellationToken ct)
    {
        var found = new List<(AlertMode, HashSet<string>?)>();
        foreach (var alert in await db.Set<AlertMode>().IgnoreQueryFilters().AsNoTracking().Where(each => each.State == AlertState.On).ToListAsync(ct))
            found.Add(
                (
                    alert,
                    alert.Label is { } label ? await db.Segments.Where(each => each.Name == label).Select(each => each.EnterpriseId).ToHashSetAsync(ct) : null
                )
            );
        return found;
    }
}

/// <summary>转入战时: the priority rises, and the present step has less time left.</summary>
internal sealed class HurryTask(AlertClock clock) : EntityAction<FieldTask, HurryTask.For>
{
    /// <param name="Alert">The alert.</param>
    internal sealed record For(string Alert);

    public override Task<Refusal?> Execute(FieldTask entity, For request, UnitOfWork work)
    {
        clock.SwitchAlert(entity, alert: true, work.Now);
        work.AddHistory($"转入战时：{request.Alert}；优先级为{entity.Priority.RaiseIfAlert(alert: true).InChinese()}，时限缩短");
        return Task.FromResult<Refusal?>(null);
    }
}
