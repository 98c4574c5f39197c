namespace Qingjian.Monitoring.Contract;

/// <summary>The roster of the duty desks.</summary>
public interface IShifts
{
    /// <summary>Whether the caller is on shift now, at a desk that answers for a division.</summary>
    Task<bool> OnShiftFor(string division, CancellationToken ct);
}
