using System.Collections.Concurrent;

namespace Qingjian.Monitoring.Ingestion.Damage;

/// <summary>The first commits of damaged chunks that a check has found with a reader of its own, until <see cref="RecordDamage"/> takes them.</summary>
internal sealed class DamagedChunks
{
    public ConcurrentQueue<long> Found { get; } = new();
}
