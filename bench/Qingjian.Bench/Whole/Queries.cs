using System.Collections.Concurrent;
using System.Data.Common;
using System.Diagnostics;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Bench.Whole;

/// <summary>Counts the queries to the main database, and writes each slow one with its values into <c>slow.sql</c> in the folder.</summary>
internal sealed class Queries : IDisposable
{
    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(100);
    private readonly ConcurrentDictionary<Guid, long> begun = new();
    private readonly ConcurrentDictionary<string, bool> written = new();
    private readonly DatabaseEvents events;
    private readonly TextWriter slow;
    private long count;

    public Queries(Place place)
    {
        slow = TextWriter.Synchronized(new StreamWriter(Path.Combine(place.Folder, "slow.sql")) { AutoFlush = true });
        events = new(Note, RelationalEventId.CommandExecuting, RelationalEventId.DataReaderClosing);
    }

    public long Count => Interlocked.Read(ref count);

    /// <summary>What is being asked, to stand above its slow queries.</summary>
    public string Asking { get; set; } = "";

    private void Note(EventData data)
    {
        if (data is DataReaderClosingEventData read)
        {
            if (begun.TryRemove(read.CommandId, out var since) && Stopwatch.GetElapsedTime(since) is var taken && taken > Slow)
                Write(read.Command, taken, read.ReadCount);
        }
        else if (data is CommandEventData asked)
        {
            Interlocked.Increment(ref count);
            if (asked.ExecuteMethod == DbCommandMethod.ExecuteReader)
                begun[asked.CommandId] = Stopwatch.GetTimestamp();
        }
    }

    public void Dispose()
    {
        events.Dispose();
        slow.Dispose();
    }

    private void Write(DbCommand command, TimeSpan taken, int rows)
    {
        if (written.TryAdd(Asking + command.CommandText, true))
            slow.WriteLine($"-- {Asking}: {taken.TotalMilliseconds:0} ms, {rows} rows\n{ReadableSql.Of(command)};\n");
    }
}
