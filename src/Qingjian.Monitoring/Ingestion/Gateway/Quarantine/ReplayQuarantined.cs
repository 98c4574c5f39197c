using System.Buffers;
using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.Quarantine;

/// <param name="Released">Packets now stored.</param>
/// <param name="StillHeld">Packets refused again, by reason.</param>
internal sealed record ReplayResult(int Released, IReadOnlyDictionary<string, int> StillHeld);

/// <summary>Puts quarantined bytes through admission again under the current registry and names. Admitted packets are stored with their original time of
/// reception and marked as released. No answer is sent, because the logger is no longer waiting for one.</summary>
internal sealed class ReplayQuarantined(IRawStore raw, GatewayService gateway, IStations stations, ProtocolRules rules) : IDisposable
{
    private const int BatchSize = 1000;
    private const int PageSize = 10_000;
    private readonly SemaphoreSlim mutex = new(1, 1);

    private long? generationSeen;

    /// <summary>Replays the packets quarantined because of a lost sealing key, for the loggers whose secrets can be decrypted again. It runs only when the
    /// loggers have been reloaded, as they are at each start.</summary>
    /// <returns>Packets now stored.</returns>
    public async Task<int> RunForFoundKeys(CancellationToken ct)
    {
        var generation = stations.Generation;
        if (generation == generationSeen)
            return 0;
        var result = await RunForHeld(new() { Reason = RefusalReasons.KeyLost }, ct, entry =>
            stations.Find(entry.Mn) is { PasswordLost: false, KeyLost: false }
        );
        generationSeen = generation;
        return result.Released;
    }

    /// <summary>Replays every held packet that matches, however many there are. The user who registers a logger and the handler of the registration event may
    /// call this at the same time.</summary>
    public async Task<ReplayResult> RunForHeld(QuarantineQuery query, CancellationToken ct, Func<QuarantineEntry, bool>? isWanted = null)
    {
        await mutex.WaitAsync(ct);
        try
        {
            var (released, refused) = (0, new Dictionary<string, int>(StringComparer.Ordinal));
            for (var skip = 0; ; )
            {
                var entries = raw.ListQuarantine(query with { State = QuarantineState.Held, Skip = skip, Take = PageSize });
                var done = await Run([.. entries.Where(entry => isWanted?.Invoke(entry) != false)], allowTime: false, ct);
                // Released packets have left the list.
                (released, skip) = (released + done.Released, skip + entries.Count - done.Released);
                foreach (var (reason, count) in done.StillHeld)
                    refused[reason] = refused.GetValueOrDefault(reason) + count;
                if (entries.Count < PageSize)
                    return new(released, refused);
            }
        }
        finally
        {
            mutex.Release();
        }
    }

    /// <param name="allowTime">A person has reviewed the device time and accepts it.</param>
    /// <param name="allowPlain">A person vouches for plain packets of loggers that have a key.</param>
    public async Task<ReplayResult> Run(IReadOnlyList<QuarantineEntry> entries, bool allowTime, CancellationToken ct, bool allowPlain = false)
    {
        var (released, refused) = (0, new Dictionary<string, int>(StringComparer.Ordinal));
        foreach (var part in entries.OrderBy(entry => entry.ReceivedAt).Chunk(BatchSize))
        {
            var waiter = new CommitWaiter();
            var done = new List<long>();
            foreach (var entry in part)
            {
                await gateway.Commits.WaitForRoom(forKept: true).WaitAsync(ct);
                var reason = Admit(entry, allowTime, allowPlain, waiter);
                if (reason is null)
                    done.Add(entry.Id);
                else
                    refused[reason] = refused.GetValueOrDefault(reason) + 1;
            }
            if (done.Count == 0)
                continue;
            await waiter.WaitForAll(done.Count).WaitAsync(TimeSpan.FromSeconds(30), ct);
            raw.SetQuarantineState(done, QuarantineState.Released);
            released += done.Count;
        }
        return new ReplayResult(released, refused);
    }

    private string? Admit(QuarantineEntry entry, bool allowTime, bool allowPlain, CommitWaiter waiter)
    {
        using var frames = new FrameReader(rules.Rulings, rules.NewArrivalCodec());
        var input = new ReadOnlySequence<byte>(entry.Bytes);
        if (frames.GiveUp(ref input, out var frame) != FrameStatus.Complete)
            return entry.Reason;
        if (rules.Reader.TryRead(frame.Segment, out var packet) == PacketStatus.Refused)
            return packet.Fault.Entry.Code;
        var station = stations.Find(packet.Mn);
        // The time window is checked against the moment of reception, not of release.
        var at = DateTimeOffset.FromUnixTimeMilliseconds(entry.ReceivedAt);
        var admission = AdmitPacket.Decide(frame, packet, station, rules.Rulings, at, allowPlain);
        if (!admission.IsAdmitted && !(allowTime && admission.Reason == RefusalReasons.OutsideTimeWindow))
            return admission.Reason;
        var rawEntry = RawEntry.Of(packet, frame, station!, admission.Marks | RawMarks.Released, entry.Peer, entry.ReceivedAt);
        rawEntry.Owner = waiter;
        gateway.Commits.Add(rawEntry, frame.Raw, default, wasKept: true);
        return null;
    }

    public void Dispose() => mutex.Dispose();

    private sealed class CommitWaiter : IAwaitCommit
    {
        private readonly TaskCompletionSource all = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int committed,
            wanted = int.MaxValue;

        public void Committed(RawOutcome outcome)
        {
            if (Interlocked.Increment(ref committed) >= Volatile.Read(ref wanted))
                all.TrySetResult();
        }

        public Task WaitForAll(int count)
        {
            Volatile.Write(ref wanted, count);
            if (Volatile.Read(ref committed) >= count)
                all.TrySetResult();
            return all.Task;
        }
    }
}
