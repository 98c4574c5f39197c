using System.Collections.Concurrent;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Processes the queue of one platform in rounds. A round sends the packets after the cursor, monitors in parallel, and moves the cursor. Packets that
/// do not get through within the platform's answer time are set aside in the <see cref="Lane"/> of their monitor, which runs alongside the rounds. While the
/// platform is unreachable the cursor does not move.</summary>
/// <param name="uplinks">Null while nothing may be sent: then it only counts what waits.</param>
internal sealed class Pump(Relay relay, RelayBook book, PacketScan scan, Uplinks? uplinks)
{
    /// <summary>The most monitors with a packet in flight; the limit applies separately to a round and to the lanes.</summary>
    public const int MaxParallel = 256;

    private const int Window = 2000,
        PerStretch = 200,
        ResentAtOnce = 8;

    private static readonly TimeSpan IdleDelay = TimeSpan.FromMilliseconds(400),
        MaxBackoff = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, Lane> lanes = [];
    private readonly Func<Station?, bool> isSelected = relay.Choice.BuildMonitorFilter();
    private readonly RelayProgress progress = book.Progress;
    private long countedPosition,
        downUntil,
        slowUntil,
        heardUntil;
    private int unreachableCount;

    public async Task Run(CancellationToken ct)
    {
        foreach (var mn in await book.ListSetAsideMns())
            lanes[mn] = new();
        while (!ct.IsCancellationRequested)
        {
            var maySend = uplinks is not null && Environment.TickCount64 >= downUntil;
            var (hasBacklog, busy) = maySend && Environment.TickCount64 >= slowUntil ? await RunRound(uplinks!) : (true, false);
            busy |= Count(hasBacklog);
            CollectFinished();
            await book.Write();
            if (maySend && Environment.TickCount64 >= downUntil)
                await StartLanes(uplinks!);
            if (!busy)
                await Task.WhenAny([Task.Delay(IdleDelay, ct), .. RunningSends()]);
        }
        await WaitForLanes();
        CollectFinished();
        await book.Write();
    }

    /// <summary>Completes when no packet is in flight any more.</summary>
    public Task WaitForLanes() => Task.WhenAll(RunningSends());

    private IEnumerable<Task> RunningSends() => lanes.Values.Select(lane => lane.Going).OfType<Task>();

    /// <returns>Whether packets remain after the cursor, and whether the next round should follow at once.</returns>
    private async Task<(bool Behind, bool Busy)> RunRound(Uplinks links)
    {
        var window = scan.ScanAfter(progress.Position, relay.Choice, Window);
        var monitors = window.Packets.ToLookup(packet => packet.Raw.Mn);
        var (stretchByMn, until, down) = (new ConcurrentDictionary<string, Stretch>(), Lane.TicksAfter(relay.AnswerTimeout()), false);
        await Parallel.ForEachAsync(
            [.. monitors.Where(monitor => !lanes.ContainsKey(monitor.Key))],
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallel },
            async (monitor, _) =>
            {
                stretchByMn[monitor.Key] = await Lane.SendInOrder(monitor, links, 1, () => down || Environment.TickCount64 > until);
                if (stretchByMn[monitor.Key].End == Delivery.Unreachable)
                    down = true;
            }
        );
        if (!RecordResults([.. stretchByMn.Values]))
            return (true, false);
        foreach (var monitor in monitors)
            SetAside(monitor.Key, [.. monitor.Skip(stretchByMn.GetValueOrDefault(monitor.Key)?.Sent.Count ?? 0).Select(packet => packet.Id)]);
        foreach (var chunk in window.Damaged)
            book.Note($"{chunk.Name}（收至{Beijing.FromInstant(chunk.ReceivedUntil):M月d日HH:mm}）已损坏，其中待发的报文无法转发，已跳过");
        (progress.Position, progress.Ahead) = (window.Position, Math.Max(0, progress.Ahead - window.Packets.Count));
        var busy = RunErrand() || window.More;
        // Slow down; otherwise the whole backlog of a silent platform would be set aside as fast as it can be read.
        if (busy && progress.Line == RelayLine.Silent)
            slowUntil = Lane.TicksAfter(relay.AnswerTimeout());
        return (window.More, busy);
    }

    /// <summary>Counts what was sent and notes how the line is; false when the platform could not be reached.</summary>
    private bool RecordResults(List<Stretch> stretches)
    {
        var sent = stretches.SelectMany(stretch => stretch.Sent).ToList();
        progress.Sent += sent.Count;
        var unanswered = stretches.Exists(stretch => stretch.End == Delivery.Unanswered);
        if (sent.Exists(packet => packet.Head.AnswerWanted) || (sent.Count > 0 && progress.Line != RelayLine.Silent))
        {
            (unreachableCount, heardUntil) = (0, Lane.TicksAfter(relay.AnswerTimeout() * (relay.Resends + 3)));
            book.SetLineState(RelayLine.Flowing);
        }
        else if (unanswered && Environment.TickCount64 > heardUntil)
            book.SetLineState(RelayLine.Silent);
        else if (sent.Count == 0 && !unanswered && stretches.Exists(stretch => stretch.End == Delivery.Unreachable))
        {
            downUntil = Lane.TicksAfter(TimeSpan.FromSeconds(Math.Min(MaxBackoff.TotalSeconds, 1 << Math.Min(unreachableCount++, 10))));
            if (!uplinks!.IsStopped)
                book.SetLineState(RelayLine.Unreachable);
            return false;
        }
        return true;
    }

    private void SetAside(string mn, List<long> packets)
    {
        if (packets.Count == 0)
            return;
        book.SetAside(mn, packets);
        lanes.TryAdd(mn, new());
    }

    /// <summary>Puts the next monitor of a span that is to be sent again into its lane; false when there is none, or no room yet.</summary>
    private bool RunErrand()
    {
        if (!progress.IsRunning(relay.Errand) || lanes.Values.Count(lane => lane.Failures == 0) >= ResentAtOnce)
            return false;
        var next = scan.FindNextMonitor(relay.Errand!, progress.ErrandId == relay.Errand!.Id ? progress.ErrandMn! : "", relay.Choice);
        (progress.ErrandId, progress.ErrandMn) = (relay.Errand.Id, next?.Mn);
        if (next is var (mn, packets))
            SetAside(mn, packets);
        return next is not null;
    }

    /// <summary>Continues counting the packets after the cursor; true while there are more to count.</summary>
    private bool Count(bool hasBacklog)
    {
        if (!hasBacklog || countedPosition <= progress.Position)
            (countedPosition, progress.Ahead) = (progress.Position, 0);
        if (!hasBacklog)
            return false;
        var seen = scan.ScanAfter(countedPosition, relay.Choice, 10 * Window);
        (countedPosition, progress.Ahead) = (seen.Position, progress.Ahead + seen.Packets.Count);
        return seen.More;
    }

    private void CollectFinished()
    {
        var ended = new List<Stretch>();
        foreach (var (mn, lane) in lanes.Where(each => each.Value.Going is { IsCompleted: true }))
        {
            var stretch = lane.Going!.GetAwaiter().GetResult();
            lane.Going = null;
            ended.Add(stretch);
            book.Settle(mn, stretch.Sent.Concat(stretch.GivenUp).Select(packet => packet.Id));
            progress.GivenUp += stretch.GivenUp.Count;
            foreach (var head in stretch.GivenUp.Select(packet => packet.Head))
                book.Note($"已放弃 {mn} 的一条报文（CN={head.Command}，QN={head.Qn}）：平台已应答其后的报文，但未应答该条");
        }
        RecordResults(ended);
    }

    private async Task StartLanes(Uplinks links)
    {
        var due = lanes.Where(each => each.Value.Going is null && each.Value.DueAt <= Environment.TickCount64).OrderBy(each => each.Value.DueAt);
        foreach (var (mn, lane) in due.Take(MaxParallel - RunningSends().Count()).ToList())
        {
            var ids = await book.ListOldest(mn, PerStretch);
            if (ids.Count == 0)
            {
                lanes.Remove(mn);
                continue;
            }
            var (packets, missingCount) = scan.Find(ids, relay.Choice, isSelected);
            progress.GivenUp += missingCount;
            if (missingCount > 0)
                book.Note($"{mn} 有待发的报文在本系统中已不存在或已损坏，无法转发");
            book.Settle(mn, ids.Except(packets.Select(packet => packet.Id)));
            lane.Going = lane.Send(packets, relay, links);
        }
    }
}
