using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Tracks;

/// <summary>A call on a task. The house logs that the number was dialled; whether anybody answered, it cannot know.</summary>
internal static class RecordCall
{
    /// <param name="Id">Made by the caller.</param>
    /// <param name="PersonId">The officer of the crew who is called; null for the office.</param>
    /// <param name="WrittenAt">The phone's clock when it dialled.</param>
    /// <param name="SentAt">The phone's clock now.</param>
    internal sealed record Request(string Id, string? PersonId = null, DateTimeOffset? WrittenAt = null, DateTimeOffset? SentAt = null) : IWritten;

    /// <param name="Phone">The number to dial. That of an officer is handed out here alone.</param>
    internal sealed record Answer(string Phone);

    public static void Map(RouteGroupBuilder tasks) => tasks.MapPost("/{id}/calls", Handle).Requires(Permission.ReadCases).WithSummary("记录一次拨打电话");

    /// <summary>The unit that sent the crew, or else the bureau of the area.</summary>
    public static async Task<OrganisationCard?> OfficeOf(FieldTask task, IOfficers officers, CancellationToken ct) =>
        task.OrganisationId is { } unit && await officers.Organisation(unit, ct) is { Phone.Length: > 0 } own
            ? own
            : await officers.OrganisationFor(task.Division, OrganisationKind.Bureau, ct);

    private static async Task<Outcome<Answer>> Handle(
        string id,
        Request request,
        Outing outing,
        CrewLine line,
        IOfficers officers,
        CancellationToken ct
    )
    {
        var (task, problem) = await outing.Enter(id, "call", null, ct);
        if (problem is not null)
            return problem;
        var member = task.Crew.Find(each => each.PersonId == request.PersonId);
        if (request.PersonId is not null && member is null)
            return Refusal.OfField("call-stranger", "personId", "这里只能呼叫这项任务的承办人。");
        var office = member is null ? await OfficeOf(task, officers, ct) : null;
        var (name, phone) = member is null ? (office?.ShortName ?? "单位", office?.Phone) : (member.Name, await officers.PhoneOf(member.PersonId, ct));
        if (string.IsNullOrEmpty(phone))
            return Refusal.Of("call-no-phone", $"没有登记{name}的电话，请管理员在档案里补上。");
        return await line.Keep(task, request, CrewMessageKind.Call, $"呼叫{name}", null, ct) is { } why
            ? why
            : new Answer(phone);
    }
}
