using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Ranking;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Rivers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Quality;

/// <summary>One small city in the spring of 2026, from its hours to the bulletin. Expected figures are worked out by hand.</summary>
[Drives(
    typeof(SetTarget),
    typeof(DraftBulletin),
    typeof(EditBulletin),
    typeof(RecountBulletin),
    typeof(SubmitBulletin),
    typeof(IssueBulletin),
    typeof(WithdrawBulletin)
)]
public abstract class AmbientQualityTests(HostFixture host)
{
    private const string Shangzhou = "611002",
        Luonan = "611021",
        Bulletins = "/api/quality-bulletins";
    private static readonly DateOnly March = new(2026, 3, 1);

    [Fact]
    public async Task Hours_become_days_months_ranks_and_a_bulletin_that_stays_as_it_was_signed()
    {
        host.Clock.SetBeijing(2026, 4, 1, 1);
        using var engineer = await host.Engineer();
        var station = await Air(engineer);
        var section = await Water(engineer);
        await Targets(section);
        await Emissions(engineer);
        await Bulletin(engineer, station);
    }

    private async Task<string> Air(HttpClient engineer)
    {
        var (one, two) = (await Site(engineer, "A1", "air", Shangzhou), await Site(engineer, "A2", "air", Shangzhou));
        var (clean, foreign) = (await Site(engineer, "A3", "air", Luonan), await Site(engineer, "A4", "air", Luonan, "气象"));
        await Hours(engineer, one, March.AddDays(-1), 32, day => day.Month == 2 ? 70 : 2 * day.Day + 8);
        await Hours(engineer, one, March.AddYears(-1), 31, _ => 20);
        await Hours(engineer, two, March, 31, _ => 20);
        await Hours(engineer, clean, March, 31, _ => 15);
        await Hours(engineer, foreign, March.AddDays(30), 1, _ => 400);
        await ConfirmSuspects(engineer);

        var year = await engineer.Read($"/api/air/year?siteId={one}");
        // The same 70 μg/m³ on both sides of the revision.
        var days = year.GetProperty("days").EnumerateArray().Select(day => day.GetProperty("air")).ToList();
        (Number(days[0], "index"), days[0].Text("standard"), Number(days[^1], "index"), days[^1].Text("standard")).ShouldBe(
            (94m, "HJ 633-2012", 110m, "HJ 633-2026")
        );
        year.Each("versions", "from").ShouldBe(["2026-02-28", "2026-03-01"]);
        var month = year.GetProperty("months")[2];
        // Ozone 101 … 131 at the place 28; CO 0.1 … 3.1 between 2.9 and 3.0. 3 × 1.33 + 0.5 + 2 × 0.8 + 2 × 0.5 + 0.1 + 0.75.
        month.GetProperty("parts").EnumerateArray().Select(part => Number(part, "value")).ShouldBe([40m, 30m, 128m, 20m, 6m, 3m]);
        (Number(month, "goodDays"), Number(month, "composite"), month.Text("standard")).ShouldBe((26m, 7.94m, "GB 3095-2026"));
        (Number(year.GetProperty("months")[1], "composite"), Number(year.GetProperty("whole"), "composite")).ShouldBe((null, null));

        await KeepDays();
        (await host.InScope(scope => scope.GetRequiredService<AmbientDb>().Set<SiteDay>().CountAsync(row => row.Counted != row.Changes))).ShouldBe(0);
        (await engineer.Read($"/api/air/year?siteId={one}")).ToString().ShouldBe(year.ToString());
        (await engineer.GetStringAsync($"/api/air/year/export?siteId={one}&format=csv")).ShouldContain("110,轻度污染,PM2.5,70");
        (await engineer.Read($"/api/air/hours?day=2026-03-31&division={Shangzhou}")).GetArrayLength().ShouldBe(24);

        // One of three stations has sent the newest hour: the city still shows the one before, (70 + 20 + 15) ÷ 3.
        await Send(engineer, clean, [(BeijingTime.StartOf(March.AddDays(31)), Values(1, 15))]);
        using var nobody = host.Anonymous();
        var air = (await nobody.Read("/api/public/quality")).GetProperty("air");
        var now = air.GetProperty("area").GetProperty("now");
        (now.GetProperty("until").GetDateTimeOffset(), Number(now.GetProperty("air").GetProperty("values"), "a34004")).ShouldBe(
            (BeijingTime.StartOf(March.AddDays(31)), 35m)
        );
        air.Each("stations", "name").ShouldBe(["A1", "A2", "A3"]);
        (await engineer.Read("/api/air/now")).GetProperty("air").GetProperty("stations").GetArrayLength().ShouldBe(4);
        (await engineer.Read("/api/screen/quality")).Each("air", "name").ShouldBe(["商洛市", "商州区", "洛南县"]);

        using var county = await host.As(Role.EnforcementOfficer, Luonan);
        (await county.GetAsync($"/api/air/year?siteId={one}").Code()).ShouldBe("air-station");
        (await county.GetAsync($"/api/air/now?division={Shangzhou}").Code()).ShouldBe("quality-area");
        (await county.GetAsync("/api/air/year?year=99999").Code()).ShouldBe("quality-period");
        (await Counted(engineer, "air-days", "good")).ShouldBe(62);
        return one;
    }

    private async Task<string> Water(HttpClient engineer)
    {
        await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<RegistryDb>();
            db.Add(
                new RiverReach
                {
                    Id = "upper",
                    Code = "U",
                    Water = "丹水",
                    Next = "L",
                    Line =
                    [
                        [110, 33.9],
                        [110.2, 33.9],
                    ],
                }
            );
            db.Add(
                new RiverReach
                {
                    Id = "lower",
                    Code = "L",
                    Water = "丹水",
                    Line =
                    [
                        [110.2, 33.9],
                        [110.4, 33.9],
                    ],
                }
            );
            await db.Commit(new AuditRecord("test.river", "river", "upper", "河段"), default);
            return 0;
        });
        var (lower, upper) = (
            await Site(engineer, "W1", "water", Shangzhou, longitude: 110.25),
            await Site(engineer, "W2", "water", Luonan, longitude: 110.15)
        );
        var day = BeijingTime.StartOf(new(2026, 1, 10));
        await Send(
            engineer,
            lower,
            [
                (
                    day,
                    new()
                    {
                        ["w21003"] = 1,
                        ["w21011"] = 0.35m,
                        ["w01001"] = 6,
                    }
                ),
                (day.AddHours(4), new() { ["w21003"] = 1.4m, ["w01001"] = 8 }),
                (day.AddMonths(1), new() { ["w21003"] = 0.9m, ["w21011"] = 0.15m }),
            ]
        );
        await Send(engineer, lower, [(day.AddMonths(2), new() { ["w21003"] = 0.9m, ["w21011"] = 0.25m })], "sample");
        // These give way to the automatic values of their day and of their month.
        await Send(engineer, lower, [(day, new() { ["w21003"] = 5 }), (day.AddDays(3), new() { ["w21003"] = 5 })], "sample");
        // A month of nothing but a good pH has no class.
        await Send(engineer, upper, [(day, new() { ["w01001"] = 7 })]);
        await Send(engineer, upper, [(day.AddMonths(2), new() { ["w21003"] = 0.2m, ["w21011"] = 0.05m })]);

        var january = (await engineer.Read($"/api/water/sections/{lower}?period=2026-01")).GetProperty("whole");
        (january.GetProperty("grade").Text("name"), january.Text("polluting")).ShouldBe(("Ⅴ类", "总磷（超标0.75倍）、氨氮（超标0.2倍）"));
        Number(january.GetProperty("parts")[0], "value").ShouldBe(6.3m);
        var year = await engineer.Read("/api/water/year");
        year.Each("sections", "name").ShouldBe(["W2", "W1"]);
        year.GetProperty("months").EnumerateArray().Select(month => Number(month, "goodPercent")).ShouldBe([0m, 100m, 50m]);
        (await engineer.GetStringAsync("/api/water/year/export?format=csv")).ShouldContain("W1,Ⅴ类,Ⅲ类,Ⅳ类,Ⅳ类,总磷,");
        year.GetProperty("rivers")[0].GetProperty("months")[2].Text("basis").ShouldBe("2个断面的平均浓度为Ⅲ类");
        // One month of three is too little for a class of the year.
        year.GetProperty("sections").EnumerateArray().Select(line => line.GetProperty("year").ValueKind).ShouldBe([JsonValueKind.Null, JsonValueKind.Object]);
        (await engineer.Read("/api/water/now")).GetProperty("sections")[1].GetProperty("now").GetProperty("latest").Text("day").ShouldBe("2026-03-10");
        (await Counted(engineer, "water-months", "good-rate")).ShouldBe(50);
        using var county = await host.As(Role.EnforcementOfficer, Luonan);
        (await county.GetAsync($"/api/water/sections/{lower}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        return lower;
    }

    private async Task Targets(string section)
    {
        using var head = await host.As(Role.BureauLeader);
        using var county = await host.As(Role.BureauLeader, Shangzhou);
        await head.PostAsJsonAsync(
                "/api/quality-targets/water",
                new
                {
                    siteId = section,
                    year = 2026,
                    version = 0,
                    level = 3,
                }
            )
            .Done();
        await Set(county, Shangzhou, 0, 40).Done();
        (await Set(head, Shangzhou, 0, 28).Code()).ShouldBe("changed-by-other");
        (await Set(head, Shangzhou, 1, 0).Code()).ShouldBe("target-particles");
        await Set(head, Shangzhou, 1, 28).Done();
        (await Set(county, Shangzhou, 2, 40).Code()).ShouldBe("target-from-above");
        (await Set(county, "611000", 0, 40).Code()).ShouldBe("not-found");

        var tracked = await county.Read("/api/quality-targets");
        tracked.GetProperty("air").EnumerateArray().ShouldHaveSingleItem().GetProperty("fineParticles").Text("standing").ShouldBe("tooFew");
        // (0.2 × 12 − 0.35 − 0.15 − 0.25) ÷ 9.
        var track = tracked.GetProperty("water")[0].GetProperty("level");
        (track.Text("standing"), track.Text("say")).ShouldBe(("behind", "水质至今Ⅳ类，目标Ⅲ类；压力最大的是总磷，其余9个月平均不得高于0.183mg/L。"));
        (await county.GetStringAsync("/api/quality-targets/export?format=csv")).ShouldContain("商州区,W1,水质类别,Ⅲ类,Ⅳ类,落后预警,");

        static Task<HttpResponseMessage> Set(HttpClient who, string area, int version, int fineParticles) =>
            who.PostAsJsonAsync(
                "/api/quality-targets/air",
                new
                {
                    area,
                    year = 2026,
                    version,
                    fineParticles,
                }
            );
    }

    private async Task Emissions(HttpClient engineer)
    {
        var plant = await engineer.NewEnterprise("演示水泥");
        await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<MonitoringDb>();
            // Of the last day nothing is known.
            db.AddRange(
                Enumerable
                    .Range(1, 31)
                    .Select(day => new DayAmount
                    {
                        Id = $"amount-{day}",
                        Day = March.AddDays(day - 1),
                        OutletId = "kiln",
                        EnterpriseId = plant,
                        Division = Shangzhou,
                        Factor = "a34013",
                        Hours = "",
                        Valid = day < 31 ? 24 : 0,
                        Measured = day < 31 ? DayAmount.ToScaled(10 * day) : 0,
                        Because = "",
                        Why = "日结",
                    })
            );
            await db.Commit(new AuditRecord("test.amounts", "outlet", "kiln", "排放量"), default);
            return 0;
        });
        var found = await engineer.Read($"/api/emissions?pairing=dust&division={Shangzhou}");
        var months = found.GetProperty("months");
        (Number(months[1], "tonnes"), Number(months[2], "tonnes"), Number(months[2], "days")).ShouldBe((null, 4.65m, 30m));
        Number(months[2].GetProperty("values"), "a34004").ShouldBe(30);
        found.Each("enterprises", "name").ShouldBe(["演示水泥"]);
        (await engineer.GetStringAsync("/api/emissions/export?pairing=dust&format=csv")).ShouldContain("企业排放量（吨）,演示水泥,,,4.65,4.65");
        // Two series that merely both rise prove nothing.
        var relation = found.GetProperty("byDay")[0];
        (Number(relation, "coefficient"), relation.Text("say")).ShouldBe((1m, "未发现明显关系，但不能排除"));
        var industry = found.Each("industries", "key").ShouldHaveSingleItem();
        Number((await engineer.Read($"/api/emissions?pairing=dust&industry={industry}")).GetProperty("months")[2], "tonnes").ShouldBe(4.65m);
        Number((await engineer.Read("/api/emissions?pairing=dust&industry=00")).GetProperty("months")[2], "tonnes").ShouldBeNull();
        (await engineer.Read("/api/emissions?pairing=ammonia")).GetProperty("enterprises").GetArrayLength().ShouldBe(0);
    }

    private async Task Bulletin(HttpClient engineer, string station)
    {
        var ranks = await engineer.Read("/api/quality-ranks?period=2026-03");
        // A year ago 20 μg/m³ gave 5.96 by today's limits.
        ranks
            .GetProperty("air")
            .EnumerateArray()
            .Select(row => $"{row.GetProperty("rank")} {row.Text("name")} {Number(row, "composite"):0.00} {Number(row, "compositeChange")}")
            .ShouldBe(["1 洛南县 5.45 ", "2 商州区 6.95 16.6"]);
        ranks.GetProperty("water").EnumerateArray().Select(row => Number(row, "index")).ShouldBe([0.45m, 2.15m]);
        ranks.Each("warnings", "name").ShouldBe(["商州区", "商州区"]);
        foreach (var (table, line) in new[] { ("air", "2,商州区,6.95,16.6,30,"), ("water", "1,洛南县,0.45,,1,1"), ("sections", "W1,商州区,Ⅳ类,,总磷") })
            (await engineer.GetStringAsync($"/api/quality-ranks/export?period=2026-03&table={table}&format=csv")).ShouldContain(line);

        using var writer = await host.As(Role.SupervisionOfficer, personId: "two-posts");
        using var same = await host.As(Role.BureauLeader, personId: "two-posts");
        using var head = await host.As(Role.BureauLeader);
        using var county = await host.As(Role.EnforcementLead, Shangzhou);
        using var nobody = host.Anonymous();
        (await Draft("2026-04").Code(), await Draft("2024").Code()).ShouldBe(("bulletin-early", "bulletin-empty"));
        await writer.Take($"{Bulletins}/{(await Draft("2026-03").Done()).Id()}", "drop", new { reason = "重新起草" }).Done();
        var id = (await Draft("2026-03").Done()).Id();
        var (path, shown) = ($"{Bulletins}/{id}", $"/api/public/quality-bulletins/{id}");
        (await Draft("2026-03").Code()).ShouldBe("bulletin-known");
        await writer.Take(path, "submit").Done();
        await head.Take(path, "send-back", new { reason = "请写明要求" }).Done();
        await writer.Take(path, "edit", new { remarks = "请商州区查明原因。" }).Done();
        await writer.Take(path, "recount").Done();
        await writer.Take(path, "submit").Done();
        (await nobody.GetAsync(shown).Code(), await county.GetAsync(path).Code()).ShouldBe(("not-found", "not-found"));
        (await same.Take(path, "issue").Code()).ShouldBe("own-bulletin");
        await head.Take(path, "issue").Done();

        // A day that is corrected afterwards changes the ranks at once, and the bulletin never.
        await Hours(engineer, station, March, 1, _ => 320);
        await ConfirmSuspects(engineer);
        Number((await engineer.Read("/api/quality-ranks?period=2026-03")).GetProperty("air")[1], "fineParticles").ShouldBe(35);
        (await nobody.Read(shown)).GetProperty("figures").ToString().ShouldBe(ranks.ToString());
        (await nobody.GetByteArrayAsync($"{shown}/docx")).Length.ShouldBeGreaterThan(2000);
        var paper = (await county.Read(path)).GetProperty("papers")[0].Id();
        (await county.GetStringAsync($"/api/papers/{paper}")).ShouldContain("空气质量综合指数同比上升16.6%");
        (await county.Take(path, "withdraw", new { reason = "不服" })).IsSuccessStatusCode.ShouldBeFalse();

        await head.Take(path, "withdraw", new { reason = "数据已更正" }).Done();
        (await nobody.Read(shown)).GetProperty("figures").ValueKind.ShouldBe(JsonValueKind.Null);
        (await nobody.GetAsync($"{shown}/docx").Code()).ShouldBe("not-found");
        (await nobody.Read("/api/public/quality-bulletins")).EnumerateArray().ShouldHaveSingleItem().GetProperty("withdrawn").GetBoolean().ShouldBeTrue();

        Task<HttpResponseMessage> Draft(string period) => writer.PostAsJsonAsync(Bulletins, new { period });
    }

    // Values that can be added up by hand are constant, and so they wait for a person.
    private static async Task ConfirmSuspects(HttpClient engineer)
    {
        while ((await engineer.Read("/api/site-suspects?state=waiting")).Each("items", "id").FirstOrDefault() is { } id)
            await engineer.PostAsJsonAsync($"/api/site-suspects/{id}/decide", new { valid = true, reason = "仪器正常" }).Done();
    }

    private Task<int> KeepDays() =>
        host.InScope(async scope =>
        {
            await scope.GetRequiredService<KeepSiteDays>().Run(default);
            return 0;
        });

    private static async Task<string> Site(HttpClient who, string code, string kind, string division, string department = "生态环境", double longitude = 110) =>
        (
            await who.PostAsJsonAsync(
                    "/api/sites",
                    new
                    {
                        code,
                        name = code,
                        kind,
                        level = "city",
                        division,
                        longitude,
                        latitude = 33.9,
                        department,
                    }
                )
                .Done()
        ).Id();

    private static Dictionary<string, decimal> Values(int day, int fine) =>
        new()
        {
            ["a34004"] = fine,
            ["a34002"] = 30,
            ["a05024"] = 100 + day,
            ["a21004"] = 20,
            ["a21026"] = 6,
            ["a21005"] = day / 10m,
        };

    private static Task<JsonElement> Hours(HttpClient who, string site, DateOnly first, int days, Func<DateOnly, int> fine) =>
        Send(
            who,
            site,
            from hour in Enumerable.Range(0, 24 * days)
            let day = first.AddDays(hour / 24)
            select (BeijingTime.StartOf(first).AddHours(hour), Values(day.Day, fine(day)))
        );

    private static Task<JsonElement> Send(
        HttpClient who,
        string site,
        IEnumerable<(DateTimeOffset At, Dictionary<string, decimal> Values)> rows,
        string period = "hour"
    ) => who.PostAsJsonAsync($"/api/sites/{site}/values", new { period, rows = rows.Select(row => new { row.At, row.Values }) }).Done();

    private static async Task<decimal?> Counted(HttpClient who, string dataset, string measure) =>
        Number(
            (await who.Read($"/api/datasets/{dataset}/table?measures={measure}&by=month&from=2026-03-01")).GetProperty("groups")[0].GetProperty("cells")[0],
            "value"
        );

    private static decimal? Number(JsonElement row, string field) => row.GetProperty(field).Deserialize<decimal?>();
}

[Trait("run", "quick")]
public sealed class AmbientQualityOnSqlite(SqliteHost host) : AmbientQualityTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class AmbientQualityOnPostgres(PostgresHost host) : AmbientQualityTests(host), IClassFixture<PostgresHost>;
