namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>How a stretch of one monitor's packets went.</summary>
/// <param name="End">Of the last try; <see cref="Delivery.Done"/> also where its time was over.</param>
internal sealed record Stretch(List<Outbound> Sent, List<Outbound> GivenUp, Delivery End);

/// <summary>The packets of one monitor that were set aside. They go out in their order, and its new ones queue behind them.</summary>
internal sealed class Lane
{
    private static readonly TimeSpan LongestRest = TimeSpan.FromMinutes(5);

    private readonly HashSet<long> probed = [];

    /// <summary>Ticks from which it is tried again.</summary>
    public long DueAt { get; private set; }

    /// <summary>Stretches in a row of which nothing was answered.</summary>
    public int Failures { get; private set; }

    /// <summary>The stretch that is on its way.</summary>
    public Task<Stretch>? Going { get; set; }

    /// <summary>One after the other, each after the answer to the one before, until one fails or time is over.</summary>
    public static async Task<Stretch> InOrder(IEnumerable<Outbound> packets, Uplinks uplinks, int tries, Func<bool> over)
    {
        var sent = new List<Outbound>();
        foreach (var packet in packets.TakeWhile(_ => !over()))
        {
            if (await uplinks.Send(packet, tries) is not Delivery.Done and var end)
                return new(sent, [], end);
            sent.Add(packet);
        }
        return new(sent, [], Delivery.Done);
    }

    public async Task<Stretch> Send(List<Outbound> packets, Relay relay, Uplinks uplinks)
    {
        var until = After(relay.Patience());
        var stretch = await InOrder(packets, uplinks, Failures == 0 ? relay.Resends : 1, () => Environment.TickCount64 > until);
        if (stretch is { End: Delivery.Unanswered, Sent: [] })
            stretch = await Overtake(packets, uplinks);
        if (stretch.Sent.Count > 0)
        {
            probed.Clear();
            (Failures, DueAt) = (0, Environment.TickCount64);
        }
        else if (stretch.End != Delivery.Done)
            DueAt = After(TimeSpan.FromTicks(Math.Min(LongestRest.Ticks, relay.Patience().Ticks << Math.Min(Failures++, 10))));
        return stretch;
    }

    // Does the platform not hear this monitor, or only this packet? A later packet tells. Only once that is answered may an earlier one be given up, so a
    // silent platform loses nothing.
    private async Task<Stretch> Overtake(List<Outbound> packets, Uplinks uplinks)
    {
        var first = probed.Count == 0;
        var later = packets.Skip(1).Where(packet => packet.Head.AnswerWanted && !probed.Contains(packet.Id));
        // Some platforms answer no packet of one command.
        if (later.OrderBy(packet => !first && packet.Head.Command == packets[0].Head.Command).FirstOrDefault() is not { } probe)
        {
            probed.Clear();
            return new([], [], Delivery.Unanswered);
        }
        probed.Add(probe.Id);
        var before = packets[..packets.IndexOf(probe)];
        var ahead = await InOrder(first ? [.. before[1..], probe] : [probe], uplinks, 1, () => false);
        if (ahead.End != Delivery.Done)
            return new([], [], ahead.End);
        foreach (var packet in before.Except(ahead.Sent).ToList())
        {
            var end = await uplinks.Send(packet);
            if (end == Delivery.Unreachable)
                return ahead with { End = end };
            (end == Delivery.Done ? ahead.Sent : ahead.GivenUp).Add(packet);
        }
        return ahead;
    }

    public static long After(TimeSpan time) => Environment.TickCount64 + (long)time.TotalMilliseconds;
}
