using Qingjian.Platform.Core.Clocks;

namespace Qingjian.Registry.People.SignIn;

/// <summary>Once the clock is trusted again, ends the browser sessions that were opened or used while it was ahead, because their expiry times were calculated
/// from the wrong time.</summary>
internal sealed class EndFutureSessions(SignInDb db) : IClockHoldListener
{
    public async Task OnHoldChanged(bool held, CancellationToken ct)
    {
        if (held)
            return;
        var future = db.Now + MachineClock.Tolerance;
        await db.Sessions.Where(session => session.Kind == Sessions.Browser && session.SeenAt > future).ExecuteDeleteAsync(ct);
    }
}
