using System.Collections.Concurrent;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>A <see cref="HourBlock"/> cannot be read.</summary>
internal sealed class DamagedBlockException(string mn, long start)
    : DamagedDataException($"数采仪 {mn} 自 {DateTime.UnixEpoch.AddSeconds(start):yyyy-MM-dd} 起 {(HourBlock.EndOf(start) - start) / 86_400} 天的小时数据")
{
    public string Mn => mn;

    public long Start => start;

    public bool Covers(IncomingReading reading) => reading.Kind == PeriodKind.Hour && reading.Mn == mn && HourBlock.StartOf(reading.Time) == start;
}

/// <summary>The damaged blocks that work over many outlets has skipped since the program started. Their hours must not count as missing, so their verdicts and
/// counts stay as they are.</summary>
internal sealed class DamagedHours(ILogger<DamagedHours> log)
{
    private readonly ConcurrentDictionary<string, DamagedBlockException> blocks = new(StringComparer.Ordinal);

    public IEnumerable<DamagedBlockException> All => blocks.Select(each => each.Value);

    public void Record(DamagedBlockException block)
    {
        if (blocks.TryAdd(block.Message, block))
            log.LogError(block, "A block of archived hours is damaged, and passed over.");
    }

    /// <summary>Returns the result of a read, or null where the read needs a damaged block.</summary>
    public T? ReadOrNull<T>(Func<T> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (DamagedBlockException block)
        {
            Record(block);
            return null;
        }
    }

    /// <summary>Runs the work and stops it where it needs a damaged block.</summary>
    public async Task RunUntilDamaged(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (DamagedBlockException block)
        {
            Record(block);
        }
    }
}
