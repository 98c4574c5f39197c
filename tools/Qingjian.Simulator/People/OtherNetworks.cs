using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Qingjian.Hj212;
using Qingjian.Simulator.Sites;

namespace Qingjian.Simulator.People;

/// <summary>Invented sites of noise, groundwater, soil, ecology and gases, and those of other departments. One station of noise speaks HJ 212, and the
/// release of the last month waits with its differences.</summary>
internal sealed class OtherNetworks(Func<string, CancellationToken, Task<Person>> signIn, DnsEndPoint gateway, TimeProvider clock)
{
    private const int HistoryDays = 62,
        OwnDays = 31,
        PacketHours = 48;
    private const string Mn = "220000A8900016F061100231",
        Password = "qj2301";
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);

    /// <param name="At">Its values of a Beijing hour since 1970.</param>
    private sealed record Point(DemoSite Site, string Method, Func<long, Dictionary<string, double>?> At)
    {
        public string Department { get; init; } = "生态环境";
        public string? Zone { get; init; }

        /// <summary>Days between samples taken by hand; 0 for a station.</summary>
        public int EveryDays { get; init; }
    }

    private static readonly Point[] All =
    [
        Noise(new("N01", "商州文教区", "noise", "city", "611002", 109.938, 33.985, 49), "residential"),
        Noise(new("N02", "洛南商业街", "noise", "county", "611021", 110.43, 34.226, 55), "commercial"),
        Noise(new("N03", "丹凤工业集中区", "noise", "county", "611022", 110.53, 33.74, 58), "industrial"),
        Noise(new("N04", "山阳国道旁", "noise", "province", "611024", 109.905, 33.475, 62), "roadside"),
        Well(new("G01", "商州水源地监测井", "groundwater", "nation", "611002", 109.96, 33.95, 0.6)),
        Well(new("G02", "洛南尾矿库下游井", "groundwater", "province", "611021", 110.36, 34.26, 1.7)),
        Well(new("G03", "商南县城监测井", "groundwater", "city", "611023", 110.83, 33.52, 1)),
        Well(new("G04", "镇安山泉", "groundwater", "county", "611025", 109.21, 33.5, 0.35)),
        Plot(new("S01", "商州河滩水田", "soil", "nation", "611002", 110.05, 33.93, 0.8), "paddy"),
        Plot(new("S02", "洛南矿区周边耕地", "soil", "nation", "611021", 110.33, 34.28, 4), "field"),
        Plot(new("S03", "丹凤葡萄园", "soil", "province", "611022", 110.58, 33.71, 0.7), "orchard"),
        Plot(new("S04", "原冶炼厂地块", "soil", "city", "611024", 109.95, 33.5, 16), "sensitiveLand"),
        Plot(new("S05", "柞水产业园地块", "soil", "county", "611026", 109.36, 33.75, 1.2), "otherLand"),
        Region(new("E01", "柞水山地样区", "ecology", "nation", "611026", 109.3, 33.83, 80)),
        Region(new("E02", "商南河谷样区", "ecology", "province", "611023", 110.75, 33.45, 72)),
        Region(new("E03", "商州城郊样区", "ecology", "city", "611002", 109.99, 33.99, 61)),
        new(new("C01", "山地温室气体站", "greenhouse", "city", "611025", 109.3, 33.56, 1), "光腔衰荡光谱法", hour =>
            new()
            {
                ["a05001"] = Math.Round(418 + 26 * DemoSite.Drift(hour, 70, "weather"), 1),
                ["a05002"] = Math.Round(1960 + 150 * DemoSite.Drift(hour, 55, "methane")),
            }
        ),
        new(new("V01", "中心城区非甲烷总烃站", "hydrocarbons", "city", "611002", 109.985, 34.0, 1), "气相色谱法（氢火焰离子化检测器）", hour =>
            new() { ["a24088"] = Math.Round(90 + 220 * DemoSite.Drift(hour, 70, "weather") * DemoSite.Drift(hour, 9, "solvent")) }
        ),
        Beside(
            "W02",
            new("SL01", "月日滩水文站", "water", "province", "611022", 110.7052, 33.7, 1),
            "水利",
            "手工采样：纳氏试剂法、钼酸铵法",
            "w21003",
            1.45
        ) with
        {
            EveryDays = 10,
        },
        Beside("W03", new("SL02", "丹水省界水文站", "water", "nation", "611023", 111.053, 33.448, 1), "水利", "水质自动站：电极法、分光光度法", "w21011", 1.06),
        Beside("A02", new("QX01", "洛南气象观测场", "air", "nation", "611021", 110.447, 34.238, 1), "气象", "光散射法（颗粒物）", "a34004", 1.38),
    ];

    private long? sent;

    /// <summary>Sends the hours that have ended since the last time.</summary>
    public async Task<bool> Measure(CancellationToken ct)
    {
        var now = (clock.GetUtcNow() + Beijing).ToUnixTimeSeconds() / 3600;
        if (sent == now)
            return true;
        var engineer = await signIn("jiankong", ct);
        var known = (await engineer.Get("api/sites/all", ct)).EnumerateArray().ToDictionary(site => site.Text("code"), site => site.Text("id"));
        var haze = await Haze.Find(engineer, DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(Beijing).DateTime), ct);
        foreach (var point in All)
        {
            var id = known.GetValueOrDefault(point.Site.Code) ?? await Register(engineer, point, ct);
            var days =
                point.Department != "生态环境" ? HistoryDays
                : point.EveryDays > 0 ? 4 * point.EveryDays
                : OwnDays;
            var (first, speaks) = (sent ?? now - days * 24, point == All[0]);
            var spoken = speaks ? Math.Max(first, now - PacketHours) : now;
            // Samples are taken at eight in the morning.
            var rows = Hours(first, spoken)
                .Where(hour => point.EveryDays == 0 || hour % (24 * point.EveryDays) == 8)
                .Select(hour => new { at = DateTimeOffset.FromUnixTimeSeconds(hour * 3600) - Beijing, values = haze.Over(point.Site, hour, point.At(hour)) })
                .Where(row => row.values is not null)
                .ToList();
            if (rows.Count > 0)
                await engineer.Post($"api/sites/{id}/values", new { rows, period = point.EveryDays > 0 ? "sample" : "hour" }, ct);
            if (speaks)
                await Speak(engineer, id, point, Hours(spoken, now), ct);
        }
        await BeginRelease(engineer, ct);
        sent = now;
        return true;
    }

    private static async Task<string> Register(Person engineer, Point point, CancellationToken ct)
    {
        var body = JsonSerializer.SerializeToNode(point.Site, JsonSerializerOptions.Web)!;
        (body["department"], body["method"], body["zone"]) = (point.Department, point.Method, point.Zone);
        if (point.Department != "生态环境")
            body["keeper"] = $"演示市{point.Department}局";
        return (await engineer.Post("api/sites", body, ct)).Text("id");
    }

    private async Task Speak(Person engineer, string id, Point point, IEnumerable<long> hours, CancellationToken ct)
    {
        var file = await engineer.Get($"api/sites/{id}", ct);
        if (file.GetProperty("site").GetProperty("mn").ValueKind == JsonValueKind.Null)
            await engineer.Put(
                $"api/sites/{id}/logger",
                new
                {
                    version = file.GetProperty("version").GetInt64(),
                    mn = Mn,
                    password = Password,
                },
                ct
            );
        try
        {
            using var line = new TcpClient();
            await line.ConnectAsync(gateway.Host, gateway.Port, ct);
            using var answers = new StreamReader(line.GetStream());
            var qn = clock.GetUtcNow().ToOffset(Beijing);
            foreach (var hour in hours)
            {
                // It is calibrated every other morning.
                var flag = hour % 48 == 10 ? 'C' : 'N';
                var levels = string.Join(
                    ';',
                    point.At(hour)!.Select(level => FormattableString.Invariant($"{level.Key}-Data={level.Value},{level.Key}-Flag={flag}"))
                );
                var start = DateTime.UnixEpoch.AddHours(hour);
                qn = qn.AddMilliseconds(1);
                var segment = string.Create(
                    CultureInfo.InvariantCulture,
                    $"QN={qn:yyyyMMddHHmmssfff};ST=23;CN=2061;PW={Password};MN={Mn};Flag=5;CP=&&DataTime={start:yyyyMMddHHmmss};{levels}&&"
                );
                await line.GetStream()
                    .WriteAsync(Encoding.ASCII.GetBytes($"##{segment.Length:0000}{segment}{Crc.Compute(Encoding.ASCII.GetBytes(segment)):X4}\r\n"), ct);
                await answers.ReadLineAsync(ct).AsTask().WaitAsync(TimeSpan.FromSeconds(20), ct);
            }
        }
        catch (Exception fault) when (fault is SocketException or IOException or TimeoutException)
        {
            Console.Error.WriteLine($"{point.Site.Name}: {fault.Message}");
        }
    }

    // One difference is explained; the others wait for whoever looks at the demo.
    private async Task BeginRelease(Person engineer, CancellationToken ct)
    {
        if ((await engineer.Get("api/data-releases", ct)).GetProperty("total").GetInt32() > 0)
            return;
        var month = DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(Beijing).DateTime).AddMonths(-1);
        var path = $"api/data-releases/{(await engineer.Post("api/data-releases", new { month }, ct)).Text("id")}";
        var differing = (await engineer.Get($"{path}/lines", ct)).EnumerateArray().Where(line => line.GetProperty("differs").GetBoolean());
        foreach (var place in differing.Select(line => line.GetProperty("place")).Where(place => place.Text("factor") == "PM2.5"))
        {
            var (key, holds) = (place.Text("key"), place.GetProperty("figures")[0].Text("siteId"));
            await engineer.Take(
                path,
                "explain",
                new
                {
                    key,
                    holds,
                    reason = "气象部门用光散射法，未除湿，高湿时偏高；经两部门会商，以β射线法为准。",
                },
                ct
            );
        }
    }

    private static Point Noise(DemoSite site, string zone) => new(site, "1级声级计连续自动监测（GB 3096 附录B）", hour =>
        {
            var level = site.Load - (hour % 24 is < 6 or >= 22 ? 9 : 0) + 5 * DemoSite.Drift(hour, 40, site.Code) + 4 * DemoSite.Drift(hour, 2, site.Name) - 2;
            return new() { ["Leq"] = Math.Round(level, 1), ["LMx"] = Math.Round(level + 7 + 6 * DemoSite.Drift(hour, 1, site.Code), 1) };
        }) { Zone = zone };

    private static Point Well(DemoSite site) => Sampled(site, "手工采样（HJ 164）", 91, own => new()
            {
                ["w01001"] = Math.Round(7 + own(0.4) / site.Load, 2),
                ["w01007"] = Math.Round(own(280)),
                ["w01006"] = Math.Round(own(470)),
                ["w21038"] = Math.Round(own(120 * site.Load)),
                ["w21022"] = Math.Round(own(40)),
                ["w20124"] = Math.Round(own(0.06 * site.Load), 3),
                ["w21003"] = Math.Round(own(0.08), 3),
                ["w21007"] = Math.Round(own(6), 2),
                ["w21017"] = Math.Round(own(0.4), 2),
            });

    private static Point Plot(DemoSite site, string zone) => Sampled(site, "手工采样（HJ/T 166），表层0～20厘米", 365, own => new()
            {
                ["s01001"] = 6.9,
                ["s20143"] = Math.Round(own(0.2), 2),
                ["s20142"] = Math.Round(own(0.06), 3),
                ["s20141"] = Math.Round(own(5), 1),
                ["s20144"] = Math.Round(own(60), 1),
                ["s20138"] = Math.Round(own(18)),
                ["s20121"] = Math.Round(own(30) / site.Load),
            }) with { Zone = zone };

    private static Point Region(DemoSite site) => new(site, "遥感解译和样地调查", hour =>
        {
            double Part(string name, double more) => Math.Round(site.Load + more + 3 * DemoSite.Drift(hour, 7, site.Code + name), 2);
            return new()
            {
                ["q00002"] = Part("pattern", 0),
                ["q00003"] = Part("function", 2),
                ["q00004"] = Part("diversity", -9),
                ["q00005"] = 100 - Part("stress", 5),
            };
        }) { EveryDays = 365 };

    private static Point Sampled(DemoSite site, string method, int everyDays, Func<Func<double, double>, Dictionary<string, double>> values) =>
        new(site, method, hour =>
            values(usual => usual * site.Load * (0.9 + 0.2 * DemoSite.Drift(hour, 7, site.Code + usual.ToString(CultureInfo.InvariantCulture))))
        )
        {
            EveryDays = everyDays,
        };

    // Another department at one of the bureau's sites: it finds the same, but for one factor.
    private static Point Beside(string code, DemoSite site, string department, string method, string factor, double times)
    {
        var own = Array.Find(DemoSite.All, each => each.Code == code)!;
        string[] measured = [factor, "a01001", "a01002", "w01001", "w01009", "w01010"];
        return new(site, method, hour =>
            own.At(hour)
                ?.Where(pair => measured.Contains(pair.Key))
                .ToDictionary(pair => pair.Key, pair => Math.Round(pair.Value * (pair.Key == factor ? times : 0.99), 3))
        )
        {
            Department = department,
        };
    }

    private static IEnumerable<long> Hours(long first, long end) => Enumerable.Range(0, (int)(end - first)).Select(later => first + later);
}
