using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Health;

/// <summary>What a program measured of itself in one minute. Not business data: it is written and deleted without an audit record.</summary>
internal sealed class Beat
{
    public static readonly TimeSpan Retention = TimeSpan.FromDays(7);

    public required string Program { get; init; }

    /// <summary>Unix milliseconds, as a number so that the store can divide it into steps.</summary>
    public long At { get; init; }

    /// <summary>Per cent of all cores, since the beat before.</summary>
    public int Cpu { get; init; }
    public long MemoryBytes { get; init; }

    /// <summary>How long the database took for a small query.</summary>
    public double StoreMillis { get; init; }

    /// <summary>On the disk of the data folder.</summary>
    public long FreeBytes { get; init; }

    /// <inheritdoc cref="Traffic" />
    public long? Packets { get; init; }
    public long? AnswerMillis { get; init; }
    public long? Backlog { get; init; }

    /// <summary>Saves this beat, and deletes its program's beats that are older than <see cref="Retention"/>.</summary>
    public async Task Save(PlatformDb db, CancellationToken ct)
    {
        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO platform_beat (program, at, cpu, memory_bytes, store_millis, free_bytes, packets, answer_millis, backlog)
            VALUES ({Program}, {At}, {Cpu}, {MemoryBytes}, {StoreMillis}, {FreeBytes}, {Packets}, {AnswerMillis}, {Backlog})
            ON CONFLICT (program, at) DO NOTHING
            """,
            ct
        );
        var (program, oldest) = (Program, At - (long)Retention.TotalMilliseconds);
        await db.Set<Beat>().Where(beat => beat.Program == program && beat.At < oldest).ExecuteDeleteAsync(ct);
    }
}

/// <summary>The traffic on the loggers' connections since the previous beat. A value is null if the program does not do that work.</summary>
/// <param name="Packets">Packets stored per minute.</param>
/// <param name="AnswerMillis">The longest time that a packet waited for its answer; null also when no packet came.</param>
/// <param name="Backlog">Commits of packets that are not yet made into readings.</param>
public sealed record Traffic(long? Packets, long? AnswerMillis, long? Backlog);

/// <summary>The module that has the gateway reports its traffic.</summary>
public interface ITrafficSource
{
    /// <summary>Returns the traffic since the last call; only the pulse calls this.</summary>
    Traffic Take();
}
