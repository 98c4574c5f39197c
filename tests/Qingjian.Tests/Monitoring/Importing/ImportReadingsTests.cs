using System.Text.Json;
using Qingjian.Monitoring.Importing;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Importing;

/// <summary>Series of earlier years, as other systems export them.</summary>
[Drives(typeof(ImportReadings))]
public abstract class ImportReadingsTests(HostFixture host)
{
    [Fact]
    public async Task A_series_with_a_column_for_each_factor_is_shown_beside_what_loggers_sent_and_not_judged_unasked()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Hour(1, "a34013:Avg=10,ZsAvg=10;a21026:Avg=20,ZsAvg=20;a19001:Avg=10");
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var name = (await engineer.GetFromJsonAsync<JsonElement>($"/api/sources/{scene.EnterpriseId}")).GetProperty("name").GetString();
        var list = $"""
            企业,排口,时间,颗粒物(mg/m3),SO2（μg/m3）,氮氧化物
            {name},DA001,2025/3/1 0:00,12.5,900000,
            {name},DA001,2025/3/1 1:00,-200,35000,
            {name},DA001,2025/3/1 2:00,,,
            {name},DA001,2025/3/1 2:30,1,,
            {name},DA001,2026/11/18 1:00,99,,
            {name},DA001,2025/3/1 1:00,1,,
            """;
        var batch = await Lists.AsPage(engineer, "series", list);
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行7 监测时间"], batch.ToString());
        await engineer.TakeIn(batch);

        var past = await Rows(engineer, scene, "hour", "2025-03-01", "2025-03-02");
        past.ShouldBe(["00 a21026=900 a34013=12.5", "01 a21026=35"]);
        (await Rows(engineer, scene, "minute", "2025-03-01", "2025-03-02")).ShouldBe(["02 a34013=1"]);
        // What the logger sent counts where both speak.
        (await Rows(engineer, scene, "hour", "2026-11-18", "2026-11-19")).Single().ShouldContain("a34013=10");

        var series = await engineer.GetFromJsonAsync<JsonElement>($"/api/readings/series?outlet={scene.OutletId}&kind=hour&{Span("2025-03-01", "2025-03-02")}");
        series.GetProperty("marks").EnumerateArray().Single().GetProperty("name").GetString().ShouldBe("导入的历史数据");
        (await engineer.GetFromJsonAsync<JsonElement>($"/api/verdicts?outletId={scene.OutletId}")).GetProperty("total").GetInt32().ShouldBe(0);

        // Again with another figure: a change, told before it is taken.
        var second = $"企业,排口,时间,颗粒物\n{name},DA001,2025-03-01 00:00,13\n";
        Lists.Faults(await Lists.AsPage(engineer, "series", second)).Single().ShouldContain("更改已登记的内容");
        var changed = await Lists.AsPage(engineer, "series", second, changes: true);
        changed.GetProperty("rows")[0].GetProperty("changes")[0].GetProperty("from").GetString().ShouldBe("12.5");
        await engineer.TakeIn(changed);
        (await Rows(engineer, scene, "hour", "2025-03-01", "2025-03-02"))[0].ShouldBe("00 a21026=900 a34013=13");
    }

    [Fact]
    public async Task A_series_with_a_row_for_each_factor_comes_to_the_same()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var name = (await engineer.GetFromJsonAsync<JsonElement>($"/api/sources/{scene.EnterpriseId}")).GetProperty("name").GetString();
        var batch = await Lists.AsPage(
            engineer,
            "series",
            $"""
            企业,排口,时间,因子,小时均值(mg/m3)
            {name},DA001,2025/3/1 0:00,颗粒物,12.5
            {name},DA001,2025/3/1 0:00,a21026,900
            {name},DA001,2025/3/1 0:00,颗粒物,13
            {name},DA001,2025/3/1 1:00,,35
            """
        );
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行4 监测时间", "行5 监测因子"], batch.ToString());
        await engineer.TakeIn(batch);
        (await Rows(engineer, scene, "hour", "2025-03-01", "2025-03-02")).ShouldBe(["00 a21026=900 a34013=12.5"]);
    }

    [Fact]
    public async Task Midnight_is_an_hour_however_it_is_written_and_a_day_alone_is_a_daily_mean()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var name = (await engineer.GetFromJsonAsync<JsonElement>($"/api/sources/{scene.EnterpriseId}")).GetProperty("name").GetString();
        var list =
            $"企业,排口,时间,颗粒物\n{name},DA001,202503010000,1\n{name},DA001,２０２５/３/２ ００：００,2\n{name},DA001,2025年3月3日0时,3\n{name},DA001,2025-03-04,4\n";
        await engineer.TakeIn(await Lists.AsPage(engineer, "series", list));
        (await Rows(engineer, scene, "hour", "2025-03-01", "2025-03-05")).ShouldBe(["00 a34013=1", "00 a34013=2", "00 a34013=3"]);
        (await Rows(engineer, scene, "day", "2025-03-01", "2025-03-05")).ShouldBe(["00 a34013=4"]);
    }

    [Fact]
    public async Task Units_and_hours_are_read_wherever_a_list_puts_them()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var name = (await engineer.GetFromJsonAsync<JsonElement>($"/api/sources/{scene.EnterpriseId}")).GetProperty("name").GetString();
        const string split = "企业,排口,日期,小时,颗粒物 μg/m3\n{0},DA001,2025-03-01,0,500\n{0},DA001,2025-03-01,1,700\n";
        var batch = await Lists.AsPage(engineer, "series", split.Replace("{0}", name, StringComparison.Ordinal));
        Lists.Faults(batch).ShouldBeEmpty(batch.ToString());
        await engineer.TakeIn(batch);
        await engineer.TakeIn(await Lists.AsPage(engineer, "series", $"企业,排口,时间,因子,监测值,单位\n{name},DA001,2025-03-01 2:00,颗粒物,900,ug/m3\n"));
        (await Rows(engineer, scene, "hour", "2025-03-01", "2025-03-02")).ShouldBe(["00 a34013=0.5", "01 a34013=0.7", "02 a34013=0.9"]);
    }

    private static string Span(string from, string to) => $"from={from}T00:00:00%2B08:00&to={to}T00:00:00%2B08:00";

    private static async Task<List<string>> Rows(HttpClient client, SupervisionScene scene, string kind, string from, string to) =>
        [
            .. (await client.GetFromJsonAsync<JsonElement>($"/api/readings?outlet={scene.OutletId}&kind={kind}&{Span(from, to)}"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(row =>
                    $"{row.GetProperty("at").GetString()![11..13]} "
                    + string.Join(
                        ' ',
                        row.GetProperty("cells")
                            .EnumerateArray()
                            .Select(cell => $"{cell.GetProperty("code").GetString()}={cell.GetProperty("value")}")
                            .Order(StringComparer.Ordinal)
                    )
                )
                .Reverse(),
        ];
}

[Trait("run", "full")]
public sealed class ImportReadingsOnSqlite(SqliteHost host) : ImportReadingsTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class ImportReadingsOnPostgres(PostgresHost host) : ImportReadingsTests(host), IClassFixture<PostgresHost>;
