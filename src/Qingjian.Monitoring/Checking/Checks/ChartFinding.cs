using Qingjian.Judgement;
using Qingjian.Judgement.Electricity;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Devices.Meters;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>The data that accompany the hours of a finding, as received: power of the meters (P08, P09, P23), what loggers reported of door and temperature
/// (P18), and how many values arrived around a silence (P24 and findings about connections); and what the models of the library saw.</summary>
internal sealed class ChartFinding(
    MonitoringDb db,
    GatherPower gather,
    MeterPower power,
    IReadings readings,
    IStations stations,
    ISources sources,
    Rulebook book,
    IServiceScopeFactory scopes
)
{
    private const string DoorState = "i32001",
        DoorLog = "i31001";
    private static readonly TimeSpan MinMargin = TimeSpan.FromDays(1),
        MaxMargin = TimeSpan.FromDays(4),
        MaxSpan = TimeSpan.FromDays(16),
        MaxDetailedSpan = TimeSpan.FromDays(3);

    internal sealed record Point(DateTimeOffset At, decimal? Value)
    {
        /// <summary>The band around a forecast.</summary>
        public decimal? Low { get; init; }
        public decimal? High { get; init; }
    }

    internal sealed record Line(string Key, string Name, IReadOnlyList<Point> Points)
    {
        /// <summary>True when the line is calculated by a model rather than measured.</summary>
        public bool Reckoned { get; init; }
    }

    /// <param name="Label">Chinese.</param>
    internal sealed record Band(DateTimeOffset From, DateTimeOffset To, string Label);

    /// <param name="Note">How the points were made, Chinese.</param>
    internal sealed record Chart(string Key, string Title, string Unit, IReadOnlyList<Line> Lines, IReadOnlyList<Band> Bands, string Note);

    public static void Map(RouteGroupBuilder findings) =>
        findings
            .MapGet("/{id}/charts", async Task<Outcome<IReadOnlyList<Chart>>> (string id, MonitoringDb db, ChartFinding draw, CancellationToken ct) =>
                await db.Findings.AsNoTracking().FirstOrDefaultAsync(finding => finding.Id == id, ct) is { } finding
                    ? await draw.BuildCharts(finding, ct)
                    : Refusal.NotFound
            )
            .Requires(Permission.ReadClues)
            .WithSummary("异常发现的图表");

    /// <summary>Charts with data; none where the check is about the hours alone.</summary>
    public async Task<List<Chart>> BuildCharts(CheckFinding finding, CancellationToken ct)
    {
        var margin = finding.ToAt - finding.FromAt;
        margin =
            margin < MinMargin ? MinMargin
            : margin > MaxMargin ? MaxMargin
            : margin;
        var until = finding.ToAt + margin < db.Now ? finding.ToAt + margin : db.Now;
        var from = finding.FromAt - margin > until - MaxSpan ? finding.FromAt - margin : until - MaxSpan;
        var charts = finding.Code switch
        {
            "P08" or "P09" or "P23" => await BuildPowerCharts(finding, from, until, ct),
            "P18" => BuildStationCharts(finding.OutletId, from, until),
            "P24" => await BuildArrivalCharts(finding.OutletId, from, until, ct),
            ['L', ..] => await BuildArrivalCharts(finding.OutletId, from, until, ct),
            var code when Pictures.HasPicture(code) => await BuildModelCharts(finding, ct),
            _ => [],
        };
        return charts.FindAll(chart => chart.Lines.Any(line => line.Points.Count > 0));
    }

    private async Task<List<Chart>> BuildModelCharts(CheckFinding finding, CancellationToken ct)
    {
        await using var system = scopes.AsSystem();
        if (await system.ServiceProvider.GetRequiredService<RecomputeFinding>().BuildPicture(finding, sources, ct) is not { } picture)
            return [];
        var duties = await sources.DutiesOf(finding.OutletId, BeijingTime.DayOf(finding.FromAt), ct);
        static DateTimeOffset At(DateTime clock) => BeijingTime.InstantOf(clock).ToOffset(BeijingTime.Offset);
        var lines = picture.Lines.Select(line => new Line(
            line.Name,
            line.Name,
            [.. line.Points.Select(point => new Point(At(point.At), point.Value) { Low = point.Low, High = point.High })]
        )
        {
            Reckoned = line.Reckoned,
        });
        return
        [
            new(
                "model",
                $"{finding.FactorName}：{picture.Title}",
                duties?.Factors.FirstOrDefault(factor => factor.Code == finding.Factor)?.Unit ?? "",
                [.. lines],
                picture.Visit is var (came, left, who) ? [new(At(came), At(left), who)] : [],
                picture.Note + (picture.Peers is [] ? "" : $"。参照的因子：{string.Join('、', picture.Peers.Select(GatherSeries.NameOf))}")
            ),
        ];
    }

    private async Task<List<Chart>> BuildPowerCharts(CheckFinding finding, DateTimeOffset from, DateTimeOffset until, CancellationToken ct)
    {
        if (await sources.FindOutlet(finding.OutletId, ct) is not { } outlet || book.ElectricityOn(BeijingTime.DayOf(until)) is not { } rule)
            return [];
        var (groups, treatment) = await gather.LoadMeters(outlet, ct);
        // The flow and night checks compare with the power of treatment; P09 also compares with that of production.
        var production = finding.Code == "P09" ? groups.SelectMany(group => group.Production).DistinctBy(meter => meter.Id).ToList() : [];
        var powerReadings = power.ReadPower([.. production, .. treatment], from, until, rule);
        return [BuildChart(production, "production", "生产设施用电"), BuildChart(treatment, "treatment", "治理设施、风机和水泵用电")];

        Chart BuildChart(List<MeterPoint> meters, string key, string title) =>
            until - from <= MaxDetailedSpan
                ? new(
                    key,
                    title,
                    "千瓦",
                    meters.ConvertAll(meter => new Line(
                        meter.Id,
                        meter.Name,
                        [
                            .. powerReadings[meter.Id]
                                .Where(each => each.At >= from)
                                .Select(each => new Point(each.At.ToOffset(BeijingTime.Offset), decimal.Round(each.Kw, 2))),
                        ]
                    )),
                    [],
                    "数采仪上传的有功功率"
                )
                : new(
                    key,
                    title,
                    "千瓦时",
                    meters.ConvertAll(meter => new Line(meter.Id, meter.Name, SumByHour(powerReadings[meter.Id], rule))),
                    [],
                    "由上传的有功功率按小时累计"
                );
    }

    private static List<Point> SumByHour(IReadOnlyList<PowerReading> powerReadings, ElectricityRule rule) =>
        [
            .. CombinedPower
                .SumHourlyEnergy([powerReadings], BeijingTime.ClockOf, rule)
                .OrderBy(each => each.Key)
                .Select(each => new Point(BeijingTime.InstantOf(each.Key).ToOffset(BeijingTime.Offset), decimal.Round(each.Value, 2))),
        ];

    private List<Chart> BuildStationCharts(string outletId, DateTimeOffset from, DateTimeOffset until)
    {
        var (doors, others) = (new List<Point>(), new SortedDictionary<string, List<Point>>(StringComparer.Ordinal));
        foreach (var reading in ListReadings(outletId, PeriodKind.OnSite, from, until))
        foreach (var item in reading.Factors)
        {
            var code = item.Code[(item.Code.IndexOf('.', StringComparison.Ordinal) + 1)..];
            if (!item.Others.TryGetValue("Info", out var text))
                continue;
            if (code == DoorLog)
                doors.Add(new(reading.Time, 1m));
            else if (decimal.TryParse(text, NumberStyles.Number, CultureInfo.InvariantCulture, out var value))
            {
                if (code == DoorState)
                    doors.Add(new(reading.Time, value));
                // Temperature, humidity, voltage and pressure of the station.
                else if (code.StartsWith("i33", StringComparison.Ordinal))
                    (others.TryGetValue(code, out var points) ? points : others[code] = []).Add(new(reading.Time, value));
            }
        }
        return
        [
            new(
                "door",
                "站房门禁",
                "1为开",
                [new(DoorState, "门禁状态", ToStepLine(doors))],
                [],
                "数采仪上传的门禁状态和门禁日志；两次上传之间按前一次的状态绘制"
            ),
            new(
                "station",
                "站房与管路状态",
                "上传单位",
                [.. others.Select(each => new Line(each.Key, GatherSeries.NameOf(each.Key), each.Value))],
                [],
                "数采仪上传的现场机信息"
            ),
        ];
    }

    // Draws steps: each state lasts until the next is reported.
    private static List<Point> ToStepLine(List<Point> reportedStates)
    {
        var steps = new List<Point>();
        foreach (var point in reportedStates.OrderBy(point => point.At))
        {
            if (steps.Count > 0 && steps[^1].Value != point.Value)
                steps.Add(new(point.At.AddSeconds(-1), steps[^1].Value));
            steps.Add(point);
        }
        return steps;
    }

    private async Task<List<Chart>> BuildArrivalCharts(string outletId, DateTimeOffset from, DateTimeOffset until, CancellationToken ct)
    {
        var bucket = until - from <= MaxDetailedSpan ? TimeSpan.FromMinutes(10) : TimeSpan.FromHours(1);
        var silences = await db
            .Silences.AsNoTracking()
            .Where(silence => silence.OutletId == outletId && silence.Since < until && (silence.EndedAt == null || silence.EndedAt > from))
            .OrderBy(silence => silence.Since)
            .ToListAsync(ct);
        var start = new DateTimeOffset(from.UtcTicks / bucket.Ticks * bucket.Ticks, TimeSpan.Zero);
        // Counts real-time values, which cannot be resent later to hide a silence.
        var countByBucket = ListReadings(outletId, PeriodKind.Realtime, start, until)
            .CountBy(reading => (reading.Time.UtcTicks - start.UtcTicks) / bucket.Ticks)
            .ToDictionary();
        var points = new List<Point>();
        for (var at = 0L; countByBucket.Count > 0 && start + bucket * at < until; at++)
            points.Add(new((start + bucket * at).ToOffset(BeijingTime.Offset), countByBucket.GetValueOrDefault(at)));
        return
        [
            new(
                "presence",
                "收到的实时数据",
                bucket.TotalMinutes >= 60 ? "条/小时" : "条/10分钟",
                [new("count", "实时数据条数", points)],
                [
                    .. silences.Select(silence => new Band(
                        (silence.Since > from ? silence.Since : from).ToOffset(BeijingTime.Offset),
                        (silence.EndedAt ?? until).ToOffset(BeijingTime.Offset),
                        "断线"
                    )),
                ],
                "按数据时间统计收到的实时数据；断线时段来自链路记录"
            ),
        ];
    }

    private IEnumerable<Reading> ListReadings(string outletId, PeriodKind kind, DateTimeOffset from, DateTimeOffset until) =>
        from station in stations
            .All.Where(station => station.Bindings.Any(binding => binding.OutletId == outletId))
            .OrderBy(station => station.Mn, StringComparer.Ordinal)
        from reading in readings.Of(station.Mn, kind, @from, until)
        where station.Bindings.Any(binding => binding.OutletId == outletId && binding.IsValidOn(BeijingTime.DayOf(reading.Time)))
        select reading;
}
