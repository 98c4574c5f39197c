namespace Qingjian.Platform.Core.Clocks;

/// <summary>Is called when a hold of the clock begins or ends, in the scope that then commits the record of it. Events are not delivered during a hold.
/// </summary>
public interface IClockHoldListener
{
    /// <summary>Reacts to the beginning or the end of the hold.</summary>
    /// <param name="held">False when the clock is trusted again.</param>
    /// <param name="ct">Cancels.</param>
    Task OnHoldChanged(bool held, CancellationToken ct);
}
