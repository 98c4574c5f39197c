using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Whether the gateway can store and answer packets, and its counts since the start.</summary>
internal sealed class GatewayHealth : IDisposable
{
    private readonly Meter meter = new("Qingjian.Gateway");
    private readonly Histogram<double> commitTime,
        answerTime;
    private readonly ConcurrentDictionary<string, long> unanswered = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, long> closed = new(StringComparer.Ordinal);
    private volatile string? fault;
    private long committed,
        commits,
        answers,
        slowest,
        recoveredAt;

    public GatewayHealth()
    {
        var seconds = new InstrumentAdvice<double> { HistogramBucketBoundaries = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10] };
        commitTime = meter.CreateHistogram("qingjian.gateway.commit.duration", "s", "Writing and syncing one batch", null, seconds);
        answerTime = meter.CreateHistogram("qingjian.gateway.answer.duration", "s", "From the first frame of a batch to its last answer", null, seconds);
    }

    /// <summary>True while nothing can be stored, and so nothing is answered.</summary>
    public bool IsDegraded => fault is not null;

    public string? Fault => fault;

    public long Packets => Interlocked.Read(ref committed);

    public long Commits => Interlocked.Read(ref commits);

    public long Answers => Interlocked.Read(ref answers);

    /// <summary>Packets that got no answer, by reason.</summary>
    public IReadOnlyDictionary<string, long> UnansweredByReason => unanswered;

    /// <summary>Connections we closed or refused, by reason.</summary>
    public IReadOnlyDictionary<string, long> ClosedByReason => closed;

    public void CountClosed(string reason) => closed.AddOrUpdate(reason, static _ => 1, static (_, old) => old + 1);

    public void Degrade(string why) => fault = why;

    public void Recover()
    {
        Interlocked.Exchange(ref recoveredAt, Stopwatch.GetTimestamp());
        fault = null;
    }

    /// <summary>Null when the store has never failed.</summary>
    public TimeSpan? SinceRecovery => Interlocked.Read(ref recoveredAt) is not 0 and var at ? Stopwatch.GetElapsedTime(at) : null;

    public void CountCommit(int count, TimeSpan took)
    {
        Interlocked.Add(ref committed, count);
        Interlocked.Increment(ref commits);
        commitTime.Record(took.TotalSeconds);
    }

    public void CountAnswers(int count) => Interlocked.Add(ref answers, count);

    /// <summary>Once for a batch: its first packet has waited longest.</summary>
    public void RecordWait(TimeSpan longest)
    {
        answerTime.Record(longest.TotalSeconds);
        for (long known; longest.Ticks > (known = Interlocked.Read(ref slowest)); )
            Interlocked.CompareExchange(ref slowest, longest.Ticks, known);
    }

    /// <summary>The longest wait since it was last asked; zero when nothing came.</summary>
    public TimeSpan TakeSlowest() => TimeSpan.FromTicks(Interlocked.Exchange(ref slowest, 0));

    public void CountUnanswered(string reason, long count = 1) => unanswered.AddOrUpdate(reason, static (_, n) => n, static (_, old, n) => old + n, count);

    public void Dispose() => meter.Dispose();
}
