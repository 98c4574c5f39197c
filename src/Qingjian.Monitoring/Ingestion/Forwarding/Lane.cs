namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>The result of sending a run of one monitor's packets.</summary>
/// <param name="End">The result of the last attempt; also <see cref="Delivery.Done"/> when the time ran out.</param>
internal sealed record Stretch(List<Outbound> Sent, List<Outbound> GivenUp, Delivery End);

/// <summary>The packets of one monitor that were set aside. They are sent in order, and the monitor's new packets queue behind them.</summary>
internal sealed class Lane
{
    private static readonly TimeSpan MaxBackoff = TimeSpan.FromMinutes(5);

    private readonly HashSet<long> probedIds = [];

    /// <summary>The tick count from which the lane is tried again.</summary>
    public long DueAt { get; private set; }

    /// <summary>Stretches in a row of which nothing was answered.</summary>
    public int Failures { get; private set; }

    /// <summary>The stretch that is on its way.</summary>
    public Task<Stretch>? Going { get; set; }

    /// <summary>Sends packets one by one, each after the answer to the previous one, until one fails or the time runs out.</summary>
    public static async Task<Stretch> SendInOrder(IEnumerable<Outbound> packets, Uplinks uplinks, int tries, Func<bool> isTimeUp)
    {
        var sent = new List<Outbound>();
        foreach (var packet in packets.TakeWhile(_ => !isTimeUp()))
        {
            if (await uplinks.Send(packet, tries) is not Delivery.Done and var end)
                return new(sent, [], end);
            sent.Add(packet);
        }
        return new(sent, [], Delivery.Done);
    }

    public async Task<Stretch> Send(List<Outbound> packets, Relay relay, Uplinks uplinks)
    {
        var until = TicksAfter(relay.AnswerTimeout());
        var stretch = await SendInOrder(packets, uplinks, Failures == 0 ? relay.Resends : 1, () => Environment.TickCount64 > until);
        if (stretch is { End: Delivery.Unanswered, Sent: [] })
            stretch = await ProbeWithLater(packets, uplinks);
        if (stretch.Sent.Count > 0)
        {
            probedIds.Clear();
            (Failures, DueAt) = (0, Environment.TickCount64);
        }
        else if (stretch.End != Delivery.Done)
            DueAt = TicksAfter(TimeSpan.FromTicks(Math.Min(MaxBackoff.Ticks, relay.AnswerTimeout().Ticks << Math.Min(Failures++, 10))));
        return stretch;
    }

    // Sends a later packet to find out whether the platform ignores this monitor or only this packet. An earlier packet may be given up only after the later
    // one is answered, so nothing is lost to a silent platform.
    private async Task<Stretch> ProbeWithLater(List<Outbound> packets, Uplinks uplinks)
    {
        var isFirstProbe = probedIds.Count == 0;
        var later = packets.Skip(1).Where(packet => packet.Head.AnswerWanted && !probedIds.Contains(packet.Id));
        // Some platforms never answer packets of a certain command, so later probes prefer another command.
        if (later.OrderBy(packet => !isFirstProbe && packet.Head.Command == packets[0].Head.Command).FirstOrDefault() is not { } probe)
        {
            probedIds.Clear();
            return new([], [], Delivery.Unanswered);
        }
        probedIds.Add(probe.Id);
        var before = packets[..packets.IndexOf(probe)];
        var ahead = await SendInOrder(isFirstProbe ? [.. before[1..], probe] : [probe], uplinks, 1, () => false);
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

    public static long TicksAfter(TimeSpan time) => Environment.TickCount64 + (long)time.TotalMilliseconds;
}
