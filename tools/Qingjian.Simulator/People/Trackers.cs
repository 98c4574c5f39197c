using Qingjian.Simulator.Sites;

namespace Qingjian.Simulator.People;

/// <summary>Those who look for sources from afar: they trace the last rises of the demo city, drive round its industrial park, and enter what others saw.
/// </summary>
internal sealed class Trackers(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private const string Mission = "商州工业园夜间走航";
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);

    /// <summary>Corners of the way, in metres east and north of the incinerator.</summary>
    private static readonly (double East, double North)[] Way =
    [
        (-1500, -1300),
        (-1400, 700),
        (-300, 1100),
        (1100, 900),
        (900, -50),
        (100, -750),
        (500, -1500),
        (1700, -400),
        (2100, -1300),
    ];

    public async Task<bool> Track(CancellationToken ct)
    {
        var officer = await signIn("jianguan", ct);
        await Trace(officer, ct);
        if ((await officer.Get($"api/surveys?q={Mission}", ct)).GetProperty("total").GetInt32() > 0)
            return true;
        await Drive(officer, ct);
        await Enter(officer, "山阳新塬印染", "waterUse", "water", "上月取水4.1万吨，排放口累计流量1.3万吨，差额远大于工艺耗水，去向不明。", ct);
        await Enter(officer, "山阳三桥矿业", "satellite", "solid", "两期影像对比，尾矿库下游新增约0.6公顷堆存区，未见苫盖。", ct);
        await Enter(officer, "洛南泽惠钢铁", "drone", "air", "航拍见烧结车间屋顶有烟尘逸出，持续约十分钟。", ct);
        return true;
    }

    private async Task Trace(Person officer, CancellationToken ct)
    {
        var since1970 = today.DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber;
        var day = today.AddDays(-1 - (since1970 - 1) % Plumes.EveryDays);
        var sites = (await officer.Get("api/sites/all", ct)).EnumerateArray().ToDictionary(site => site.Text("code"), site => site.Text("id"));
        var traced = (await officer.Get($"api/tracings?size=200&from={day:yyyy-MM-dd}&to={day:yyyy-MM-dd}", ct)).GetProperty("items");
        foreach (var (site, factor, first, until) in Plumes.Rises)
        {
            var asked = new
            {
                siteId = sites[site],
                factor,
                from = At(day, first),
                until = At(day, until),
            };
            if (!traced.EnumerateArray().Any(row => row.Text("siteId") == asked.siteId && row.GetProperty("fromAt").GetDateTimeOffset() == asked.from))
                await officer.Post("api/tracings", asked, ct);
        }
    }

    private async Task Drive(Person officer, CancellationToken ct)
    {
        const int steps = 60;
        var start = At(today.AddDays(-1), 21);
        var rows = Enumerable
            .Range(0, (Way.Length - 1) * steps)
            .Select(point =>
            {
                var (one, next, part) = (Way[point / steps], Way[point / steps + 1], point % steps / (double)steps);
                var (east, north) = (one.East + part * (next.East - one.East), one.North + part * (next.North - one.North));
                // The wind blows to the south-east; the plume widens and thins on its way.
                var (along, across) = ((east - north) / Math.Sqrt(2), (east + north) / Math.Sqrt(2));
                var plume = along < 100 ? 0 : 600 / along * Math.Exp(-Math.Pow(across / (0.2 * along), 2));
                var noise = Math.Sin(point * 1.7) + Math.Sin(point * 0.11);
                return new
                {
                    at = start.AddSeconds(point * 3),
                    longitude = 109.99407 + east / 92_160,
                    latitude = 34.02497 + north / 111_195,
                    values = new[] { Math.Round(38 + 4 * noise + 420 * plume, 1), Math.Round(24 + 2 * noise + 45 * plume, 1) },
                    windFrom = 315 + 6 * noise,
                    windSpeed = 1.8,
                };
            });
        var mission = new
        {
            name = Mission,
            craft = "vehicle",
            datum = "cgcs2000",
            device = "演示 ZH-1 走航质谱",
            factors = new[] { new { name = "TVOC", unit = "μg/m³" }, new { name = "二氧化氮", unit = "μg/m³" } },
            rows,
        };
        var path = $"api/surveys/{(await officer.Post("api/surveys", mission, ct)).Text("id")}";
        var spot = (await officer.Get($"{path}/track", ct)).GetProperty("spots")[0].GetProperty("found");
        await officer.Post($"{path}/findings", new { spot = 1, enterpriseId = spot.GetProperty("sources")[0].Text("enterpriseId") }, ct);
    }

    private async Task Enter(Person officer, string firm, string kind, string element, string text, CancellationToken ct) =>
        await officer.Post(
            "api/offsite-findings",
            new
            {
                enterpriseId = (await officer.Get($"api/sources?q={firm}", ct)).GetProperty("items")[0].Text("id"),
                kind,
                element,
                foundAt = At(today.AddDays(-1), 10),
                text,
            },
            ct
        );

    private static DateTimeOffset At(DateOnly day, int hour) => new(day.ToDateTime(new(hour, 0)), Beijing);
}
