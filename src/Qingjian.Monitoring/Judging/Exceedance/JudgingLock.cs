using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>One judges an outlet at a time. Whether a day is closed decides what is judged of it: nobody may close it between that question and its
/// answer, or an hour that came meanwhile would be missing from the day's mean.</summary>
internal sealed class JudgingLock(Node node, Leases leases) : LaneLock("judging", node, leases);
