namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>Keeps a write-ahead log short while commits go on: the bulk of a checkpoint is made by a thread of its own, the small rest
/// by the writer between two commits, after which SQLite starts the log again from its head. A commit so never waits for a whole
/// checkpoint. A reader that is still in the log is never waited for; it is tried again soon.</summary>
internal sealed class WalKeeper : IDisposable
{
    /// <summary>The log size from which a checkpoint is worth its disk syncs.</summary>
    public const long BytesBeforeCheckpoint = 24 * 1024 * 1024;

    private const long BytesBeforeNextTry = 4 * 1024 * 1024;
    private const int MaxPagesForWriter = 2000;

    private readonly SqliteFile writer;
    private readonly SqliteFile own;
    private readonly Thread thread;
    private readonly ManualResetEventSlim wanted = new();
    private readonly CancellationTokenSource cancellation = new();
    private long written;
    private long next = BytesBeforeCheckpoint;
    private int state; // 0 idle, 1 bulk under way, 2 rest is the writer's

    public WalKeeper(SqliteFile writer)
    {
        this.writer = writer;
        own = SqliteFile.OpenForWriting(writer.Path);
        thread = new Thread(Work) { IsBackground = true, Name = "wal " + Path.GetFileName(writer.Path) };
        thread.Start();
    }

    /// <summary>Called by the writer after each commit.</summary>
    public void Committed()
    {
        written += writer.TakeBytesWritten();
        if (Volatile.Read(ref state) == 2)
        {
            if (writer.RestartLog())
                (written, next) = (0, BytesBeforeCheckpoint);
            Volatile.Write(ref state, 0);
        }
        else if (written >= next && Volatile.Read(ref state) == 0)
        {
            next = written + BytesBeforeNextTry;
            Volatile.Write(ref state, 1);
            wanted.Set();
        }
    }

    private void Work()
    {
        while (!cancellation.IsCancellationRequested)
        {
            var left = 0;
            try
            {
                wanted.Wait(cancellation.Token);
                wanted.Reset();
                var (inLog, moved) = own.CheckpointPassive();
                left = inLog - moved;
            }
            catch (OperationCanceledException)
            {
                return;
            }
            catch (StoreException)
            {
                // The writer meets the same fault at its next commit and reports it there.
            }
            // Many pages are left when a reader blocks the checkpoint. After the reader has gone, moving them is again this thread's work and not the writer's.
            Volatile.Write(ref state, left > MaxPagesForWriter ? 0 : 2);
        }
    }

    /// <summary>Empties the log, because its contents would stay on disk and be scanned for as long as anybody has the file open.</summary>
    public void Dispose()
    {
        cancellation.Cancel();
        thread.Join();
        try
        {
            own.EmptyLog();
        }
        catch (StoreException)
        { /* The log keeps what it has, and the next to open the file goes on from it. */
        }
        own.Dispose();
        wanted.Dispose();
        cancellation.Dispose();
    }
}
