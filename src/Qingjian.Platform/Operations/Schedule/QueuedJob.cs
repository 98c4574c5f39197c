using System.Runtime.ExceptionServices;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Schedule;

/// <summary>A job that looks only at what has changed. Triggers put the ids of changed rows into its <see cref="JobQueue"/>. Each new build also looks at
/// everything once. Work may be repeated after a crash, so doing it twice must change nothing.</summary>
/// <param name="queueName">The name of its queue, as the triggers write it.</param>
public abstract class QueuedJob(string queueName) : IRecurring
{
    private const int MostRead = 20_000,
        AtOnce = 500,
        Looks = 40;

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(40);

    private ExceptionDispatchInfo? firstFault;

    /// <summary>The last run ended with work left over that has not been tried yet.</summary>
    public bool HasBacklog { get; private set; }

    /// <summary>The context through which it writes. It is cleared after each batch.</summary>
    protected abstract ModuleDb Db { get; }

    /// <summary>A run ends once it has worked on so many.</summary>
    protected virtual int Portion => 2_000;

    /// <summary>The date alone changes the result, so it looks at everything once a day.</summary>
    protected virtual bool Daily => false;

    private JobQueue Queue => new(queueName, Db);

    private string Pass => $"{GetType().Module.ModuleVersionId} {(Daily ? Db.Today.DayNumber : 0)}";

    /// <summary>For whoever reads what the job keeps: whether that follows every change so far. Where only changes wait, the job is started and
    /// given a moment. False during a pass over everything.</summary>
    public async Task<bool> CatchUp(Jobs jobs, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(jobs);
        if (!await Queue.HasBegun(Pass, stop))
            return false;
        var waiting = await Queue.Due(AtOnce + 1, stop);
        if (waiting.Count > AtOnce || waiting.Exists(item => item.HasFailed()))
            return false;
        if (waiting.Count > 0)
            jobs.AskHouse(GetType());
        // What changes meanwhile is not waited for.
        for (var look = 0; waiting.Count > 0 && look < Looks; look++)
        {
            await Task.Delay(BetweenLooks, stop);
            waiting = [.. waiting.Intersect(await Queue.Due(MostRead, stop))];
        }
        return waiting.Count == 0;
    }

    /// <inheritdoc />
    public async Task Run(CancellationToken stop)
    {
        (HasBacklog, firstFault) = (false, null);
        var pass = Pass;
        if (!await Queue.HasBegun(pass, stop))
            await Queue.Begin(pass, await Find(null, stop), stop);
        var due = await Queue.Due(MostRead, stop);
        var (worked, more) = (0, due.Count == MostRead && !due[^1].HasFailed());
        foreach (var batch in due.GroupBy(item => item.SubjectId).Chunk(Math.Min(AtOnce, Portion)))
        {
            if (worked >= Portion)
            {
                more = !batch[0].First().HasFailed();
                break;
            }
            worked += await WorkOff(batch, stop);
        }
        HasBacklog = more;
        firstFault?.Throw();
    }

    /// <summary>The ids that need work.</summary>
    /// <param name="changed">Ids out of the queue; null for a pass over everything, whose answer is then queued.</param>
    /// <param name="stop">Cancels.</param>
    protected abstract Task<List<string>> Find(string[]? changed, CancellationToken stop);

    /// <summary>Does and commits the work on what <see cref="Find"/> has just answered.</summary>
    protected abstract Task WorkOn(List<string> ids, CancellationToken stop);

    /// <summary>Queues an id for the moment at which time alone changes its result.</summary>
    protected Task LookAgain(string id, DateTimeOffset at, CancellationToken stop) => Queue.Add(id, at, stop);

    /// <summary>The ids of a query that are among the changed ones; all of them for null.</summary>
    protected static Task<List<string>> Among(IQueryable<string> ids, string[]? changed, CancellationToken stop) =>
        (changed is null ? ids : ids.Where(id => changed.Contains(id))).ToListAsync(stop);

    // A batch that fails is halved until the failing id stands alone. That one goes to the end of the queue.
    private async Task<int> WorkOff(IGrouping<string, JobQueue.Item>[] batch, CancellationToken stop)
    {
        var ids = await Find([.. batch.Select(same => same.Key)], stop);
        try
        {
            if (ids.Count > 0)
                await WorkOn(ids, stop);
        }
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            await Db.Forget();
            if (batch.Length > 1)
                return await WorkOff(batch[..(batch.Length / 2)], stop) + await WorkOff(batch[(batch.Length / 2)..], stop);
            // Somebody else wrote the row meanwhile, which is no fault.
            if (fault is not DbUpdateConcurrencyException)
                firstFault ??= ExceptionDispatchInfo.Capture(fault);
            await Queue.Failed(batch[0], stop);
            return ids.Count;
        }
        await Db.Forget();
        await Queue.Remove(batch.SelectMany(same => same), stop);
        return ids.Count;
    }
}
