namespace Qingjian.Monitoring.Contract;

/// <summary>The out-of-control periods of an outlet changed, because a record of a check took effect or ceased to apply. The hours are judged anew.</summary>
/// <param name="CheckId">The record.</param>
/// <param name="OutletId">Outlet.</param>
/// <param name="From">Beginning of what changed.</param>
/// <param name="To">End, exclusive; not later than the moment it changed.</param>
[StoredName("Qingjian.Monitoring.Contract.OutOfControlChanged")]
public sealed record OutOfControlChanged(string CheckId, string OutletId, DateTimeOffset From, DateTimeOffset To);
