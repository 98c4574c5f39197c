namespace Qingjian.Simulator.People;

/// <summary>The monitoring stations of the demo city: their laboratories, some samples, and a year's appraisal of four counties. All figures are
/// invented.</summary>
internal sealed class StationStaff(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    /// <param name="Instruments">How many of the kinds L01 and on it has.</param>
    /// <param name="Items">How many of <see cref="StationStaff.Items"/> it is accredited for.</param>
    /// <param name="Skips">Each month of which this is a factor lacks a value.</param>
    /// <param name="Blind">What it finds in a blind sample of 1.52.</param>
    private sealed record Station(string Division, string Name, int Area, int Instruments, int Items, int Skips, decimal Blind, string? Finding = null);

    private static readonly Station[] Stations =
    [
        new("611000", "演示市环境监测站", 2680, 8, 8, 0, 1.5m),
        new("611002", "商州区环境监测站", 1150, 4, 5, 13, 1.55m),
        new("611021", "洛南县环境监测站", 820, 4, 5, 4, 1.47m, "天平室没有温湿度记录"),
        new("611024", "山阳县环境监测站", 1020, 3, 4, 3, 1.66m, "氨氮标准溶液过期后仍在使用"),
        new("611022", "丹凤县环境监测站", 460, 1, 2, 2, 1.31m, "原始记录没有校核人签名"),
    ];

    private static readonly (string Name, string Method, string? Unit, decimal? Limit)[] Items =
    [
        ("氨氮", "纳氏试剂分光光度法 HJ 535-2009", "mg/L", 0.025m),
        ("总磷", "钼酸铵分光光度法 GB 11893-89", "mg/L", 0.01m),
        ("pH值", "电极法 HJ 1147-2020", null, null),
        ("化学需氧量", "重铬酸盐法 HJ 828-2017", "mg/L", 4),
        ("悬浮物", "重量法 GB 11901-89", "mg/L", 4),
        ("总氮", "碱性过硫酸钾消解紫外分光光度法 HJ 636-2012", "mg/L", 0.05m),
        ("六价铬", "二苯碳酰二肼分光光度法 GB 7467-87", "mg/L", 0.004m),
        ("砷", "原子荧光法 HJ 694-2014", "μg/L", 0.3m),
    ];

    private static readonly string[] ByHand = ["w21003", "w21011"],
        OfAir = ["a34004", "a34002", "a05024", "a21004", "a21026", "a21005"];

    /// <summary>False while the sites are not there. Where a station is registered, all is left alone.</summary>
    public async Task<bool> Work(CancellationToken ct)
    {
        var engineer = await signIn("jiankong", ct);
        if ((await engineer.Get("api/laboratories", ct)).GetArrayLength() > 0)
            return true;
        var sites = (await engineer.Get("api/sites/all", ct)).EnumerateArray().ToList();
        if (Stations.Skip(1).Any(station => SiteOf(station, "water") is null || SiteOf(station, "air") is null))
            return false;
        var officer = await signIn("jianguan", ct);
        var head = await signIn("juzhang", ct);
        var units = (await head.Get("api/organisations?size=200", ct)).GetProperty("items").EnumerateArray().ToList();
        var ids = Stations.ToDictionary(
            station => station,
            station => units.First(unit => unit.Text("division") == station.Division && unit.Text("kind") is "station" or "branch").Text("id")
        );
        foreach (var (station, id) in ids)
            await Equip(engineer, station, id, ct);
        var round = await Open(
            officer,
            "api/blind-rounds",
            new
            {
                title = "氨氮盲样考核",
                item = "氨氮",
                unit = "mg/L",
                trueValue = 1.52m,
                due = today,
                sigma = 0.06m,
            },
            ct
        );
        foreach (var (station, laboratoryId) in ids)
        {
            await engineer.Take(round, "answer", new { laboratoryId, value = station.Blind }, ct);
            if (station == Stations[0])
                continue;
            await Plan(engineer, head, station, SiteOf(station, "water")!, SiteOf(station, "air")!, ct);
            await Audit(officer, station, laboratoryId, ct);
        }
        await officer.Take(round, "close", new { }, ct);
        await Open(
            officer,
            "api/blind-rounds",
            new
            {
                title = "总磷盲样考核",
                item = "总磷",
                unit = "mg/L",
                trueValue = 0.32m,
                due = today.AddDays(10),
                tolerance = 10,
            },
            ct
        );
        foreach (var (at, station) in Stations.Skip(1).Take(3).Index())
        {
            var sample = await Analyse(engineer, ids[Stations[0]], SiteOf(station, "water")!, late: at == 1, ct);
            if (at < 2)
                await officer.Take(sample, "review", new { }, ct);
            if (at < 1)
                await head.Take(sample, "sign", new { }, ct);
        }
        await Open(officer, "api/monitoring-appraisals", new { year = today.Year }, ct);
        return true;

        string? SiteOf(Station station, string kind) =>
            sites.Where(site => site.Text("division") == station.Division && site.Text("kind") == kind).Select(site => site.Text("id")).FirstOrDefault();
    }

    private async Task Equip(Person engineer, Station station, string organisationId, CancellationToken ct)
    {
        var page = await Open(
            engineer,
            "api/laboratories",
            new
            {
                organisationId,
                name = station.Name,
                area = station.Area,
                certificate = $"DEMO{station.Division}",
            },
            ct
        );
        foreach (var (name, method, unit, detectionLimit) in Items.Take(station.Items))
            await engineer.Post(
                $"{page}/items",
                new
                {
                    matrix = "water",
                    name,
                    method,
                    unit,
                    detectionLimit,
                    validUntil = today.AddYears(3),
                },
                ct
            );
        for (var kind = 1; kind <= station.Instruments; kind++)
        {
            var (kindCode, until) = ($"L{kind:D2}", today.AddDays(100 + 20 * kind));
            var number = $"JC{station.Division[4..]}-{kindCode}";
            var device = await Open(
                engineer,
                "api/equipment",
                new
                {
                    kindCode,
                    model = $"演示 {kind}00型",
                    organisationId,
                    number,
                    location = "实验室",
                },
                ct
            );
            await engineer.Post(
                $"{device}/calibrate",
                new
                {
                    version = 1,
                    certificate = $"演计{number}",
                    body = "演示市计量测试所",
                    on = until.AddYears(-1),
                    until,
                },
                ct
            );
        }
    }

    private async Task Plan(Person engineer, Person head, Station station, string section, string air, CancellationToken ct)
    {
        var rows = Enumerable
            .Range(1, today.Month - 1)
            .Select(month => new
            {
                at = Morning(new(today.Year, month, 6)),
                values = ByHand.Take(month % station.Skips == 0 ? 1 : 2).ToDictionary(code => code, code => (code == ByHand[0] ? 0.3m : 0.05m) + month / 200m),
            })
            .ToList();
        if (rows.Count > 0)
            await engineer.Post($"api/sites/{section}/values", new { period = "sample", rows }, ct);
        var plan = await Open(engineer, "api/monitoring-plans", new { division = station.Division, year = today.Year }, ct);
        var firstMonth = Math.Max(1, today.Month - 1);
        await engineer.Post(
            $"{plan}/plan-site",
            new
            {
                version = 1,
                siteId = section,
                pace = "monthly",
                factors = ByHand,
            },
            ct
        );
        await engineer.Post(
            $"{plan}/plan-site",
            new
            {
                version = 2,
                siteId = air,
                pace = "hourly",
                factors = OfAir,
                firstMonth,
            },
            ct
        );
        await engineer.Post($"{plan}/submit", new { version = 3 }, ct);
        await head.Post($"{plan}/approve", new { version = 4 }, ct);
    }

    private async Task Audit(Person officer, Station station, string laboratoryId, CancellationToken ct)
    {
        var audit = await Open(
            officer,
            "api/station-audits",
            new
            {
                laboratoryId,
                day = today,
                scope = "抽查原始记录、标准物质和仪器检定，核对实验室面积",
            },
            ct
        );
        if (station.Finding is { } text)
            await officer.Take(audit, "find", new { severity = station.Skips == 3 ? "serious" : "ordinary", text }, ct);
        await officer.Take(audit, "tell", new { due = today.AddDays(20) }, ct);
    }

    private async Task<string> Analyse(Person engineer, string laboratoryId, string siteId, bool late, CancellationToken ct)
    {
        var (takenAt, at) = (Morning(today.AddDays(late ? -2 : -1)), Morning(today.AddDays(-1)).AddHours(6));
        var (wanted, condition) = ("氨氮、总磷", "无色透明，加硫酸，冷藏");
        var sample = await Open(
            engineer,
            "api/lab-samples",
            new
            {
                laboratoryId,
                siteId,
                takenAt,
                takenBy = "何俊杰",
                receivedAt = takenAt.AddHours(3),
                wanted,
                condition,
            },
            ct
        );
        var instruments = (await engineer.Get($"api/laboratories/{laboratoryId}", ct)).GetProperty("instruments").EnumerateArray();
        var instrumentId = instruments.First(each => each.Text("kindCode") == "L01").Text("id");
        string[] fileIds = [await engineer.Upload("paper.jpg", ct)];
        await engineer.Take(
            sample,
            "analyse",
            new
            {
                item = "氨氮",
                instrumentId,
                at,
                value = 0.412m,
                fileIds,
                blank = 0.008m,
                duplicate = 0.426m,
                spikeAdded = 0.5m,
                spikeFound = 0.905m,
            },
            ct
        );
        await engineer.Take(
            sample,
            "analyse",
            new
            {
                item = "总磷",
                instrumentId,
                at,
                value = 0.07m,
                fileIds,
                blank = 0.002m,
            },
            ct
        );
        await engineer.Take(sample, "submit", new { }, ct);
        return sample;
    }

    private static DateTimeOffset Morning(DateOnly day) => new(day, new TimeOnly(9, 0), TimeSpan.FromHours(8));

    private static async Task<string> Open(Person who, string list, object form, CancellationToken ct) =>
        $"{list}/{(await who.Post(list, form, ct)).Text("id")}";
}
