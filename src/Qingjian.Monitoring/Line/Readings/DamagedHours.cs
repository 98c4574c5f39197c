using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Running;
using Qingjian.Platform.Storage;

namespace Qingjian.Monitoring.Line.Readings;

/// <summary>A <see cref="HourBlock"/> cannot be read.</summary>
internal sealed class DamagedBlockException(string mn, long start)
    : DamagedDataException($"数采仪 {mn} 自 {DateTime.UnixEpoch.AddSeconds(start):yyyy-MM-dd} 起 {(HourBlock.EndOf(start) - start) / 86_400} 天的小时数据")
{
    public bool Holds(IncomingReading reading) => reading.Kind == PeriodKind.Hour && reading.Mn == mn && HourBlock.StartOf(reading.Time) == start;
}

/// <summary>The damaged blocks that work over many outlets has passed over since the start. Their hours must not count as missing, so what was judged
/// and counted of them stays as it is.</summary>
internal sealed class DamagedHours(ILogger<DamagedHours> log) : IHealthSource
{
    private const int MostNamed = 5;

    private readonly ConcurrentDictionary<string, bool> met = new(StringComparer.Ordinal);

    public void Met(DamagedBlockException block)
    {
        if (met.TryAdd(block.Message, true))
            log.LogError(block, "A block of archived hours is damaged, and passed over.");
    }

    /// <summary>What is read; null where that needs a damaged block.</summary>
    public T? OrNull<T>(Func<T> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (DamagedBlockException block)
        {
            Met(block);
            return null;
        }
    }

    /// <summary>Does some work, up to where it needs a damaged block.</summary>
    public async Task PassOver(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (DamagedBlockException block)
        {
            Met(block);
        }
    }

    public Task<IReadOnlyList<HealthPart>> Look(CancellationToken stop) => Task.FromResult<IReadOnlyList<HealthPart>>(met.IsEmpty ? [] : [Part()]);

    private HealthPart Part() =>
        new("归档数据", Soundness.Faulty, $"{met.Count} 处损坏", $"读不出{string.Join("、", met.Keys.Order(StringComparer.Ordinal).Take(MostNamed))}。")
        {
            Advice = "其他数据照常处理。这些天不再重新判定和统计，补传的小时值只留原始报文。请检查磁盘，并从备份恢复。",
            Grave = true,
        };
}
