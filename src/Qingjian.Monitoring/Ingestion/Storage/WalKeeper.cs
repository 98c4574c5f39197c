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
    private readonly SqliteFile ownConnection;
    private readonly Thread thread;
    private readonly ManualResetEventSlim wakeSignal = new();
    private readonly CancellationTokenSource cancellation = new();
    private long bytesWritten;
    private long nextCheckpointAt = BytesBeforeCheckpoint;
    private int state; // 0 idle, 1 bulk under way, 2 rest is the writer's

    public WalKeeper(SqliteFile writer)
    {
        this.writer = writer;
        ownConnection = SqliteFile.OpenForWriting(writer.Path);
        thread = new Thread(Work) { IsBackground = true, Name = "wal " + Path.GetFileName(writer.Path) };
        thread.Start();
    }

    /// <summary>Called by the writer after each commit.</summary>
    public void OnCommitted()
    {
        bytesWritten += writer.TakeBytesWritten();
        if (Volatile.Read(ref state) == 2)
        {
            if (writer.RestartLog())
                (bytesWritten, nextCheckpointAt) = (0, BytesBeforeCheckpoint);
            Volatile.Write(ref state, 0);
        }
        else if (bytesWritten >= nextCheckpointAt && Volatile.Read(ref state) == 0)
        {
            nextCheckpointAt = bytesWritten + BytesBeforeNextTry;
            Volatile.Write(ref state, 1);
            wakeSignal.Set();
        }
    }

    private void Work()
    {
        while (!cancellation.IsCancellationRequested)
        {
            var pagesLeft = 0;
            try
            {
                wakeSignal.Wait(cancellation.Token);
                wakeSignal.Reset();
                var (inLog, moved) = ownConnection.CheckpointPassive();
                pagesLeft = inLog - moved;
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
            Volatile.Write(ref state, pagesLeft > MaxPagesForWriter ? 0 : 2);
        }
    }

    /// <summary>Empties the log, because its contents would stay on disk and be scanned for as long as anybody has the file open.</summary>
    public void Dispose()
    {
        cancellation.Cancel();
        thread.Join();
        try
        {
            ownConnection.EmptyLog();
        }
        catch (StoreException)
        { /* The log keeps what it has, and the next to open the file goes on from it. */
        }
        ownConnection.Dispose();
        wakeSignal.Dispose();
        cancellation.Dispose();
    }
}
