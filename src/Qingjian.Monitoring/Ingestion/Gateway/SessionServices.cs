using System.Buffers;
using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>What all sessions share.</summary>
internal sealed class SessionServices(
    GatewayOptions options,
    ProtocolRules rules,
    IStations stations,
    LinkBoard links,
    ConnectionLimits connectionLimits,
    GatewayHealth health,
    KnownAddresses addresses,
    CommitPackets commits,
    IPacketListener packetListener,
    TimeProvider clock,
    ClockHold? clockHold,
    ILogger log
) : IDisposable
{
    private readonly ThreadLocal<ArrayBufferWriter<byte>> answer = new(() => new ArrayBufferWriter<byte>(8192));

    public GatewayOptions Options => options;
    public ProtocolRules Rules => rules;
    public IStations Stations => stations;
    public LinkBoard Links => links;
    public ConnectionLimits Doorkeeper => connectionLimits;
    public GatewayHealth Health => health;
    public KnownAddresses Addresses => addresses;
    public CommitPackets Commits => commits;
    public IPacketListener Hears => packetListener;
    public ILogger Log => log;

    /// <summary>Set at shutdown: nothing more is read, and the packets already read are committed and answered.</summary>
    public bool Stopping { get; set; }

    /// <summary>While the clock is on hold for being behind, the expected time is used: retention would delete a wrongly dated packet once the clock is
    /// right.</summary>
    public DateTimeOffset Now => clockHold?.Jump is { } jump && jump.Shown < jump.Expected ? jump.Expected : clock.GetUtcNow();

    /// <summary>The rulings by which packets are admitted. While the clock is held, a data time may fit the clock or the stored time.</summary>
    public Rulings Admitting =>
        clockHold?.Jump is { } jump
            ? rules.Rulings with
            {
                OldestDataTime = Now - rules.Rulings.OldestAt(jump.Expected),
                NewestDataTime = ClockHold.MaxAhead,
            }
            : rules.Rulings;

    /// <summary>Builds the answer that a packet asks for, empty when it asks for none. The bytes are valid until the next call on this thread.</summary>
    public ReadOnlySpan<byte> BuildAnswer(in Packet packet)
    {
        var writer = answer.Value!;
        writer.ResetWrittenCount();
        Answers.Write(writer, packet, rules.Rulings);
        return writer.WrittenSpan;
    }

    /// <summary>Quarantines refused bytes: all those of a registered monitor, and a limited number of packets an hour for each unregistered sender.</summary>
    public void Quarantine(StationSession session, ReadOnlySpan<byte> raw, string reason, string detail, ReadOnlySpan<byte> mn, int cn, DateTimeOffset now)
    {
        health.CountUnanswered(reason);
        var station = mn.IsEmpty ? null : stations.Find(mn);
        var name = station?.Mn ?? ToPrintable(mn);
        if (station is not null)
            links.GetOrAdd(station.Mn).RecordRefusal(reason, now);
        else if (!links.Strangers.TryKeep(name, session.Peer, options, now))
            return;
        var kept = commits.TryAdd(new QuarantineEntry(now.ToUnixTimeMilliseconds(), session.PeerBytes, reason, detail, name, cn, raw.ToArray()));
        if (!kept && station is null)
            links.Strangers.CountLost(name, session.Peer, now);
    }

    // Turns untrusted bytes into text without control characters and no longer than an MN can be.
    private static string ToPrintable(ReadOnlySpan<byte> mn)
    {
        Span<char> text = stackalloc char[32];
        var length = 0;
        foreach (var b in mn)
        {
            if (length == text.Length)
                break;
            text[length++] = b is > 0x20 and < 0x7F ? char.ToUpperInvariant((char)b) : '?';
        }
        return text[..length].ToString();
    }

    public void Dispose() => answer.Dispose();
}

/// <summary>Listens to packets as they come in, before they are stored: conversations that wait for an answer.</summary>
internal interface IPacketListener
{
    void Heard(Station station, in Packet packet);
}
