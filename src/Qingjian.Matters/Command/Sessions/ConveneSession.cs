using Qingjian.Matters.Emergencies;

namespace Qingjian.Matters.Command.Sessions;

/// <summary>发起会商, about a task, an emergency, a source, or none of them. Whoever begins it is its chair.</summary>
internal static class ConveneSession
{
    /// <param name="People">Ids of the participants who are users of this installation.</param>
    internal sealed record Request(
        [FormField<JointSession>] string Topic,
        [FormField("时间")] DateTimeOffset HeldAt,
        [FormField<JointSession>] string Place,
        [FormField("参加人员", Optional = true, Hint = "主持人无需选。", Example = "输入姓名查找")] IReadOnlyList<string> People,
        [FormField<JointSession>(Optional = true)] string? Others = null,
        string? TaskId = null,
        string? EmergencyId = null,
        [FormField("涉及企业", Optional = true, Hint = "选择企业后，议定的现场检查可直接生成任务。")] string? EnterpriseId = null
    );

    internal sealed record Convened(string Id);

    private sealed record Subject(string Id, string Words, string Path, string? EnterpriseId);

    public static void Map(RouteGroupBuilder sessions) => sessions.MapPost("/", Handle).Requires(Permission.TriageClues).WithSummary("发起会商");

    /// <summary>Refuses a session about a sealed task, because the whole bureau can read the record.</summary>
    public static async Task<Refusal?> CheckNotSealed(MattersDb db, string aboutId, CancellationToken ct) =>
        await db.CaseSeals.AnyAsync(seal => seal.ObjectId == aboutId, ct)
            ? Refusal.Of("session-sealed", "该项任务属于保密的专案，会商记录全局可见，不能在此处记录；请记入专案。")
            : null;

    private static async Task<Outcome<Convened>> Handle(
        [Validated] Request request,
        MattersDb db,
        ISources sources,
        Attendees attendees,
        Workflow<JointSession> workflow,
        CancellationToken ct
    )
    {
        if (request.HeldAt > db.Now)
            return Refusal.OfField("session-time", "heldAt", "会商时间不能晚于当前时间。");
        var about = await FindSubject(request, db, sources, ct);
        if (about is null && $"{request.TaskId}{request.EmergencyId}{request.EnterpriseId}".Length > 0)
            return Refusal.Of("session-subject", "未找到要会商的任务、事件或企业，或不在您的管辖范围内。");
        var id = NewId.Make();
        var session = new JointSession
        {
            Id = id,
            Division = db.Caller.DivisionCode,
            Topic = UserInput.Text(request.Topic),
            HeldAt = request.HeldAt,
            Place = UserInput.Text(request.Place),
            AboutId = about?.Id ?? id,
            About = about?.Words,
            AboutPath = about?.Path,
            EnterpriseId = about?.EnterpriseId,
            ChairId = db.Caller.PersonId,
            Chair = db.Caller.Name,
        };
        if ((await CheckNotSealed(db, session.AboutId, ct) ?? await attendees.SetAttendees(session, request.People, request.Others, ct)) is { } why)
            return why;
        await workflow.Commit(session, workflow.BeginCreate(session, "convene", "发起会商", ct));
        return new Convened(id);
    }

    private static async Task<Subject?> FindSubject(Request request, MattersDb db, ISources sources, CancellationToken ct)
    {
        if (request.TaskId is { Length: > 0 })
            return await db.Tasks.AsNoTracking().FirstOrDefaultAsync(t => t.Id == request.TaskId, ct) is { } task
                ? new(task.Id, $"{task.Number} {task.Target}", $"/tasks/{task.Id}", task.EnterpriseId)
                : null;
        if (request.EmergencyId is { Length: > 0 })
            return await db.Set<Emergency>().AsNoTracking().FirstOrDefaultAsync(e => e.Id == request.EmergencyId, ct) is { } emergency
                ? new(emergency.Id, emergency.Named, $"/emergencies/{emergency.Id}", emergency.EnterpriseId)
                : null;
        return request.EnterpriseId is { Length: > 0 } && await sources.FindEnterprise(request.EnterpriseId, ct) is { } firm
            ? new(firm.Id, firm.Name, $"/sources/{firm.Id}", firm.Id)
            : null;
    }
}
