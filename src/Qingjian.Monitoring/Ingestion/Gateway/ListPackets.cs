using System.Net;
using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Gateway.Seals;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Registry.Contract;
using Medium = Qingjian.Hj212.Medium;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Lists the stored packets of one monitor, and inspects a stored packet or one pasted by hand.</summary>
internal static class ListPackets
{
    /// <param name="Qn">The packet's own time (QN, else DataTime), Beijing.</param>
    /// <param name="Marks">Chinese words for the deviations that were tolerated.</param>
    internal sealed record PacketRow(
        string Id,
        DateTimeOffset ReceivedAt,
        DateTimeOffset? Qn,
        int Command,
        string CommandName,
        string Text,
        IReadOnlyList<string> Marks
    );

    /// <param name="Before">Ask for older ones with this; null when there are none.</param>
    /// <param name="Damaged">Packets of the same stretch that were received, and whose stored bytes can no longer be read.</param>
    internal sealed record PacketList(IReadOnlyList<PacketRow> Items, string? Before, IReadOnlyList<DamagedPacket> Damaged);

    internal sealed record DamagedPacket(string Id, DateTimeOffset? Qn, int Command, string CommandName);

    internal sealed record InspectedPacket(
        string? Id,
        DateTimeOffset? ReceivedAt,
        string? Peer,
        string? MonitorName,
        string Text,
        IReadOnlyList<string> Marks,
        IReadOnlyList<InspectionReport> Reports,
        PacketSeal? Seal = null
    );

    /// <param name="Root">Root of the batch in the evidence log.</param>
    /// <param name="Place">The position of the packet in its batch, from 1; 0 if it follows a damaged block.</param>
    /// <param name="Packets">Packets of the batch.</param>
    /// <param name="Intact">Whether the stored packets of the batch still give that root.</param>
    /// <param name="Unreadable">Which of them lie in damaged blocks, so that the root cannot be checked; null for none.</param>
    internal sealed record PacketSeal(string Root, DateTimeOffset At, int Place, int Packets, bool Intact, string? Unreadable);

    internal sealed record Pasted(string Text);

    public static void Map(IEndpointRouteBuilder app)
    {
        var packets = app.MapGroup("/api/packets").WithTags("packets");
        packets.MapGet("/", List).Requires(Permission.ReadReadings).WithSummary("列出原始报文");
        packets.MapGet("/{id}", ReadPacket).Requires(Permission.ReadReadings).WithSummary("一条原始报文及其解析");
        packets.MapPost("/inspect", Inspect).Requires(Permission.ReadReadings).WithSummary("解析粘贴的报文");
    }

    /// <param name="monitor">Monitor id.</param>
    /// <param name="from">First moment of the packets' own time; default one day back.</param>
    /// <param name="to">Exclusive; default ten minutes ahead.</param>
    /// <param name="command">Only this CN.</param>
    /// <param name="before">From an earlier answer.</param>
    /// <param name="size">1 to 200.</param>
    private static Outcome<PacketList> List(
        string monitor,
        DateTimeOffset? from,
        DateTimeOffset? to,
        int? command,
        string? before,
        int? size,
        VisibleStations stations,
        IRawStore raw,
        LinkBoard links,
        TimeProvider clock
    )
    {
        if (stations.Find(monitor) is not { } station)
            return Refusal.NotFound;
        var take = Math.Clamp(size ?? 50, 1, 200);
        var now = clock.GetUtcNow();
        var (until, belowId) = ParseCursor(before) ?? (Beijing.LocalMilliseconds(to ?? now.AddMinutes(10)), 0);
        var found = raw.List(new RawQuery(station.Mn, Beijing.LocalMilliseconds(from ?? now.AddDays(-1)), until, command, take, belowId));
        var rows = raw.Find([.. found.Select(key => key.Id)]).Select(packet => Row(packet, found)).ToList();
        List<DamagedPacket> damaged =
        [
            .. found
                .Where(key => raw.Blocks.IsDamaged(key.Id))
                .Select(key => new DamagedPacket(
                    key.Id.Value.ToString(CultureInfo.InvariantCulture),
                    key.QnTime == 0 ? null : Beijing.FromLocalMilliseconds(key.QnTime),
                    key.Cn,
                    ListLinks.CommandNameOf(key.Cn)
                )),
        ];
        // Packets of a logger whose clock is far off fall outside the period, so its newest packets are shown instead.
        if (rows.Count + damaged.Count == 0 && before is null && from is null && links.Find(station.Mn) is { } link)
            rows =
            [
                .. raw.Find([.. link.TakeSnapshot(station, now).Recent.Reverse().Take(take).Select(newest => new RawId(newest))])
                    .Select(packet => Row(packet, [])),
            ];
        return new PacketList(rows, found.Count == take ? FormattableString.Invariant($"{found[^1].QnTime}-{found[^1].Id.Value}") : null, damaged);
    }

    // Several packets can share a QN, so the cursor names the last packet of a page by its id too.
    private static (long QnTime, long Id)? ParseCursor(string? cursor) =>
        cursor?.Split('-') is [var time, var packet]
        && long.TryParse(time, CultureInfo.InvariantCulture, out var qnTime)
        && long.TryParse(packet, CultureInfo.InvariantCulture, out var id)
            ? (qnTime, id)
            : null;

    private static PacketRow Row(RawPacket packet, IReadOnlyList<RawKeyRow> keys)
    {
        var key = keys.FirstOrDefault(row => row.Id == packet.Id);
        return new PacketRow(
            packet.Id.Value.ToString(CultureInfo.InvariantCulture),
            Beijing.FromInstant(packet.ReceivedAt),
            key is null or { QnTime: 0 } ? null : Beijing.FromLocalMilliseconds(key.QnTime),
            key?.Cn ?? 0,
            key is null ? "" : ListLinks.CommandNameOf(key.Cn),
            ToMaskedText(packet.Frame),
            DescribeMarks(packet.Marks)
        );
    }

    private static async Task<Outcome<InspectedPacket>> ReadPacket(
        string id,
        IRawStore raw,
        VisibleStations stations,
        ProtocolRules rules,
        GatewayDb db,
        CancellationToken ct
    )
    {
        if (
            !long.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || raw.Find(new RawId(number)) is not { } packet
            || stations.FindByMn(packet.Mn) is not { } station
        )
            return raw.Blocks.IsDamaged(new RawId(number))
                ? Vocabulary.Refusal.Of("packet-damaged", "该条报文的原文在磁盘上损坏，无法读取。如需原文，请系统管理员按“数据损坏”页的说明从备份中查找。")
                : Refusal.NotFound;
        return new InspectedPacket(
            id,
            Beijing.FromInstant(packet.ReceivedAt),
            new IPAddress(packet.Peer).ToString(),
            station.Name,
            ToMaskedText(packet.Frame),
            DescribeMarks(packet.Marks),
            MaskSecrets(Inspection.All(packet.Frame, SettingsFor(rules, station))),
            await CheckSeal(packet.Id, raw, db, ct)
        );
    }

    internal static IReadOnlyList<InspectionReport> MaskSecrets(IReadOnlyList<InspectionReport> reports) =>
        [
            .. MaskKeys(reports)
                .Select(report =>
                    report with
                    {
                        Fields =
                        [
                            .. report.Fields.Select(field =>
                                field.Name.Equals("PW", StringComparison.OrdinalIgnoreCase) ? field with { Raw = MaskPassword.Apply(field.Raw) } : field
                            ),
                        ],
                    }
                ),
        ];

    // The inspector decrypts, so it would show the key in a 1014 that somebody has copied from the line.
    private static List<InspectionReport> MaskKeys(IReadOnlyList<InspectionReport> reports) =>
        [
            .. reports.Select(report =>
                report.Fields.Any(HoldsKey)
                    ? report with
                    {
                        Fields =
                        [
                            .. report.Fields.Select(field => HoldsKey(field) ? field with { Raw = MaskPassword.Apply(field.Raw), Meaning = "不显示" } : field),
                        ],
                        Mended = [],
                    }
                    : report
            ),
        ];

    private static bool HoldsKey(InspectedField field) => field.Raw.Contains("NewSK", StringComparison.OrdinalIgnoreCase);

    private static async Task<PacketSeal?> CheckSeal(RawId packet, IRawStore raw, GatewayDb db, CancellationToken ct)
    {
        var seal = await db.RawSeals.AsNoTracking().Where(one => one.LastPacket >= packet.Value).OrderBy(one => one.LastPacket).FirstOrDefaultAsync(ct);
        if (seal is null || seal.FirstPacket > packet.Value)
            return null;
        var (intact, place, unreadable) = PacketDigest.Check(raw, seal, packet);
        return new PacketSeal(seal.Root, seal.At, place, seal.Packets, intact, unreadable);
    }

    private static Outcome<InspectedPacket> Inspect(Pasted request, VisibleStations stations, ProtocolRules rules)
    {
        if (string.IsNullOrWhiteSpace(request.Text))
            return Vocabulary.Refusal.OfField("packet-empty", "text", "请粘贴一条或多条报文，从 ## 开始；也可粘贴不含包头的数据段");
        if (request.Text.Length > 64 * 1024)
            return Vocabulary.Refusal.OfField("packet-long", "text", "一次最多检查 64 KB，请分批粘贴");
        var settings = SettingsFor(rules, station: null);
        var reports = Inspection.OfText(request.Text, settings);
        // The registered medium settles what an old code means.
        if (reports.Count > 0 && stations.FindByMn(reports[0].Mn) is { } station)
            return new InspectedPacket(
                Id: null,
                ReceivedAt: null,
                Peer: null,
                station.Name,
                request.Text,
                [],
                MaskKeys(Inspection.OfText(request.Text, SettingsFor(rules, station)))
            );
        return new InspectedPacket(Id: null, ReceivedAt: null, Peer: null, MonitorName: null, request.Text, [], reports);
    }

    internal static InspectionSettings SettingsFor(ProtocolRules rules, Station? station) =>
        new()
        {
            Rulings = rules.Rulings,
            Terms = rules.Terms,
            Codec = station is null ? null : rules.CodecOf(station),
            Medium = station?.Medium switch
            {
                Vocabulary.Medium.Water => Medium.Water,
                Vocabulary.Medium.Air => Medium.Air,
                _ => Medium.Unknown,
            },
        };

    internal static string ToMaskedText(ReadOnlySpan<byte> frame)
    {
        var text = MaskPassword.Apply(Texts.Decode(frame).TrimEnd('\r', '\n'));
        return text.Length > 4200 ? text[..4200] : text;
    }

    internal static IReadOnlyList<string> DescribeMarks(RawMarks marks)
    {
        var words = new List<string>();
        if (marks.HasFlag(RawMarks.Conflict))
            words.Add("同键不同值");
        if (marks.HasFlag(RawMarks.Inactive))
            words.Add("停用期间");
        if (marks.HasFlag(RawMarks.WrongPassword))
            words.Add("密码不符（已放行）");
        if (marks.HasFlag(RawMarks.ModbusCrc))
            words.Add("Modbus 校验（已放行）");
        if (marks.HasFlag(RawMarks.WrongLength))
            words.Add("长度错误（已放行）");
        if (marks.HasFlag(RawMarks.Released))
            words.Add("隔离区释放");
        if (marks.HasFlag(RawMarks.SourceUnverified))
            words.Add("来源未核实");
        if (marks.HasFlag(RawMarks.Unencrypted))
            words.Add("应加密而未加密");
        return words;
    }
}
