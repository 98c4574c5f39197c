namespace Qingjian.Matters.Command.Sessions;

internal sealed class SeatAttendees(Attendees attendees) : EntityAction<JointSession, SeatAttendees.Request>
{
    internal sealed record Request(long Version, IReadOnlyList<string> People, [FormField<JointSession>(Optional = true)] string? Others = null) : IRequest;

    public override Task<Refusal?> Execute(JointSession entity, Request request, UnitOfWork work) =>
        attendees.SetAttendees(entity, request.People, request.Others, work.Cancellation);
}
