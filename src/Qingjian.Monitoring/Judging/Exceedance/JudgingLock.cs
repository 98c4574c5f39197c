using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Only one task judges an outlet at a time. Whether a day is closed decides what is judged of it, so the day must not be closed between that check
/// and the judging, or an hour that arrived meanwhile would be missing from the day's mean.</summary>
internal sealed class JudgingLock(Node node, Leases leases) : LaneLock("judging", node, leases);
