using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Supervision.Latest;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Supervision.Screen;

/// <summary>Counts the rows of 最新数据 for the command screen: waste gas, waste water and the arrival of data.</summary>
internal static class ShowOutlets
{
    /// <param name="All">Outlets of one medium that have a logger.</param>
    /// <param name="Within">Those above no limit.</param>
    internal sealed record Discharge(
        Tally All,
        Tally Within,
        Tally Near,
        Tally Over,
        Tally Missing,
        Tally Marked,
        Tally NoLimit,
        Tally Stopped,
        Tally Unjudged
    );

    /// <param name="Running">The outlets of the division that are not stopped.</param>
    /// <param name="Came">From how many of them each hour came, the oldest first.</param>
    internal sealed record Arrivals(string Division, int Running, IReadOnlyList<int> Came);

    internal sealed record Dot(double Longitude, double Latitude, LatestState State);

    /// <summary>The hours of one factor; of a furnace, its five-minute means of the last 24 hours.</summary>
    internal sealed record Curve(string OutletId, string Factor, string Unit, LatestValue? Now, IReadOnlyList<decimal?> Values);

    /// <param name="Until">End of the newest hour that came; null when none did.</param>
    /// <param name="Silent">The loggers that are offline.</param>
    /// <param name="Curves">Of outlets that are above a limit or had an alarm lately.</param>
    internal sealed record Answer(
        DateTimeOffset? Until,
        Discharge Air,
        Discharge Water,
        Tally Missing,
        Tally Silent,
        IReadOnlyList<Arrivals> Arrivals,
        IReadOnlyList<Dot> Dots,
        DateTimeOffset CurveFrom,
        IReadOnlyList<Curve> Curves,
        LoggerStates Loggers
    );

    /// <summary>Together with the silent ones, these are all loggers.</summary>
    internal sealed record LoggerStates(Tally Online, Tally Late, Tally Never);

    public static void Map(RouteGroupBuilder screen) => screen.MapGet("/outlets", Handle).Requires(Permission.ReadDuty).WithSummary("驾驶舱：排放口");

    private static async Task<Ok<Answer>> Handle(
        MonitoringDb db,
        GatherLatest gather,
        ScreenCurves curves,
        VisibleStations stations,
        LinkBoard links,
        CancellationToken ct
    )
    {
        var now = db.Now;
        var span = LatestSpan.Of(days: false, BeijingTime.ClockOf(now));
        var rows = await gather.ListRows(PeriodKind.Hour, division: null, ct);
        var loggers = stations.All.ToLookup(station => links.Find(station.Mn)?.StateAt(station, now) ?? LinkState.Never);
        return TypedResults.Ok(
            new Answer(
                rows.Max(row => row.At)?.AddHours(1),
                CountDischarge(rows.FindAll(row => row.Medium == Medium.Air), "air", "废气"),
                CountDischarge(rows.FindAll(row => row.Medium == Medium.Water), "water", "废水"),
                Count(rows.Where(row => row.State == LatestState.Missing), "缺失", "应到的小时值尚未收到的排放口，停产的不计", "state=missing"),
                CountLoggers(LinkState.Silent, "数采仪离线", "超过离线时限未上报的"),
                [
                    .. rows.Where(row => row.State != LatestState.Stopped)
                        .GroupBy(row => row.Division)
                        .Select(running => CountArrivals(running, span.IndexOf(span.Due))),
                ],
                [
                    .. from row in rows
                    where row is { Longitude: not null, Latitude: not null }
                    select new Dot(row.Longitude!.Value.RoundTo(4), row.Latitude!.Value.RoundTo(4), row.State),
                ],
                BeijingTime.InstantOf(span.First),
                await curves.BuildCurves(rows, ct),
                new(
                    CountLoggers(LinkState.Online, "在线", "按时上报的"),
                    CountLoggers(LinkState.Late, "迟报", "超过上报间隔、尚未到离线时限的"),
                    CountLoggers(LinkState.Never, "未联网", "登记后从未上报的")
                )
            )
        );

        Tally CountLoggers(LinkState state, string title, string which) =>
            new(
                title,
                "台",
                $"{which}数采仪",
                $"/links?state={new EnumParameter<LinkState>(state)}",
                loggers[state].CountBy(station => station.Division).ToDictionary()
            );
    }

    // An outlet that has sent a later hour does not count as missing in the last hour that is due, as on the overview.
    private static Arrivals CountArrivals(IGrouping<string, LatestRow> running, int due) =>
        new(
            running.Key,
            running.Count(),
            [.. Enumerable.Range(0, due + 1).Select(hour => running.Count(row => hour == due ? row.State != LatestState.Missing : row.Came[hour]))]
        );

    private static Discharge CountDischarge(List<LatestRow> rows, string medium, string word)
    {
        return new(
            Count(rows, $"{word}排放口", $"有数采仪的{word}排放口", $"medium={medium}"),
            Count(rows.Where(row => row.IsWithin), "未高于限值", $"最近一小时的数值有效、没有超过限值的{word}排放口", $"medium={medium}&state=within"),
            CountInState(LatestState.Near, "最近一小时的数值达到限值八成的"),
            CountInState(LatestState.Over, "最近一小时的数值超过限值的"),
            CountInState(LatestState.Missing, "应到的小时值尚未收到的"),
            CountInState(LatestState.Marked, "最近一小时有数值带标记或无效、不计入的"),
            CountInState(LatestState.NoLimit, "小时值没有可比较的限值的"),
            CountInState(LatestState.Stopped, "停产或没有排放的"),
            CountInState(LatestState.Unjudged, "有数据因缺少因子、标准或限值而未判定的")
        );

        Tally CountInState(LatestState state, string description) =>
            Count(
                rows.Where(row => row.State == state),
                state.InChinese(),
                $"{description}{word}排放口",
                $"medium={medium}&state={new EnumParameter<LatestState>(state)}"
            );
    }

    private static Tally Count(IEnumerable<LatestRow> rows, string title, string definition, string query) =>
        new(title, "个", definition, $"/readings/latest?{query}", rows.CountBy(row => row.Division).ToDictionary());
}
