using System.Net;
using Qingjian.Hj212;
using Qingjian.Judgement;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>One line in full: counts by command, findings with their cure, refusals, addresses, newest packets.</summary>
internal static class LookAtLink
{
    internal sealed record LinkFile(
        ListLinks.LinkRow Link,
        string Edition,
        IReadOnlyList<CommandCount> Commands,
        IReadOnlyList<Noticed> Findings,
        IReadOnlyList<Noticed> Refusals,
        IReadOnlyList<PeerSeen> Peers,
        DateTimeOffset? ClonedAt,
        ClockTold? ClockSet,
        ClockTold? ClockTried
    );

    internal sealed record CommandCount(int Command, string Name, long Packets);

    internal sealed record Noticed(string Code, string Text, string Cure, DateTimeOffset LastAt, long Times);

    /// <summary>A command that set the logger's clock, or tried to.</summary>
    /// <param name="OffSeconds">Its clock minus ours before; null when it was not known.</param>
    internal sealed record ClockTold(DateTimeOffset At, double? OffSeconds, string By, string Outcome);

    internal sealed record PeerSeen(string Address, DateTimeOffset? LastAt, bool Known, string? ConfirmedBy, DateTimeOffset? ConfirmedAt, string Note);

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/links/{id}", ReadLink).Requires(Permission.ReadReadings).WithTags("monitors").WithSummary("数采仪链路详情");

    private static async Task<Outcome<LinkFile>> ReadLink(
        string id,
        VisibleStations stations,
        LinkBoard links,
        KnownAddresses addresses,
        GatewayDb db,
        Rulebook book,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        if (stations.Find(id) is not { } station)
            return Refusal.NotFound;
        var now = clock.GetUtcNow();
        var link = links.Find(station.Mn)?.TakeSnapshot(station, now);
        var clocks = await LoadClockCommands(id, db, ct);
        return new LinkFile(
            ListLinks.Row(station, link, stations, addresses, book, now),
            DescribeEdition(link?.LastVersion ?? ProtocolVersion.Auto),
            [.. (link?.Counts ?? new Dictionary<int, long>()).Select(count => new CommandCount(count.Key, ListLinks.CommandNameOf(count.Key), count.Value))],
            link is null ? [] : [.. link.Findings.Select(found => ToNoticed(found.Key, found.Value)).OrderByDescending(found => found.LastAt)],
            link is null
                ? []
                :
                [
                    .. link
                        .Refusals.Select(refusal => new Noticed(
                            refusal.Key,
                            RefusalReasons.WordOf(refusal.Key),
                            RefusalReasons.CureOf(refusal.Key),
                            refusal.Value.Last,
                            refusal.Value.Times
                        ))
                        .OrderByDescending(refusal => refusal.LastAt),
                ],
            ListPeers(station, link, addresses, await db.ConfirmedAddresses.AsNoTracking().Where(row => row.MonitorId == id).ToListAsync(ct)),
            link?.ClonedAt,
            ToClockTold(clocks.Find(row => row.State == ConversationState.Done)),
            clocks is [{ EndedAt: not null, State: not ConversationState.Done } last, ..] ? ToClockTold(last) : null
        );
    }

    // The commands that set the logger's own clock, newest first. Those for an analyser, which has its own clock, are left out.
    private static async Task<List<Conversation>> LoadClockCommands(string monitor, GatewayDb db, CancellationToken ct) =>
        (
            await db
                .Conversations.AsNoTracking()
                .Where(row => row.MonitorId == monitor && row.Command == 1012)
                .OrderByDescending(row => row.AskedAt)
                .Take(100)
                .ToListAsync(ct)
        ).FindAll(row => row.Fields.GetValueOrDefault("PolId", "").Length == 0);

    private static ClockTold? ToClockTold(Conversation? row) => row is null ? null : new(row.AskedAt, row.ClockOff / 1000.0, row.AskedBy, row.Outcome);

    // Confirmed addresses it has not used lately are listed too, so that they can be taken back.
    private static List<PeerSeen> ListPeers(Station station, LinkView? link, KnownAddresses addresses, List<ConfirmedAddress> confirmed)
    {
        var seen = (link?.Peers ?? new Dictionary<IPAddress, DateTimeOffset>()).ToDictionary(peer => peer.Key.ToString(), peer => (DateTimeOffset?)peer.Value);
        foreach (var row in confirmed)
            seen.TryAdd(row.Address, null);
        return
        [
            .. seen.OrderByDescending(peer => peer.Value)
                .Select(peer =>
                {
                    var row = confirmed.Find(one => one.Address == peer.Key);
                    return new PeerSeen(
                        peer.Key,
                        peer.Value,
                        addresses.Trusts(station.Mn, IPAddress.Parse(peer.Key)),
                        row?.ConfirmedBy,
                        row?.ConfirmedAt,
                        row?.Note ?? ""
                    );
                }),
        ];
    }

    private static Noticed ToNoticed(Finding finding, (DateTimeOffset Last, long Times) seen)
    {
        var entry = Findings.Of(finding);
        return new Noticed(entry.Code, entry.Text, entry.Cure, seen.Last, seen.Times);
    }

    internal static string DescribeEdition(ProtocolVersion version) =>
        version switch
        {
            ProtocolVersion.V2005 => "HJ/T 212-2005",
            ProtocolVersion.V2017 => "HJ 212-2017",
            ProtocolVersion.V2025 => "HJ 212-2025",
            _ => "尚未识别",
        };
}
