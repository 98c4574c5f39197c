using System.Diagnostics.Metrics;

namespace Qingjian.Host.Telemetry;

/// <summary>Reports what the program's memory is used for. Resident memory alone cannot distinguish a leak from a growing cache or a fragmented heap.</summary>
internal sealed class MemoryMeters(IMeterFactory meters) : IHostedService
{
    public Task StartAsync(CancellationToken ct)
    {
        SQLitePCL.Batteries_V2.Init();
        meters.Create("Qingjian.Memory").CreateObservableGauge("qingjian.memory", MeasureParts, "By", "Memory of the program by what holds it");
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken ct) => Task.CompletedTask;

    private static IEnumerable<Measurement<long>> MeasureParts()
    {
        // Only a full garbage collection shows which objects are still alive.
        var lastFullCollection = new[] { GCKind.Background, GCKind.FullBlocking }.Select(GC.GetGCMemoryInfo).MaxBy(collection => collection.Index);
        if (lastFullCollection.Index > 0)
            yield return ToMeasurement("objects", lastFullCollection.PromotedBytes);
        var sqlite = SQLitePCL.raw.sqlite3_memory_used();
        yield return ToMeasurement("sqlite", sqlite);
        if (Allocator.Bytes is not var (used, free))
            yield break;
        yield return ToMeasurement("native", used - sqlite);
        yield return ToMeasurement("holes", free);
    }

    private static Measurement<long> ToMeasurement(string name, long bytes) => new(bytes, KeyValuePair.Create<string, object?>("part", name));
}
