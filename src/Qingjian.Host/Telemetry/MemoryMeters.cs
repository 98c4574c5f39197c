using System.Diagnostics.Metrics;

namespace Qingjian.Host.Telemetry;

/// <summary>Reports what the program's memory is used for. Resident memory alone cannot distinguish a leak from a growing cache or a fragmented heap.</summary>
internal sealed class MemoryMeters(IMeterFactory meters) : IHostedService
{
    public Task StartAsync(CancellationToken ct)
    {
        SQLitePCL.Batteries_V2.Init();
        meters.Create("Qingjian.Memory").CreateObservableGauge("qingjian.memory", Parts, "By", "Memory of the program by what holds it");
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken ct) => Task.CompletedTask;

    private static IEnumerable<Measurement<long>> Parts()
    {
        // Only a full garbage collection shows which objects are still alive.
        var whole = new[] { GCKind.Background, GCKind.FullBlocking }.Select(GC.GetGCMemoryInfo).MaxBy(collection => collection.Index);
        if (whole.Index > 0)
            yield return Part("objects", whole.PromotedBytes);
        var sqlite = SQLitePCL.raw.sqlite3_memory_used();
        yield return Part("sqlite", sqlite);
        if (Allocator.Bytes is not var (used, free))
            yield break;
        yield return Part("native", used - sqlite);
        yield return Part("holes", free);
    }

    private static Measurement<long> Part(string name, long bytes) => new(bytes, KeyValuePair.Create<string, object?>("part", name));
}
