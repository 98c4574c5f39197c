namespace Qingjian.Matters.Command.Sessions;

internal sealed class SeatAttendees(Attendees attendees) : EntityAction<JointSession, SeatAttendees.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("参加人员", Optional = true, Hint = "主持人无需选。", Example = "输入姓名查找")] IReadOnlyList<string> People,
        [FormField<JointSession>(Optional = true)] string? Others = null
    ) : IRequest;

    public override Task<Refusal?> Execute(JointSession entity, Request request, UnitOfWork work) =>
        attendees.SetAttendees(entity, request.People, request.Others, work.Cancellation);
}
