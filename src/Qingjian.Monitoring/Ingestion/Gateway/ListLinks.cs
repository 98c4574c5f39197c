using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Keys;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Lists the lines to all monitors the caller may see, those that need attention first.</summary>
internal static class ListLinks
{
    // An outlet that was torn down never gets a logger again, so its warning has to end.
    private const int LeftOutletDays = 90;

    // The codes of the clock checks: far off, then off.
    private static readonly string[] ClockChecks = ["L03", "L02"];

    /// <param name="Id">Monitor.</param>
    /// <param name="State">online, late, silent or never.</param>
    /// <param name="LastPacketAt">When its last packet arrived.</param>
    /// <param name="LastCommandName">The command of that packet.</param>
    /// <param name="ClockSeconds">Its clock minus ours; null before the first packet.</param>
    /// <param name="Packets">Since the monitor was registered.</param>
    /// <param name="Refused">Packets not answered since then.</param>
    /// <param name="Warnings">Chinese words for what is wrong, worst first.</param>
    internal sealed record LinkRow(
        string Id,
        string Mn,
        string Name,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string Outlets,
        LinkState State,
        MonitorState MonitorState,
        DateTimeOffset? LastPacketAt,
        string LastCommandName,
        double? ClockSeconds,
        int Connections,
        long Packets,
        long Refused,
        IReadOnlyList<string> Warnings
    );

    public static void Map(IEndpointRouteBuilder app)
    {
        app.MapGroup("/api").MapGet("/links", List).Requires(Permission.ReadReadings).WithTags("monitors").WithSummary("列出数采仪链路");
        app.MapGroup("/api").MapGet("/links/export", Export).Requires(Permission.ReadReadings).WithTags("monitors");
    }

    private static Ok<Page<LinkRow>> List(
        [AsParameters] ListQuery query,
        VisibleStations stations,
        LinkBoard links,
        KnownAddresses addresses,
        Rulebook book,
        TimeProvider clock
    )
    {
        var rows = ListRows(query with { State = null }, stations, links, addresses, book, clock);
        var counts = rows.GroupBy(row => row.State).ToDictionary(group => CamelCase(group.Key), group => group.Count());
        counts["all"] = rows.Count;
        counts["warned"] = rows.Count(row => row.Warnings.Count > 0);
        var shown = Sort(rows.Where(row => IsInState(row, query.State)), query.Sort).ToList();
        return TypedResults.Ok(shown.ToPage(query, counts));
    }

    private static readonly SheetColumns<LinkRow> Columns = new()
    {
        ["name"] = new("数采仪", row => row.Name, 24),
        ["mn"] = new("MN", row => row.Mn, 28),
        ["enterpriseName"] = new("企业", row => row.EnterpriseName, 28),
        ["outlets"] = new("排放口", row => row.Outlets, 24),
        ["state"] = new("链路", row => DescribeState(row.State)),
        ["monitorState"] = new(
            "登记状态",
            row =>
                row.MonitorState switch
                {
                    MonitorState.Active => "在用",
                    MonitorState.Disabled => "停用",
                    _ => "已更换",
                },
            10
        ),
        ["lastPacketAt"] = new("最近报文", row => row.LastPacketAt, 20),
        ["lastCommandName"] = new("报文类型", row => row.LastCommandName, 20),
        ["clockSeconds"] = new("时钟偏差（秒）", row => row.ClockSeconds),
        ["packets"] = new("报文数", row => row.Packets),
        ["refused"] = new("未应答", row => row.Refused),
        ["warnings"] = new("需要关注", row => string.Join("；", row.Warnings), 40),
    };

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] SheetRequest sheet,
        VisibleStations stations,
        LinkBoard links,
        KnownAddresses addresses,
        Rulebook book,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var rows = Sort(ListRows(query, stations, links, addresses, book, clock).Where(row => IsInState(row, query.State)), query.Sort).ToList();
        return await sheet.Answer("数采仪链路", query, Columns, rows, new AuditRecord("link.export", "list", "links", $"导出数采仪链路 {rows.Count} 条"), ct);
    }

    private static bool IsInState(LinkRow row, string? state) =>
        state is null or "all" || (state == "warned" ? row.Warnings.Count > 0 : CamelCase(row.State) == state);

    internal static string DescribeState(LinkState state) =>
        state switch
        {
            LinkState.Online => "在线",
            LinkState.Late => "迟报",
            LinkState.Silent => "离线",
            _ => "从未上报",
        };

    private static List<LinkRow> ListRows(
        ListQuery query,
        VisibleStations stations,
        LinkBoard links,
        KnownAddresses addresses,
        Rulebook book,
        TimeProvider clock
    )
    {
        var now = clock.GetUtcNow();
        var found = stations.All;
        if (query.Division is { Length: > 0 } division)
        {
            var prefix = DivisionScope.Prefix(division);
            found = found.Where(station => station.Division.StartsWith(prefix, StringComparison.Ordinal));
        }
        if (query.Text is { } text)
            found = found.Where(station =>
                station.Name.Contains(text, StringComparison.OrdinalIgnoreCase)
                || station.Mn.Contains(text, StringComparison.OrdinalIgnoreCase)
                || station.EnterpriseName.Contains(text, StringComparison.OrdinalIgnoreCase)
            );
        return [.. found.Select(station => Row(station, links.Find(station.Mn)?.TakeSnapshot(station, now), stations, addresses, book, now))];
    }

    internal static LinkRow Row(Station station, LinkView? link, VisibleStations stations, KnownAddresses addresses, Rulebook book, DateTimeOffset now)
    {
        var day = BeijingTime.DayOf(now);
        List<string> lineWarnings = link is null ? [] : ListWarnings(station, link, addresses, book.PatternsOn(day), now);
        return new LinkRow(
            station.MonitorId,
            station.Mn,
            station.Name,
            station.EnterpriseId,
            station.EnterpriseName,
            station.Division,
            string.Join("、", station.Bindings.Where(binding => binding.IsValidOn(day)).Select(binding => binding.OutletName).Distinct()),
            link?.State ?? LinkState.Never,
            station.State,
            link?.LastPacketAt,
            link is null or { LastCommand: 0 } ? "" : CommandNameOf(link.LastCommand),
            link?.ClockDifference?.TotalSeconds,
            link?.Connections ?? 0,
            link?.Packets ?? 0,
            link?.Refusals.Values.Sum(refusal => refusal.Times) ?? 0,
            [.. ListUncoveredOutlets(station, stations, day).Select(outlet => $"{outlet}已没有数采仪，如仍需监控，请绑定"), .. lineWarnings]
        );
    }

    // The outlets whose binding to this logger has ended, and to which no logger is bound now.
    private static IEnumerable<string> ListUncoveredOutlets(Station station, VisibleStations stations, DateOnly day) =>
        station
            .Bindings.Where(binding => !station.Idle && binding.Until < day && binding.Until >= day.AddDays(-LeftOutletDays))
            .Where(binding => stations.ListBindingsOn(binding.OutletId, day).Count == 0)
            .Select(binding => binding.OutletName)
            .Distinct();

    internal static string CommandNameOf(int command) => Hj212.Commands.NameOf(command) ?? string.Create(CultureInfo.InvariantCulture, $"未知命令 {command}");

    private static List<string> ListWarnings(Station station, LinkView link, KnownAddresses addresses, PatternRule? checks, DateTimeOffset now)
    {
        var warnings = new List<string>();
        if (link.ClonedAt is { } cloned && now - cloned < TimeSpan.FromDays(1))
            warnings.Add("同一 MN 来自两个地址，疑似克隆数采仪");
        if (link.UnencryptedWarning(now) is { } unencrypted)
            warnings.Add(unencrypted);
        if (KeyPlan.DescribeWarning(station, now) is { } keyWarning)
            warnings.Add(keyWarning);
        foreach (var (peer, last) in link.Peers)
            if (now - last < TimeSpan.FromDays(1) && !addresses.Trusts(link.Mn, peer))
                warnings.Add($"来自未核实的地址 {peer}");
        var unbound = station.Bindings.Count > 0 && station.Bindings.All(binding => binding.Until < BeijingTime.DayOf(now));
        if (link.State == LinkState.Silent && station is { State: MonitorState.Active, Idle: false } && !unbound)
            warnings.Add("离线");
        var skew = (link.ClockDifference?.Duration().TotalSeconds ?? 0).ToDecimal();
        if (ClockChecks.Select(code => checks?.Find(code)?["seconds"]).FirstOrDefault(max => skew > max) is { } exceededLimit)
            warnings.Add(string.Create(CultureInfo.InvariantCulture, $"时钟偏差超过 {exceededLimit / 60:0.##} 分钟"));
        foreach (var (reason, (last, times)) in link.Refusals)
            if (now - last < TimeSpan.FromHours(1))
                warnings.Add(string.Create(CultureInfo.InvariantCulture, $"{RefusalReasons.WordOf(reason)} {times} 次"));
        return warnings;
    }

    private static IEnumerable<LinkRow> Sort(IEnumerable<LinkRow> rows, string? sort)
    {
        Func<LinkRow, object?> by = sort?.TrimStart('-') switch
        {
            "name" => row => row.Name,
            "enterpriseName" => row => row.EnterpriseName,
            "lastPacketAt" => row => row.LastPacketAt,
            "clockSeconds" => row => Math.Abs(row.ClockSeconds ?? 0),
            "packets" => row => row.Packets,
            "refused" => row => row.Refused,
            // Lines that need attention come first.
            _ => row => (row.Warnings.Count == 0, row.State == LinkState.Online, row.EnterpriseName),
        };
        return sort?.StartsWith('-') == true ? rows.OrderByDescending(by) : rows.OrderBy(by);
    }

    private static string CamelCase(LinkState state) => System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName(state.ToString());
}
