using System.Diagnostics;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The only writer of raw packets. While a batch is being synced the next one fills, so thousands of packets share a sync and a single one does not
/// wait. Answers are sent only after the commit has returned, so no answered packet is ever lost. Packets that a logger buffered while its line was cut wait in
/// a separate queue, and only some of them join each commit of live packets.</summary>
internal sealed class CommitPackets : IDisposable
{
    // After this long without a live packet, a commit takes all buffered packets at once.
    private static readonly TimeSpan LiveQuietTime = TimeSpan.FromSeconds(1);

    private readonly IRawStore store;
    private readonly GatewayOptions options;
    private readonly GatewayHealth health;
    private readonly TimeProvider clock;
    private readonly ILogger log;
    private readonly Action<RawBatch> onCommitted;
    private readonly Thread thread;
    private readonly Lock batchLock = new();
    private readonly SemaphoreSlim arrived = new(0);
    private readonly Stack<RawBatch> spareBatches = new();
    private readonly KeptPackets backlog = new();
    private RawBatch batch = new();
    private long lastLiveAt;
    private (int Count, long BegunAt) writing;
    private TaskCompletionSource? roomSignal;
    private volatile bool stopping;
    private int delivering;

    /// <param name="onCommitted">Called with each durable batch, on a pool thread; the batch is reused when it returns.</param>
    public CommitPackets(IRawStore store, GatewayOptions options, GatewayHealth health, TimeProvider clock, ILogger log, Action<RawBatch> onCommitted)
    {
        (this.store, this.options, this.health, this.clock, this.log, this.onCommitted) = (store, options, health, clock, log, onCommitted);
        thread = new Thread(RunCommitLoop) { IsBackground = true, Name = "raw commits" };
        thread.Start();
    }

    /// <summary>False when the queue is full: wait for <see cref="WaitForRoom"/> before the next packet is read.</summary>
    /// <param name="forKept">The sender sends packets that were stored earlier, which leave half of the queue's capacity to live ones.</param>
    public bool HasRoom(bool forKept)
    {
        lock (batchLock)
            return !IsFull(forKept);
    }

    /// <summary>The packets that are not durable yet, and the age of the oldest.</summary>
    public (int Packets, TimeSpan Oldest) Waiting
    {
        get
        {
            lock (batchLock)
            {
                (int Count, long BegunAt)[] parts = [writing, (batch.Count, batch.BegunAt), (backlog.Count, backlog.BegunAt)];
                var oldest = parts.Where(part => part.Count > 0).Select(part => Stopwatch.GetElapsedTime(part.BegunAt)).DefaultIfEmpty().Max();
                return (parts.Sum(part => part.Count), oldest);
            }
        }
    }

    /// <summary>Takes a packet and the answer it is to get. Ask <see cref="HasRoom"/> before; callers in a race may pass the bound by one
    /// packet each.</summary>
    public void Add(in RawEntry entry, ReadOnlySpan<byte> frame, ReadOnlySpan<byte> answer, bool wasKept)
    {
        lock (batchLock)
        {
            var first = IsEmpty;
            if (wasKept)
                backlog.Add(entry, frame, answer);
            else
                batch.Add(entry, frame, answer);
            if (first || Count == options.CommitAt)
                arrived.Release();
        }
    }

    /// <summary>Takes refused bytes. They are bounded like packets; when the queue is full they are only counted.</summary>
    public bool TryAdd(QuarantineEntry entry)
    {
        lock (batchLock)
        {
            if (IsFull(forKept: false) || batch.Quarantined.Count >= options.QueuedPackets / 4)
                return false;
            var first = IsEmpty;
            batch.Quarantined.Add(entry);
            if (first)
                arrived.Release();
            return true;
        }
    }

    private int Count => batch.Count + backlog.Count;

    private bool IsEmpty => batch.IsEmpty && backlog.Count == 0;

    // Two batches may be under way, one filling and one being written: half the limit each.
    private bool IsFull(bool forKept)
    {
        var parts = forKept ? 4 : 2;
        return health.IsDegraded || Count >= options.QueuedPackets / parts || batch.ByteCount + backlog.ByteCount >= options.QueuedBytes / parts;
    }

    /// <summary>Completes when the queue may have room again.</summary>
    public Task WaitForRoom(bool forKept)
    {
        lock (batchLock)
        {
            if (!IsFull(forKept))
                return Task.CompletedTask;
            roomSignal ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return roomSignal.Task;
        }
    }

    private void RunCommitLoop()
    {
        while (true)
        {
            arrived.Wait();
            Linger();
            var work = TakeBatch();
            if (!work.IsEmpty)
                Commit(work);
            else
                RecycleBatch(work);
            lock (batchLock)
                writing = default;
            if (stopping && IsEmpty)
                return;
        }
    }

    private void Linger()
    {
        var since = Stopwatch.GetTimestamp();
        while (!stopping && Count < options.CommitAt && backlog.Count < options.KeptPerCommit)
        {
            var left = options.CommitWithin - Stopwatch.GetElapsedTime(since);
            if (left <= TimeSpan.Zero || !arrived.Wait(left))
                return;
        }
    }

    private RawBatch TakeBatch()
    {
        lock (batchLock)
        {
            var work = batch;
            if (work.Count > 0)
                lastLiveAt = Stopwatch.GetTimestamp();
            backlog.MoveTo(work, Stopwatch.GetElapsedTime(lastLiveAt) < LiveQuietTime ? options.KeptPerCommit : backlog.Count);
            if (backlog.Count > 0)
                arrived.Release();
            writing = (work.Count, work.BegunAt);
            batch = spareBatches.TryPop(out var empty) ? empty : new RawBatch();
            roomSignal?.TrySetResult();
            roomSignal = null;
            return work;
        }
    }

    private void Commit(RawBatch work)
    {
        try
        {
            var since = Stopwatch.GetTimestamp();
            store.Commit(work);
            health.CountCommit(work.Count, Stopwatch.GetElapsedTime(since));
            Interlocked.Increment(ref delivering);
            ThreadPool.UnsafeQueueUserWorkItem(static item => item.Self.Deliver(item.Work), (Self: this, Work: work), preferLocal: false);
        }
        catch (Exception fault) when (fault.IsStoreFault())
        {
            // Nothing of this batch is answered: the loggers keep their packets and send them again.
            health.CountUnanswered("store", work.Count);
            health.Degrade(fault.Message);
            log.LogError(fault, "Raw packets could not be committed; {Count} stay unanswered.", work.Count);
            RecycleBatch(work);
            Recover();
        }
    }

    private void Deliver(RawBatch work)
    {
        try
        {
            onCommitted(work);
        }
        catch (Exception fault)
        {
            // The packets are stored; a logger that got no answer sends them again.
            log.LogError(fault, "Answers of a batch could not be sent.");
        }
        finally
        {
            RecycleBatch(work);
            Interlocked.Decrement(ref delivering);
        }
    }

    // A failed sync is never retried on the same handle.
    private void Recover()
    {
        for (var wait = 200; !stopping; wait = Math.Min(wait * 2, 2000))
        {
            Thread.Sleep(wait);
            try
            {
                store.Reopen();
                store.ProveWritable(clock.GetUtcNow().ToUnixTimeMilliseconds());
                health.Recover();
                log.LogWarning("The raw store is back.");
                lock (batchLock)
                {
                    roomSignal?.TrySetResult();
                    roomSignal = null;
                }
                return;
            }
            catch (Exception fault) when (fault.IsStoreFault())
            {
                health.Degrade(fault.Message);
            }
        }
    }

    private void RecycleBatch(RawBatch work)
    {
        work.Clear();
        lock (batchLock)
        {
            if (spareBatches.Count < 4)
                spareBatches.Push(work);
        }
    }

    /// <summary>Commits what is there, waits until its answers are out, and ends.</summary>
    public void Dispose()
    {
        if (stopping)
            return;
        stopping = true;
        arrived.Release();
        thread.Join();
        SpinWait.SpinUntil(() => Volatile.Read(ref delivering) == 0, TimeSpan.FromSeconds(3));
        arrived.Dispose();
    }
}
