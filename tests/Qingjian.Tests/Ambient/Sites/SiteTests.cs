using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Ambient.Sites.SiteDesk;

namespace Qingjian.Tests.Ambient.Sites;

/// <summary>The register of sites, the three ways of their values, and the evaluation of the other elements. It is 2026-11-18 10:00.</summary>
[Drives(
    typeof(RegisterSite),
    typeof(ChangeSite),
    typeof(CloseSite),
    typeof(SetLogger),
    typeof(SendValues),
    typeof(ReviewValues),
    typeof(ImportSites),
    typeof(ImportValues)
)]
public abstract class SiteTests(HostFixture host)
{
    [Fact]
    public async Task The_register_goes_out_as_a_table_and_comes_back_changed_and_a_closed_site_takes_no_values()
    {
        using var engineer = await host.As(Role.MonitoringEngineer, "611025");
        using var neighbour = await host.As(Role.MonitoringEngineer, "611026");
        var batch = await Lists.AsPage(
            engineer,
            "sites",
            """
            站点编码,站点名称,监测要素,控制级别,区县,经度,纬度,部门,用地类型
            r1,河口,地表水,省控,镇安县,109°15′00″,33.5,市生态环境局,
            R2,菜地,土壤,区控,611025,109.25,33.51,,旱地
            R3,外县,空气,市控,柞水县,109.3,33.8,,
            R4,城区,空气,市控,镇安县,109.25,33.5,,水田
            """
        );
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行4 所在区县", "行5 功能区或用地类型"]);
        await engineer.TakeIn(batch);
        Lists.Faults(await Lists.AsPage(engineer, "site-values-soil", "点位,采样日期,时间含义,苯并（a）芘\nR2,2026-11-02,手工采样,0.1")).ShouldBeEmpty();
        var id = (await Read(engineer, "/api/sites?kind=water&level=province&department=生态环境")).GetProperty("items").EnumerateArray().Single().Id();
        (await neighbour.GetAsync($"/api/sites/{id}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await Send(neighbour, id, "hour", "2026-11-01 00:00 w21003=1").Refused()).Status.ShouldBe(404);

        var table = await engineer.GetStringAsync("/api/sites/export?format=csv");
        var raised = table.Replace("省控", "国控", StringComparison.Ordinal);
        Lists
            .Faults(await engineer.WithoutUnread(await Lists.AsPage(engineer, "sites", raised, changes: true)))
            .ShouldHaveSingleItem()
            .ShouldContain("请由上级办理");
        using var city = await host.As(Role.MonitoringEngineer);
        var again = await city.WithoutUnread(await Lists.AsPage(city, "sites", raised, changes: true));
        again.GetProperty("rows").EnumerateArray().Select(row => row.GetProperty("changes").GetArrayLength()).ShouldBe([1, 0]);
        await city.TakeIn(again);
        var file = await Read(engineer, $"/api/sites/{id}");
        (Word(file, "site", "level"), Word(file, "rule", "document"), Word(file, "rule", "from")).ShouldBe(("nation", "GB 3838-2002", "2002-06-01"));

        var change = new
        {
            version = 2,
            name = "新河口",
            level = "city",
            longitude = 109.25,
            latitude = 33.5,
            department = "生态环境",
            keeper = "市监测站",
        };
        (await engineer.PutAsJsonAsync($"/api/sites/{id}", change).Code()).ShouldBe("site-level");
        // The county fills the gaps of a higher site, and replaces none of its values.
        await Send(city, id, "hour", "2026-11-01 00:00 w21003=2").Done();
        await Send(engineer, id, "hour", "2026-11-01 00:00 w21003=2 w21011=0.1", "2026-11-01 04:00 w21003=1").Done();
        (await Send(engineer, id, "hour", "2026-11-01 00:00 w21003=9999", "2026-11-01 08:00 w21003=1").Code()).ShouldBe("site-level");
        Lists
            .Faults(await Lists.AsPage(engineer, "site-values-water", "点位,监测时间,时间含义,氨氮\nR1,2026-11-01 00:00,小时开始,0.2", changes: true))
            .ShouldHaveSingleItem()
            .ShouldContain("请由上级更正");
        await city.PutAsJsonAsync($"/api/sites/{id}", change).Done();
        (await city.PutAsJsonAsync($"/api/sites/{id}", change with { name = "旧页面" }).Refused()).Status.ShouldBe(409);
        (await Read(engineer, "/api/sources/map/layers/sites")).Each("marks", "title").ShouldBe(["新河口", "菜地"]);
        (await engineer.Take($"/api/sites/{id}", "close", new { closed = true, reason = "水质差" }).Code()).ShouldBe("site-level");
        await city.Take($"/api/sites/{id}", "close", new { closed = true, reason = "断面上移" }).Done();
        (await Send(engineer, id, "hour", "2026-11-01 00:00 w21003=1").Code()).ShouldBe("site-closed");
        (await Read(engineer, "/api/sites?state=closed")).Each("items", "keeper").ShouldBe(["市监测站"]);
    }

    [Fact]
    public async Task A_replaced_value_keeps_what_it_was_and_only_valid_ones_are_read()
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        var id = await Register(engineer, "V1", "air");
        (await Send(engineer, id, "hour", "2026-11-18 05:00 a34004=30 a21005=0.8", "2026-11-18 06:00 a34004=-99", "2026-11-18 08:00 a34004=50").Done())
            .Each("impossible", "at")
            .ShouldBe(["2026-11-18T06:00:00+08:00"]);
        await Send(engineer, id, "hour", "2026-11-18 05:00 a34004=31 a21005=0.80").Done();
        (await Send(engineer, id, "hour", "2026-11-18 07:00 a34004=1", "2026-11-18 11:00 a34004=1").Code()).ShouldBe("site-time");
        (await Send(engineer, id, "hour", "2026-11-18 07:00 w21003=1").Code()).ShouldBe("site-factor");
        (await Counting(id)).ShouldBe(["18 05 a21005=0.8 a34004=31", "18 08 a34004=50"]);

        var review = new
        {
            period = "hour",
            from = "2026-11-18T05:00:00+08:00",
            to = "2026-11-18T06:00:00+08:00",
            valid = false,
            reason = "纸带断裂",
            codes = new[] { "a34004" },
        };
        (await engineer.PostAsJsonAsync($"/api/sites/{id}/values/review", review with { reason = " " }).Refused()).Status.ShouldBe(422);
        (await engineer.PostAsJsonAsync($"/api/sites/{id}/values/review", review).Done()).GetProperty("values").GetInt32().ShouldBe(1);
        await Send(engineer, id, "hour", "2026-11-18 05:00 a34004=31").Done();
        (await Counting(id)).ShouldBe(["18 05 a21005=0.8", "18 08 a34004=50"]);

        // From five to ten, five hours have ended; one of them has a value that counts.
        var dust = (await Read(engineer, $"/api/sites/{id}/values")).GetProperty("factors")[0];
        (dust.GetProperty("captured").GetInt32(), dust.GetProperty("due").GetInt32()).ShouldBe((1, 5));
        (await engineer.GetStringAsync($"/api/sites/{id}/values/export?format=csv")).ShouldContain("审核无效");
        await engineer.PostAsJsonAsync($"/api/sites/{id}/values/review", review with { valid = true, reason = "查明正常" }).Done();
        (await Counting(id)).ShouldBe(["18 05 a21005=0.8 a34004=31", "18 08 a34004=50"]);
        (await Read(engineer, $"/api/sites/{id}/values/origins?period=hour&at=2026-11-17T21:00:00Z"))
            .EnumerateArray()
            .Select(entry =>
                $"{Word(entry, "way")} {entry.GetProperty("values").GetProperty("a34004").GetProperty("number").GetRawText()} {Word(entry, "note")}"
            )
            .ShouldBe(["interface 30 ", "interface 31 ", "review 31 纸带断裂", "review 31 查明正常"]);
    }

    [Fact]
    public async Task A_column_that_is_mostly_impossible_in_its_unit_holds_its_possible_values_too()
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        await Register(engineer, "U1", "air");
        var table =
            "点位,监测时间,时间含义,CO\n" + string.Concat("100 700 800 900".Split(' ').Select((value, at) => $"U1,2026-11-01 0{at}:00,小时开始,{value}\n"));
        var batch = await Lists.AsPage(engineer, "site-values-air", table);
        (batch.GetProperty("good").GetInt32(), Lists.Faults(batch).Count(fault => fault.Contains("选定单位", StringComparison.Ordinal))).ShouldBe((0, 4));
    }

    [Fact]
    public async Task Tables_are_read_as_stations_and_laboratories_save_them()
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        var (air, water) = (await Register(engineer, "F1", "air"), await Register(engineer, "F2", "water"));
        var wide = Encoding.UTF8.GetBytes(
            """
            站点名称,时间,PM2.5(mg/m3),SO2(ppb),CO(μg/m³),气压(hPa),温度,风向
            点位F1,2026/11/1 23:00,0.035,10,800,960,-3.5,东北偏北
            点位F1,2026/11/1 24:00,-99,NA,900(H),—,9999,SW
            点位F1,2026/11/2 1:00,35,,,,,静风
            点位F1,2026/11/3,0.02,,,,,
            """
        );
        Lists
            .Faults(await Lists.AsPage(engineer, "site-values-air", wide, "表.csv", new() { ["given"] = """{"时间含义":"小时开始"}""" }))
            .ShouldContain(fault => fault.Contains("24时"));
        var batch = await Lists.AsPage(engineer, "site-values-air", wide, "表.csv", new() { ["given"] = """{"时间含义":"小时结束"}""" });
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行4 PM2.5（μg/m³）", "行5 监测时间"]);
        await engineer.TakeIn(batch);
        // 10 ppb of SO2 are 10 × 64.06 / 24.465 μg/m³.
        (await Counting(air)).ShouldBe(["01 22 a01001=-3.5 a01006=96 a01008=22.5 a21005=0.8 a21026=26.1843 a34004=35", "01 23 a01008=225"]);

        const string head = "断面,采样日期,时间含义,检测项目,检测结果,单位\n";
        batch = await Lists.AsPage(
            engineer,
            "site-values-water",
            head
                + """
                F2,2026-11-05,手工采样,NH3-N,＜0.02,mg/L
                F2,2026-11-05,手工采样,总磷（以P计）,0.01L,
                F2,2026-11-05,手工采样,汞,0.04,μg/L
                F2,2026-11-05,手工采样,石油类,ND,mg/L
                F2,2026-11-05,手工采样,氨氮,0.5,mg/L
                F2,2026-11-05,手工采样,铅,1,mg/kg
                F2,2026-11-05,手工采样,铜,0.01 L,mg/L
                """
        );
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行6 监测值", "行7 监测值"]);
        await engineer.TakeIn(batch);
        (await Counting(water, SitePeriod.Sample)).ShouldBe(["05 00 w20138=0.005 w20142=0.00004 w21003=0.01 w21011=0.005"]);

        const string corrected = head + "F2,2026-11-05,手工采样,氨氮,0.3,";
        Lists.Faults(await Lists.AsPage(engineer, "site-values-water", corrected)).Single().ShouldContain("更改已登记的内容");
        await engineer.TakeIn(await Lists.AsPage(engineer, "site-values-water", corrected, changes: true));
        (await Counting(water, SitePeriod.Sample)).Single().ShouldContain("w21003=0.3 ");

        // Wherever the unit stands, it is that of the figures below it.
        string[] forms =
        [
            "小时数据报表\n站点,时间,SO2,NO2,风速\n,,mg/m3,(MG/M3),km/h\nF1,2026-11-10 01:00,０.０１２,3×10⁻²,18",
            "站点,时间,浓度(mg/m3),,风速\n,,SO2,NO2,\nF1,2026-11-10 02:00,0.012,0.03,5",
            "站点,时间,SO2(mg/m3),,二氧化氮(㎍/㎥),,风速\n,,浓度,分指数,浓度,分指数,\nF1,2026-11-10 03:00,0.012,4,30,15,5",
            "站点,日期,时间,SO2(mg/m^3),NO2,风速\nF1,2026-11-10,4:00,0.012,30,5",
            "站点,日期,时间,SO2,NO2,风速\nF1,2026-11-10,2026-11-10 05:00,12,30,5",
            "站点,时间,监测结果(mg/m3),,\n,,SO2,NO2,风速\nF1,2026-11-10 06:00,0.012,0.03,5",
        ];
        foreach (var form in forms)
        {
            batch = await Hours(form);
            Lists.Faults(batch).ShouldBeEmpty(form);
            await engineer.TakeIn(batch);
        }
        (await Counting(air))[2..].ShouldBe(Enumerable.Range(1, forms.Length).Select(hour => $"10 0{hour} a01007=5 a21004=30 a21026=12"));
        foreach (var form in new[] { "站点,时间,风速(ft/s)\nF1,2026-11-11 01:00,18", "站点,时间,风速,SO2\n,,ft/s,mg/m3\nF1,2026-11-11 01:00,18,0.012" })
            Lists.Faults(await Hours(form)).ShouldHaveSingleItem().ShouldContain("单位ft/s不能换算");
        await engineer.TakeIn(
            await Lists.AsPage(
                engineer,
                "site-values-water",
                "断面,采样日期,时间含义,汞,镉(μg/L),电导率(mS/m),石油类\nF2,2026-11-06,手工采样,4.00E-05L,4×10⁻²L,35.2,ND(0.01)"
            )
        );
        (await Counting(water, SitePeriod.Sample))[^1].ShouldBe("06 00 w01014=352 w20142=0.00002 w20143=0.00002 w22001=0.005");

        Task<JsonElement> Hours(string table) =>
            Lists.AsPage(engineer, "site-values-air", Encoding.UTF8.GetBytes(table), "表.csv", new() { ["given"] = """{"时间含义":"小时开始"}""" });
    }

    [Fact]
    public async Task A_time_may_stand_in_four_columns_and_a_missing_unit_is_chosen()
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        var id = await Register(engineer, "Y1", "air");
        var table = Encoding.UTF8.GetBytes("year,month,day,hour,CO,station\n2026,10,24,0,900,Y1\n2026,11,2,13,100,Y1\n2026,2,30,1,800,Y1\n,11,3,1,800,Y1");
        var seen = await engineer.PostAsync("/api/imports/site-values-air/columns", Lists.Form(table, "表.csv")).Done();
        (await Upload("kPa").Code()).ShouldBe("import-mapping");
        var batch = await Upload("μg/m³").Done();
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行4 监测时间", "行5 监测时间"]);
        await engineer.TakeIn(batch);
        (await Counting(id)).ShouldBe(["24 00 a21005=0.9", "02 13 a21005=0.1"]);

        Task<HttpResponseMessage> Upload(string unit)
        {
            var mapping = JsonSerializer.Serialize(
                seen.Each("headings", "column")
                    .Select(
                        (column, at) =>
                            new
                            {
                                at,
                                column,
                                unit = at == 4 ? unit : null,
                            }
                    )
            );
            return engineer.PostAsync(
                "/api/imports/site-values-air",
                Lists.Form(
                    table,
                    "表.csv",
                    new()
                    {
                        ["head"] = "1",
                        ["mapping"] = mapping,
                        ["given"] = """{"时间含义":"小时开始"}""",
                    }
                )
            );
        }
    }

    [Fact]
    public async Task The_logger_of_a_site_is_answered_and_heard_and_belongs_to_no_enterprise()
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        var (air, noise, firm) = (
            await Register(engineer, "L1", "air"),
            await Register(engineer, "L2", "noise", division: "611023"),
            await host.NewMonitor(engineer)
        );
        var (mn, other) = (GatewayHosts.NextMn(), GatewayHosts.NextMn());
        var form = new
        {
            version = 1,
            mn,
            password = "abc123",
            labelsEnd = false,
            units = new Dictionary<string, string> { ["a34004"] = "μg/m³" },
        };
        (await engineer.PutAsJsonAsync($"/api/sites/{air}/logger", form with { mn = firm.Mn }).Code()).ShouldBe("site-mn-known");
        await engineer.PutAsJsonAsync($"/api/sites/{air}/logger", form).Done();
        await engineer.PutAsJsonAsync($"/api/sites/{noise}/logger", form with { mn = other, labelsEnd = true, units = [] }).Done();
        (
            await engineer
                .PostAsJsonAsync(
                    $"/api/sources/{firm.Enterprise}/monitors",
                    new
                    {
                        monitor = GatewayHosts.Form(mn),
                        outletId = (string?)null,
                        from = (string?)null,
                    }
                )
                .Refused()
        ).Problem.ToString().ShouldContain("环境质量监测点位");

        using var logger = host.Logger();
        logger.Send(Packet(mn, "22", 1, "a34004-Avg=999", "wrong"));
        logger.Send(Packet(mn, "22", 2, "a34004-Avg=35,a34004-Flag=N;a34002-Avg=60,a34002-Flag=N;a21026-Avg=0.012,a21026-Flag=N;a21005-Avg=9,a21005-Flag=C"));
        logger.Answer()!.ShouldContain("QN=20261118090000002;ST=91;CN=9014");
        logger.Send(Packet(other, "23", 3, "Leq-Data=52.5;LMx-Data=70.1"));
        logger.Answer()!.ShouldContain("CN=9014");
        await Hear();
        // PM10 came as 60 ng/m³, the unit of HJ 212: no instrument measures that.
        (await Counting(air)).ShouldBe(["18 08 a21026=12 a34004=35"]);
        (await Counting(noise)).ShouldBe(["18 07 LMx=70.1 Leq=52.5"]);

        await Send(engineer, air, "hour", "2026-11-18 08:00 a34004=36").Done();
        logger.Send(Packet(mn, "22", 4, "a34004-Avg=35,a34004-Flag=N;a21026-Avg=0.013,a21026-Flag=N"));
        logger.Answer().ShouldNotBeNull();
        await Hear();
        (await Counting(air)).ShouldBe(["18 08 a21026=13 a34004=36"]);

        var packet = $"/api/packets/{Word((await Read(engineer, $"/api/sites/{air}/values/origins?period=hour&at=2026-11-18T00:00:00Z"))[0], "note")}";
        Word(await Read(engineer, packet), "text").ShouldContain("a21026-Avg=0.012");
        using var enterprise = await host.As(Role.Enterprise, "611002", firm.Enterprise);
        (await enterprise.GetAsync(packet)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        host.Services.GetRequiredService<IStations>().All.Select(station => station.Mn).ShouldBe([firm.Mn]);

        static string Packet(string mn, string system, int number, string values, string password = "abc123") =>
            GatewayBench.Frame($"QN=2026111809000000{number};ST={system};CN=2061;PW={password};MN={mn};Flag=5;CP=&&DataTime=20261118080000;{values}&&");

        Task<bool> Hear() =>
            host.InScope(async services =>
            {
                host.Settle();
                await services.GetRequiredService<HearSites>().Run(default);
                return true;
            });
    }

    [Fact]
    public async Task The_other_elements_are_judged_by_their_standards_and_gases_by_none()
    {
        using var engineer = await host.As(Role.MonitoringEngineer, "611024");
        // Day: 15 hours of 50 and one of 70 are 58.6 by energy, though 51.3 by arithmetic. The first night rounds to its limit; the second lacks hours.
        var hours = Enumerable
            .Range(0, 24)
            .Select(later =>
                (
                    At: new DateTime(2026, 11, 1, 6, 0, 0).AddHours(later),
                    Level: later == 0 ? "70"
                    : later < 16 ? "50"
                    : "45.4 LMx=60.1"
                )
            );
        await Measured(
            "noise",
            "residential",
            "hour",
            [.. hours.Select(hour => FormattableString.Invariant($"{hour.At:yyyy-MM-dd HH:mm} Leq={hour.Level}")), "2026-11-02 23:00 Leq=80"]
        );
        var noise = await Board("noise");
        (Word(noise, "grade", "name"), Word(noise, "says")).ShouldBe(("有超标", "昼间达标0/1，夜间达标1/1，1夜有突发噪声"));
        noise.GetProperty("parts").EnumerateArray().Select(part => part.GetProperty("value").GetDecimal()).ShouldBe([58.6m, 45.4m]);

        await Measured("groundwater", null, "sample", ["2026-03-01 09:00 w01007=700", "2026-09-01 09:00 w01007=450", "2026-09-01 10:00 w01001=8.6"]);
        var well = await Board("groundwater");
        (Word(well, "grade", "name"), Word(well, "on"), Word(well.GetProperty("parts")[0], "limit")).ShouldBe(("Ⅳ类", "2026-09-01", "6.5～8.5"));
        await Measured("soil", "paddy", "sample", ["2026-05-01 09:00 s01001=5.5 s20143=1.6 s20144=81"]);
        Word(await Board("soil"), "says").ShouldBe("镉超过管制值（pH值5.5）");
        await Measured("ecology", null, "sample", ["2024-12-31 00:00 q00001=65", "2025-12-31 00:00 q00002=60 q00003=70 q00004=50 q00005=20"]);
        Word(await Board("ecology"), "says").ShouldBe("生态质量指数63.6，比上一次降低1.4");
        await Measured("greenhouse", null, "hour", ["2026-11-01 00:00 a05001=420", "2026-11-02 00:00 a05001=425"]);
        var gas = await Board("greenhouse");
        (gas.GetProperty("grade").ValueKind, Word(gas, "says")).ShouldBe((JsonValueKind.Null, "二氧化碳平均422.5 ppm"));
        await Register(engineer, "E-none", "hydrocarbons", division: "611024");
        Word(await Board("hydrocarbons"), "says").ShouldBe("该时段没有数据");

        async Task Measured(string kind, string? zone, string period, string[] rows) =>
            await Send(engineer, await Register(engineer, $"E-{kind}", kind, zone, division: "611024"), period, rows).Done();

        async Task<JsonElement> Board(string kind) => (await Read(engineer, $"/api/elements?kind={kind}")).GetProperty("sites").EnumerateArray().Single();
    }

    private static string Word(JsonElement answer, params string[] path) => path.Aggregate(answer, (part, name) => part.GetProperty(name)).GetString()!;

    // What other modules read: day, hour and values.
    private async Task<List<string>> Counting(string id, SitePeriod period = SitePeriod.Hour)
    {
        var now = host.Clock.GetUtcNow();
        var readings = await host.InScope(services => services.GetRequiredService<ISites>().Readings([id], period, now.AddDays(-30), now, default));
        return
        [
            .. from reading in readings
            let values = reading
                .Values.OrderBy(pair => pair.Key, StringComparer.Ordinal)
                .Select(pair => FormattableString.Invariant($"{pair.Key}={pair.Value:0.######}"))
            select FormattableString.Invariant($"{BeijingTime.ClockOf(reading.At):dd HH} {string.Join(' ', values)}"),
        ];
    }
}

[Trait("run", "quick")]
public sealed class SiteOnSqlite(SqliteHost host) : SiteTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SiteOnPostgres(PostgresHost host) : SiteTests(host), IClassFixture<PostgresHost>;
