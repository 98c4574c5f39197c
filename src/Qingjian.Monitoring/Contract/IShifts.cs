namespace Qingjian.Monitoring.Contract;

/// <summary>The roster of the 24-hour watches.</summary>
public interface IShifts
{
    /// <summary>Whether the caller is on shift now, in a 24-hour watch that is responsible for a division.</summary>
    Task<bool> OnShiftFor(string division, CancellationToken ct);
}
