using System.Collections.Concurrent;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Tracks;

/// <summary>Probes the streams of crews that are out. A change of state is added to the history of the task.</summary>
[Job("现场视频连线检查")]
internal sealed class WatchStreams(MattersDb db, Workflow<FieldTask> workflow, IStreams streams, LiveSignals live) : IRecurringJob
{
    private const int MaxParallelProbes = 16;

    public async Task Run(CancellationToken ct)
    {
        var watched = await db.Set<TaskStream>()
            .AsNoTracking()
            .Where(stream => db.Tasks.Any(task => task.Id == stream.TaskId && TaskTime.OutStates.Contains(task.State)))
            .ToListAsync(ct);
        var changed = new ConcurrentBag<TaskStream>();
        await Parallel.ForEachAsync(
            watched,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelProbes, CancellationToken = ct },
            async (stream, limit) =>
            {
                var fault = await streams.CheckReachable(stream.Address, limit);
                // One failed probe does not prove that the stream is down, so probe again.
                if (fault is { Length: > 0 } && stream.State == StreamState.Answering)
                    fault = await streams.CheckReachable(stream.Address, limit);
                if (stream.ApplyProbe(fault, db.Now))
                    changed.Add(stream);
            }
        );
        foreach (var stream in changed)
            await Note(stream, ct);
    }

    private async Task Note(TaskStream stream, CancellationToken ct)
    {
        var task = await db.Tasks.FirstAsync(each => each.Id == stream.TaskId, ct);
        db.Update(stream);
        try
        {
            await workflow.Commit(task, workflow.BeginChange(task, "stream-state", $"现场视频{stream.DescribeState()}", ct));
            live.Raise(TracksModule.Topic);
        }
        catch (DbUpdateConcurrencyException)
        {
            // The address was changed meanwhile, or another program wrote what it saw.
            await db.DiscardChanges();
        }
    }
}
