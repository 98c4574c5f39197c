using Qingjian.Hj212;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Series for the chart, rows for the table, and both for Excel and CSV.</summary>
internal static class QueryReadings
{
    internal const int MaxCodes = 60;
    private const int MaxOutletsCompared = 12;

    internal sealed record FactorSeries(
        string Code,
        string Name,
        string Unit,
        int Decimals,
        IReadOnlyList<SeriesLimit> Limits,
        IReadOnlyList<SeriesPoint> Points,
        IReadOnlyList<SeriesGap> Gaps
    );

    /// <param name="Upper">Null where only the lower bound binds.</param>
    internal sealed record SeriesLimit(string Period, decimal? Lower, decimal? Upper, string Text, string Unit, string Source, bool Binding);

    /// <param name="BucketSeconds">0 when every point is one reading.</param>
    internal sealed record Series(
        string Title,
        PeriodKind Kind,
        string KindName,
        DateTimeOffset From,
        DateTimeOffset Until,
        int BucketSeconds,
        IReadOnlyList<FactorSeries> Factors,
        IReadOnlyList<SeriesMark> Marks
    );

    /// <summary>One of several outlets on one chart.</summary>
    internal sealed record OutletSeries(string OutletId, string EnterpriseId, string Enterprise, string Outlet, Series Series);

    /// <summary>An accepted mark of the enterprise over a stretch of time.</summary>
    /// <param name="Codes">The factors that it applies to; empty means all.</param>
    /// <param name="Excludes">Whether the data under it do not count.</param>
    internal sealed record SeriesMark(
        DateTimeOffset From,
        DateTimeOffset Until,
        string Name,
        string Note,
        IReadOnlyList<string> Codes,
        bool Excludes,
        string MadeBy,
        string AcceptedBy
    );

    /// <param name="Flag">The letter of HJ 212-2017 that the flag is read as.</param>
    /// <param name="FlagText">The flag as it was sent.</param>
    /// <param name="Text">What was sent in place of a number.</param>
    /// <param name="FlagName">Chinese name of the flag.</param>
    /// <param name="RawId">The packet it came in; empty for an imported value.</param>
    /// <param name="Imported">From a list of another system.</param>
    internal sealed record CellView(
        string Code,
        decimal? Value,
        decimal? Min,
        decimal? Max,
        decimal? Converted,
        decimal? Total,
        char Flag,
        string FlagName,
        bool Valid,
        bool Suspect,
        bool Late,
        string RawId,
        bool Imported,
        string FlagText,
        string? Text
    );

    internal sealed record RowView(DateTimeOffset At, DateTimeOffset ReceivedAt, int Revision, bool Late, IReadOnlyList<CellView> Cells);

    internal sealed record Column(string Code, string Name, string Unit);

    internal sealed record Table(string Title, IReadOnlyList<Column> Columns, IReadOnlyList<RowView> Items, int Total, int Page, int Size);

    internal sealed record SourceChoice(
        string OutletId,
        string Outlet,
        string EnterpriseId,
        string Enterprise,
        string MonitorId,
        string Mn,
        Vocabulary.Medium Medium,
        IReadOnlyList<string> Codes
    );

    internal sealed record RevisionView(int Revision, DateTimeOffset ReceivedAt, IReadOnlyList<CellView> Cells);

    /// <param name="Outlet">Outlet id; or give a monitor.</param>
    /// <param name="Monitor">Monitor id.</param>
    /// <param name="Codes">Comma separated; all when absent.</param>
    /// <param name="Points">Most points of a series, 50 to 5000.</param>
    /// <param name="Kind">realtime, minute, hour, day, fiveMinute …</param>
    /// <param name="Value">judged (default), measured, converted or total.</param>
    internal sealed record Query(
        EnumParameter<PeriodKind> Kind,
        string? Outlet = null,
        string? Monitor = null,
        DateTimeOffset? From = null,
        DateTimeOffset? To = null,
        string? Codes = null,
        EnumParameter<SeriesValue>? Value = null,
        int Points = 800,
        int Page = 1,
        int Size = 50
    )
    {
        internal PeriodKind Period => Kind;

        internal SeriesValue Shown => Value ?? SeriesValue.Judged;
    }

    public static void Map(IEndpointRouteBuilder app)
    {
        var readings = app.MapGroup("/api/readings").WithTags("readings");
        readings.MapGet("/sources", ListSources).Requires(Permission.ReadReadings).WithSummary("可以查询数据的企业和排放口");
        readings.MapGet("/series", GetSeries).Requires(Permission.ReadReadings).WithSummary("监测数据的曲线");
        readings.MapGet("/together", CompareOutlets).Requires(Permission.ReadReadings).WithSummary("多个排放口的曲线对比");
        readings.MapGet("/", GetTable).Requires(Permission.ReadReadings).WithSummary("查询监测数据");
        readings.MapGet("/export", Export).Requires(Permission.ReadReadings);
        readings.MapGet("/revisions", ListRevisions).Requires(Permission.ReadReadings).WithSummary("监测数据的修订记录");
        readings.MapGet("/winds", ListWinds.Handle).Requires(Permission.ReadReadings).WithSummary("各站点的风向");
    }

    private static async Task<Ok<IReadOnlyList<SourceChoice>>> ListSources(
        string? q,
        VisibleStations stations,
        GatewayDb db,
        ISources sources,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var day = DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(Storage.Beijing.Offset).DateTime);
        var choices = stations.All.SelectMany(station =>
            station
                .Bindings.Where(binding => binding.IsValidOn(day))
                .Select(binding => new SourceChoice(
                    binding.OutletId,
                    binding.OutletName,
                    station.EnterpriseId,
                    station.EnterpriseName,
                    station.MonitorId,
                    station.Mn,
                    station.Medium,
                    [.. binding.Codes]
                ))
        );
        // An outlet whose values are all imported has no monitor to name.
        var imported = await db.ImportedSpans.Where(span => !span.Undone).Select(span => span.OutletId).Distinct().ToListAsync(ct);
        choices = choices.Concat(
            from duty in (await sources.DutiesOf([.. imported.Except(choices.Select(choice => choice.OutletId))], day, ct)).Values
            select new SourceChoice(duty.Outlet.Id, duty.Outlet.Name, duty.Outlet.EnterpriseId, duty.Outlet.EnterpriseName, "", "", duty.Outlet.Medium, [])
        );
        if (!string.IsNullOrWhiteSpace(q))
            choices = choices.Where(choice =>
                choice.Enterprise.Contains(q.Trim(), StringComparison.OrdinalIgnoreCase)
                || choice.Outlet.Contains(q.Trim(), StringComparison.OrdinalIgnoreCase)
                || choice.Mn.Contains(q.Trim(), StringComparison.OrdinalIgnoreCase)
            );
        return TypedResults.Ok<IReadOnlyList<SourceChoice>>([
            .. choices.OrderBy(choice => choice.Enterprise, StringComparer.Ordinal).ThenBy(choice => choice.Outlet, StringComparer.Ordinal).Take(2000),
        ]);
    }

    private static async Task<Outcome<Series>> GetSeries([AsParameters] Query query, ReadSource read, DrawSeries draw, TimeProvider clock, CancellationToken ct)
    {
        if (!Period(query, clock).Try(out var period, out var why))
            return why;
        return await read.FindAny(query.Outlet, query.Monitor, ct) is { } source
            ? await draw.BuildSeries(source, query, period.From, period.Until, ct)
            : Refusal.NotFound;
    }

    private static async Task<Outcome<IReadOnlyList<OutletSeries>>> CompareOutlets(
        string outlets,
        [AsParameters] Query query,
        ReadSource read,
        DrawSeries draw,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        if (!Period(query, clock).Try(out var period, out var why))
            return why;
        var outletIds = outlets.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct().ToList();
        if (outletIds.Count > MaxOutletsCompared)
            return Refusal.OfField("outlets-many", "outlets", $"一张图最多显示{MaxOutletsCompared}个排放口，请减少所选排放口。");
        var drawn = new List<OutletSeries>();
        foreach (var outlet in outletIds)
            if (await read.FindAny(outlet, monitor: null, ct) is { } source)
                drawn.Add(
                    new(
                        outlet,
                        source.EnterpriseId,
                        source.EnterpriseName,
                        source.Outlets[0].Name,
                        await draw.BuildSeries(source, query, period.From, period.Until, ct)
                    )
                );
        return drawn;
    }

    private static async Task<Outcome<Table>> GetTable([AsParameters] Query query, ReadSource read, TimeProvider clock, CancellationToken ct)
    {
        if (!Period(query, clock).Try(out var period, out var why))
            return why;
        if (await read.FindAny(query.Outlet, query.Monitor, ct) is not { } source)
            return Refusal.NotFound;
        var rows = await read.ReadWithImported(source, query.Period, period.From, period.Until, ct);
        rows.Reverse();
        var size = Math.Clamp(query.Size, 1, 200);
        var page = Math.Max(1, query.Page);
        var columns = ListCodes(query, rows, duties: null).Select(code => new Column(code, ReadSource.NameOf(code), UnitOf(code))).ToList();
        var askedCodes = query.Codes is { Length: > 0 } ? columns.ConvertAll(column => column.Code) : null;
        return new Table(source.Title, columns, [.. rows.Skip((page - 1) * size).Take(size).Select(row => Row(row, askedCodes))], rows.Count, page, size);
    }

    private static async Task<Outcome<FileStreamHttpResult>> Export(
        string? format,
        [AsParameters] Query query,
        ReadSource read,
        TimeProvider clock,
        CallerContext caller,
        CancellationToken ct
    )
    {
        if (!Period(query, clock).Try(out var period, out var why))
            return why;
        if (await read.FindAny(query.Outlet, query.Monitor, ct) is not { } source)
            return Refusal.NotFound;
        var rows = await read.ReadWithImported(source, query.Period, period.From, period.Until, ct);
        List<SheetColumn<Reading>> columns = [new("数据时间", row => row.Time, 20)];
        foreach (var code in ListCodes(query, rows, duties: null))
        {
            var (name, unit) = (ReadSource.NameOf(code), UnitOf(code));
            var head = unit.Length > 0 ? $"{name}（{unit}）" : name;
            columns.Add(new(head, row => code == PackPacket.StateCode ? row.Find(code)?.Text : row.Find(code)?.Value));
            if (rows.Exists(row => row.Find(code)?.Converted is not null))
                columns.Add(new($"{name}折算", row => row.Find(code)?.Converted));
            if (rows.Exists(row => row.Find(code)?.Total is not null))
                columns.Add(new($"{name}累计", row => row.Find(code)?.Total));
            columns.Add(new($"{name}标记", row => row.Find(code)?.FlagName ?? "缺数", 10));
        }
        columns.Add(new("到达时间", row => row.Factors[0].ReceivedAt, 20));
        // These three columns allow the table to be imported again.
        var outlet = string.Join('、', source.Outlets.Select(each => each.Code).Distinct());
        columns.AddRange(
            new("企业名称", _ => source.EnterpriseName, 30),
            new("排放口编号", _ => outlet, 12),
            new("数据类型", _ => ReadSource.DescribeKind(query.Period), 10)
        );
        return SheetExport.Answer(
            format,
            new SheetHead(
                $"{source.Title}{ReadSource.DescribeKind(query.Period)}",
                $"{period.From.ToOffset(Storage.Beijing.Offset):yyyy-MM-dd HH:mm} 至 {period.Until.ToOffset(Storage.Beijing.Offset):yyyy-MM-dd HH:mm}",
                caller.Current.PostTitle,
                clock.GetUtcNow()
            ),
            columns,
            rows
        );
    }

    private static Outcome<IReadOnlyList<RevisionView>> ListRevisions(
        string monitor,
        EnumParameter<PeriodKind> kind,
        DateTimeOffset time,
        VisibleStations stations,
        IReadings readings
    )
    {
        if (stations.Find(monitor) is not { } station)
            return Refusal.NotFound;
        return (IReadOnlyList<RevisionView>)
            [
                .. readings
                    .ListRevisions(station.Mn, kind, time)
                    .Select(old => new RevisionView(old.Revision, old.Factors[0].ReceivedAt, [.. old.Factors.Select(ToCellView)])),
            ];
    }

    private static RowView Row(Reading row, List<string>? askedCodes) =>
        new(
            row.Time,
            row.Factors.Max(factor => factor.ReceivedAt).ToOffset(Storage.Beijing.Offset),
            row.Revision,
            row.Factors.Any(factor => factor.Late),
            [.. row.Factors.Where(factor => askedCodes?.Contains(factor.Code) != false).Select(ToCellView)]
        );

    private static CellView ToCellView(FactorReading factor) =>
        new(
            factor.Code,
            factor.Value,
            factor.Min,
            factor.Max,
            factor.Converted,
            factor.Total,
            factor.Flag,
            factor.FlagName,
            SeriesBuilder.IsValid(factor.Flag),
            factor.Suspect,
            factor.Late,
            factor.Imported ? "" : factor.RawPacketId.ToString(CultureInfo.InvariantCulture),
            factor.Imported,
            factor.FlagText,
            factor.Text
        );

    internal static List<string> ListCodes(Query query, List<Reading> rows, OutletDuties? duties)
    {
        if (query.Codes is { Length: > 0 } codes)
            return [.. codes.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct().Take(MaxCodes)];
        var seen = rows.SelectMany(row => row.Factors).Select(factor => factor.Code).Distinct();
        // The factors in the order of the outlet's page, then any others that were reported.
        return [.. (duties?.Factors.Select(factor => factor.Code) ?? []).Concat(seen).Distinct().Take(MaxCodes)];
    }

    internal static string UnitOf(string code) => Pollutants.Find(code)?.Unit is { } unit ? (unit == "degC" ? "℃" : unit) : "";

    private static Outcome<(DateTimeOffset From, DateTimeOffset Until)> Period(Query query, TimeProvider clock)
    {
        if (query.Period == default)
            return Refusal.OfField("period-kind", "kind", "数据类型应为 realtime、minute、hour、day 或 fiveMinute 之一");
        var until = query.To ?? clock.GetUtcNow();
        var from = query.From
            ?? until
                - (
                    query.Period switch
                    {
                        PeriodKind.Day => TimeSpan.FromDays(30),
                        PeriodKind.Hour => TimeSpan.FromDays(7),
                        PeriodKind.Minute or PeriodKind.FiveMinute => TimeSpan.FromDays(1),
                        _ => TimeSpan.FromHours(6),
                    }
                );
        var longest = query.Period switch
        {
            PeriodKind.Realtime or PeriodKind.FacilityState => TimeSpan.FromDays(31),
            PeriodKind.Minute or PeriodKind.FiveMinute => TimeSpan.FromDays(184),
            _ => TimeSpan.FromDays(3660),
        };
        if (from >= until)
            return Refusal.OfField("period-reversed", "from", "开始时间应早于结束时间，请改正");
        if (until - from > longest)
            return Refusal.OfField(
                "period-long",
                "from",
                $"{ReadSource.DescribeKind(query.Period)}一次最多查询 {longest.TotalDays:0} 天，请缩短时段或改看更长周期的数据"
            );
        return (from.ToOffset(Storage.Beijing.Offset), until.ToOffset(Storage.Beijing.Offset));
    }
}
