using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Release;
using Qingjian.Ambient.Sites;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Ambient.Sites;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Quality;

/// <summary>Which stations, hours and days reach a rank. Three counties have a PM2.5 of 20, 30 and 40 through November 2026.</summary>
[Drives(typeof(SetPurpose), typeof(DecideSuspects), typeof(DeductDust))]
public abstract class CountingStationTests(HostFixture host)
{
    private const string Zhenan = "611025",
        Ranks = "/api/quality-ranks?period=2026-11",
        Suspects = "/api/site-suspects";

    [Fact]
    public async Task A_rank_rests_on_the_stations_hours_and_days_that_count()
    {
        host.Clock.SetBeijing(2026, 12, 2);
        using var city = await host.As(Role.MonitoringEngineer);
        using var county = await host.As(Role.MonitoringEngineer, Zhenan);
        var ids = new List<string>();
        foreach (var (division, fine) in new[] { (Zhenan, 20), ("611021", 30), ("611002", 40) })
        {
            ids.Add(await SiteDesk.Register(city, $"A{fine}", "air", division: division));
            await Send(city, ids[^1], 0, 720, fine, 80);
        }
        await KeepDays();
        (await Fine(city)).ShouldBe([20, 30, 40, 30]);
        (await Waiting(city)).ShouldBeEmpty();

        await A_micro_station_changes_no_rank(city, county);
        await Suspect_hours_wait_for_a_person(city, county, ids[0]);
        await Dust_leaves_the_means_and_stays_in_the_good_days(city, county, ids);
        await A_purpose_holds_from_its_day(city, county, ids);
        await Sections_count_by_their_purpose(city);
    }

    private async Task A_micro_station_changes_no_rank(HttpClient city, HttpClient county)
    {
        string[] paths = [Ranks, "/api/air/year", "/api/quality-targets", "/api/air/hours?day=2026-11-05"];
        var before = await Task.WhenAll(paths.Select(path => city.GetStringAsync(path)));
        var body = new
        {
            code = "M1",
            name = "工地",
            kind = "air",
            level = "county",
            division = Zhenan,
            longitude = 109.25,
            latitude = 33.5,
            method = "光散射法",
        };
        var id = (await city.PostAsJsonAsync("/api/sites", body).Done()).Id();
        await city.TakeIn(
            await Lists.AsPage(city, "sites", "点位编码,名称,要素,事权,所在区县,经度,纬度,监测方法\nM2,料场,空气,县控,镇安县,109.25,33.5,光散射法")
        );
        await Send(city, id, 0, 720, 120, 90, swing: 0);
        // Believable values of such a station stay out too.
        await Send(city, (await city.Read("/api/sites?q=料场")).Each("items", "id").Single(), 0, 48, 70, 120);
        await KeepDays();
        (await Task.WhenAll(paths.Select(path => city.GetStringAsync(path)))).ShouldBe(before);
        (await Waiting(city)).ShouldBeEmpty();

        // Even when the station is made to count by mistake, its hours only wait.
        await Purpose(city, "city", null, id).Done();
        (await Fine(city)).ShouldBe([20, 30, 40, 30]);
        (await Waiting(city)).ShouldBe(["工地 constant 720", "工地 inverted 720"], ignoreOrder: true);
        var month = new DaySpan(new(2026, 11, 1), new(2026, 11, 30));
        var released = (await host.InScope(all => all.GetRequiredService<ComparePlaces>().ListAll(Zhenan, month, default))).ConvertAll(place => place.Key);
        released.ShouldNotContain($"{id}/a34004");
        released.ShouldContain(key => key.EndsWith("/a34004"));
        // While it counts, its county cannot take it out by naming another department.
        var change = new
        {
            version = (await county.Read($"/api/sites/{id}")).GetProperty("version").GetInt64(),
            body.name,
            body.level,
            body.longitude,
            body.latitude,
            department = "气象",
        };
        (await county.PutAsJsonAsync($"/api/sites/{id}", change).Code()).ShouldBe("site-purpose-city");
        const string table = "点位编码,名称,要素,事权,所在区县,经度,纬度,监测部门\nM1,工地,空气,县控,镇安县,109.25,33.5,气象";
        Lists.Faults(await Lists.AsPage(county, "sites", table, changes: true)).ShouldHaveSingleItem().ShouldContain("请由市级更改");
        await county.PutAsJsonAsync($"/api/sites/{id}", change with { department = "生态环境局" }).Done();
        await city.Take($"/api/sites/{id}", "withdraw-purpose", new { entry = 0, reason = "选错点位" }).Done();
        (await city.GetStringAsync(Ranks)).ShouldBe(before[0]);
    }

    private async Task Suspect_hours_wait_for_a_person(HttpClient city, HttpClient county, string id)
    {
        // A stretch over midnight comes in two parts, neither of which is long enough.
        await Send(city, id, 18, 6, 20, 80, swing: 0);
        await KeepDays();
        (await Waiting(city)).ShouldBeEmpty();
        await Send(city, id, 24, 6, 20, 80, swing: 0);
        (await Waiting(city)).ShouldBe(["点位A20 constant 12"]);
        await KeepDays();
        (await Waiting(city)).ShouldBe(["点位A20 constant 12"]);
        await Send(city, id, 18, 12, 20, 80);

        var batch = await Lists.AsPage(city, "site-values-air", "点位,监测时间,时间含义,PM2.5\nA20,2026-11-20 08:00,小时开始,900", changes: true);
        await city.TakeIn(batch);
        (await Waiting(city)).ShouldBe(["点位A20 inverted 1"]);
        (await Fine(city)).ShouldBe([20, 30, 40, 30]);
        await city.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "传错了" }).Done();

        await Send(city, id, 96, 24, 320, 400);
        // The county sees none of its neighbours, and gets the same figure.
        (await Waiting(county)).ShouldBe(["点位A20 outlying 24"]);
        (await Fine(county)).ShouldBe([20, 20]);
        (await city.Read(Ranks)).GetProperty("notes").EnumerateArray().ShouldContain(note => note.GetString()!.Contains("镇安县24小时"));
        var (path, confirm) = (
            $"{Suspects}/{id}-outlying",
            new
            {
                valid = true,
                reason = "附近山火",
                seenAt = host.Clock.GetUtcNow(),
            }
        );
        using var other = await host.As(Role.MonitoringEngineer, "611021");
        (await other.GetAsync(path).Code(), await county.PostAsJsonAsync($"{path}/decide", confirm).Code()).ShouldBe(("not-found", "site-level"));
        (await city.PostAsJsonAsync($"{path}/decide", confirm with { seenAt = confirm.seenAt.AddHours(-1) }).Code()).ShouldBe("suspect-none");
        foreach (var (valid, fine) in new[] { (true, 30), (false, 20) })
        {
            var undo = new { decisionId = (await city.PostAsJsonAsync($"{path}/decide", confirm with { valid = valid }).Done()).Id(), reason = "点错了" };
            (await city.PostAsJsonAsync($"{path}/decide", confirm).Code()).ShouldBe("suspect-none");
            await KeepDays();
            (await Fine(county)).ShouldBe([fine, fine]);
            (await city.Read(path)).GetProperty("matter").Text("state").ShouldBe("decided");
            await city.PostAsJsonAsync($"{path}/undo", undo).Done();
            (await city.PostAsJsonAsync($"{path}/undo", undo).Code()).ShouldBe("suspect-undone");
            (await Waiting(city)).ShouldBe(["点位A20 outlying 24"]);
        }
        await KeepDays();
    }

    private async Task Dust_leaves_the_means_and_stays_in_the_good_days(HttpClient city, HttpClient county, List<string> ids)
    {
        // The neighbours' late values show that the whole city had that day, so it waits no longer.
        foreach (var (at, id) in ids.Index().Skip(1))
            await Send(city, id, 96, 24, 320 + 10 * at, 400);
        await KeepDays();
        (await Fine(city)).ShouldBe([30, 40, 50, 40]);
        var dust = new
        {
            firstDay = "2026-11-03",
            lastDay = "2026-11-07",
            basis = "省站认定",
            division = Zhenan,
        };
        (await county.PostAsJsonAsync("/api/dust-periods", dust).Code()).ShouldBe("site-level");
        var entered = (await city.PostAsJsonAsync("/api/dust-periods", dust).Done()).Id();
        (await Fine(city))[..3].ShouldBe([20, 40, 50]);
        await city.Take($"/api/dust-periods/{entered}", "cancel", new { reason = "范围是全市" }).Done();
        (await Fine(county)).ShouldBe([30, 30]);
        await city.PostAsJsonAsync("/api/dust-periods", dust with { division = "611000" }).Done();
        (await city.PostAsJsonAsync("/api/dust-periods", dust).Code()).ShouldBe("dust-known");
        (await Fine(county)).ShouldBe([20, 20]);
        (await Fine(city, "&keepDust=true")).ShouldBe([30, 40, 50, 40]);
        // Five deducted days cost no county its rank.
        var first = (await city.Read(Ranks)).GetProperty("air")[0];
        $"{first.GetProperty("rank")} {first.GetProperty("goodDays")}/{first.GetProperty("days")}".ShouldBe("1 29/30");
    }

    private static async Task A_purpose_holds_from_its_day(HttpClient city, HttpClient county, List<string> ids)
    {
        (await Purpose(county, "none", null, ids[0]).Code(), await Purpose(county, "none", null, ids[1]).Code()).ShouldBe(("site-level", "not-found"));
        await Purpose(city, "county", "2026-11-21", ids[0], ids[1]).Done();
        (await Purpose(city, "none", null, ids[0]).Code()).ShouldBe("site-purpose-day");
        (await Purpose(county, "county", null, (await county.Read("/api/sites?q=料场")).Each("items", "id").Single()).Code()).ShouldBe("site-purpose-city");
        // Without the dust, 15 days of all three stations and 10 of the last alone.
        (await Fine(city)).ShouldBe([20, 30, 40, 34]);
        (await city.GetStringAsync("/api/quality-ranks/export?period=2026-11&format=csv")).ShouldContain(
            "点位A20（计入20天）、点位A30（计入20天）、点位A40,0,5"
        );
        var table = (await city.GetStringAsync("/api/sites/export?format=csv")).Replace("2026-11-21", "2026-01-01", StringComparison.Ordinal);
        var batch = await city.WithoutUnread(await Lists.AsPage(city, "sites", table, changes: true));
        await city.TakeIn(batch);
        (await Fine(city)).ShouldBe([20, 30, 40, 40]);
        await city.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "传错了" }).Done();
        (await Fine(city)).ShouldBe([20, 30, 40, 34]);
        (await city.Read($"/api/sites/{await SiteDesk.Register(city, "A50", "air")}")).Text("presumed").ShouldBe("county");
    }

    private static async Task Sections_count_by_their_purpose(HttpClient city)
    {
        foreach (var purpose in new[] { "city", "county", "control" })
        {
            var id = await SiteDesk.Register(city, purpose, "water");
            await Purpose(city, purpose, null, id).Done();
            await SiteDesk.Send(city, id, "sample", "2026-11-05 09:00 w21003=0.4").Done();
        }
        (await city.Read(Ranks)).Each("sections", "name").ShouldBe(["点位city", "点位county"]);
        (await city.Read("/api/water/year")).GetProperty("months")[10].GetProperty("sections").GetInt32().ShouldBe(1);
    }

    private static Task<HttpResponseMessage> Purpose(HttpClient who, string purpose, string? from, params string[] siteIds) =>
        who.PostAsJsonAsync(
            "/api/sites/purposes",
            new
            {
                siteIds,
                purpose,
                from,
                basis = "省厅批复",
            }
        );

    // PM2.5 of the counties by rank, then of the whole area.
    private static async Task<List<decimal>> Fine(HttpClient who, string more = "")
    {
        var sheet = await who.Read(Ranks + more);
        return [.. sheet.GetProperty("air").EnumerateArray().Append(sheet.GetProperty("whole")).Select(row => row.GetProperty("fineParticles").GetDecimal())];
    }

    private static async Task<List<string>> Waiting(HttpClient who) =>
        [
            .. (await who.Read($"{Suspects}?state=waiting"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(row => $"{row.Text("name")} {row.Text("cause")} {row.GetProperty("hours")}"),
        ];

    // Hours count from the start of November, and values swing about their mean.
    private static Task<JsonElement> Send(HttpClient who, string id, int first, int hours, int fine, int all, int swing = 1) =>
        SiteDesk
            .Send(
                who,
                id,
                "hour",
                from hour in Enumerable.Range(first, hours)
                let off = hour % 2 == 0 ? swing : -swing
                let at = BeijingTime.ClockOf(BeijingTime.StartOf(new(2026, 11, 1)).AddHours(hour))
                select FormattableString.Invariant(
                    $"{at:yyyy-MM-dd HH:mm} a34004={fine + off} a34002={all + off} a05024={60 + off} a21004={20 + off} a21026=2 a21005=0.2"
                )
            )
            .Done();

    private Task<int> KeepDays() =>
        host.InScope(async scope =>
        {
            await scope.GetRequiredService<KeepSiteDays>().Run(default);
            return 0;
        });
}

[Trait("run", "full")]
public sealed class CountingStationOnSqlite(SqliteHost host) : CountingStationTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CountingStationOnPostgres(PostgresHost host) : CountingStationTests(host), IClassFixture<PostgresHost>;
