namespace Qingjian.Matters.Command.Sessions;

internal sealed class SeatAttendees(Attendees attendees) : ActOn<JointSession, SeatAttendees.Request>
{
    internal sealed record Request(long Version, IReadOnlyList<string> People, [Asks<JointSession>(Optional = true)] string? Others = null) : IAsk;

    public override Task<Refusal?> Do(JointSession entity, Request ask, Work work) => attendees.Seat(entity, ask.People, ask.Others, work.Cancellation);
}
