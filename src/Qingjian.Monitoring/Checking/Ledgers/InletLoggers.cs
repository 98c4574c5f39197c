using Qingjian.Monitoring.Judging.Unjudged;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>The loggers that were named for an inlet.</summary>
internal sealed class InletLoggers(MonitoringDb db) : IInletLoggers
{
    public Task<List<string>> ListMns(CancellationToken ct) =>
        db.Set<Inlet>().Where(inlet => inlet.SupersededAt == null && inlet.Mn != null).Select(inlet => inlet.Mn!).ToListAsync(ct);
}
