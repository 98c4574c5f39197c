using System.Net;
using Qingjian.Registry.Vehicles;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Vehicles;

[Drives(typeof(VehicleImport), typeof(VehicleActions))]
public abstract class VehicleTests(HostFixture host)
{
    [Fact]
    public async Task A_vehicle_is_found_by_the_beginning_of_its_plate_however_it_is_written()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var list = """
            车牌号,车型,燃料,排放标准,车主,检测日期,检测结果,检测机构
            陕H·12345,重型货车,柴油,国五,王某某,2026-05-06,不合格,演示一号检测站
            陕 h12399,轻型货车,汽油,国六,演示运输有限公司,,,
            陕H1239,重型货车,柴油,国五,,2026-05-06,,
            陕A99999,重型货车,柴油,国四,,2026-01-05,合格,演示二号检测站
            """;
        var batch = await Lists.AsPage(engineer, "vehicles", list);
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行4 检验结论"], batch.ToString());
        await engineer.TakeIn(batch);
        (await Plates(engineer, "陕h 123")).ShouldBe(["陕H12345 王某某", "陕H12399 演示运输有限公司"]);
        (await Plates(engineer, "")).ShouldBe(["陕H12345 王某某"]);

        // Passed in the end; the first inspection stays.
        await engineer.TakeIn(await Lists.AsPage(engineer, "vehicles", "车牌号,检测日期,检测结果\n陕H12345,2026-06-01,合格\n"));
        (await Plates(engineer, "")).ShouldBeEmpty();
        var checks = await engineer.GetAsync($"/api/vehicles/{Uri.EscapeDataString("陕H12345")}/checks").Done();
        checks.EnumerateArray().Select(check => check.Text("on")).ShouldBe(["2026-06-01", "2026-05-06"]);
    }

    [Fact]
    public async Task A_blank_cell_moves_no_vehicle_a_second_look_on_one_day_counts_and_other_counties_keep_theirs()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        await engineer.TakeIn(await Lists.AsPage(engineer, "vehicles", "车牌号,区划代码,检测日期,检测结果\n陕H77001,611021,2026-05-06,不合格\n"));
        await engineer.TakeIn(await Lists.AsPage(engineer, "vehicles", "车牌号,检测日期,检测结果\n陕H77001,2026-05-06,合格\n"));
        var row = (await engineer.GetAsync($"/api/vehicles?q={Uri.EscapeDataString("陕H77001")}").Done()).GetProperty("items")[0];
        (row.Text("division"), row.GetProperty("passed").GetBoolean()).ShouldBe(("611021", true));
        (await engineer.GetAsync($"/api/vehicles/{Uri.EscapeDataString("陕H77001")}/checks").Done()).GetArrayLength().ShouldBe(2);

        const string latestFirst = "车牌号,检测日期,检测结果\n陕H77002,2026-05-06,合格\n陕H77002,2026-05-06,不合格\n";
        await engineer.TakeIn(await Lists.AsPage(engineer, "vehicles", latestFirst));
        (await engineer.GetAsync("/api/vehicles?q=陕H77002").Done()).GetProperty("items")[0].GetProperty("passed").GetBoolean().ShouldBeTrue();

        using var county = await host.Engineer("611002");
        var batch = await Lists.AsPage(county, "vehicles", "车牌号,车型\n陕H77001,重型货车\n");
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("不在管辖范围内，请由当地更新");
    }

    [Fact]
    public async Task A_registered_vehicle_changes_only_when_asked_and_shows_what_would_change()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        await engineer.TakeIn(await Lists.AsPage(engineer, "vehicles", "车牌号,车型,燃料,车主,区划\n陕H88001,重型货车,柴油,王某人,商州区\n"));
        const string other = "车牌号,车型,燃料,检测日期,检测结果\n陕H88001,轻型货车,,2026-05-06,合格\n";
        Lists.Faults(await Lists.AsPage(engineer, "vehicles", other)).ShouldHaveSingleItem().ShouldContain("更改已登记的内容");
        var batch = await Lists.AsPage(engineer, "vehicles", other, changes: true);
        var change = batch.GetProperty("rows")[0].GetProperty("changes").EnumerateArray().ShouldHaveSingleItem();
        (change.Text("from"), change.Text("to")).ShouldBe(("重型货车", "轻型货车"));
        await engineer.TakeIn(batch);
        var row = (await engineer.GetAsync($"/api/vehicles?q={Uri.EscapeDataString("陕H88001")}").Done()).GetProperty("items")[0];
        (row.Text("kind"), row.Text("fuel"), row.Text("checkedOn"), row.Text("division")).ShouldBe(("轻型货车", "柴油", "2026-05-06", "611002"));

        // The list as it was exported changes nothing.
        var back = await Lists.AsPage(engineer, "vehicles", "号牌,类型,燃料,所有人,区划,最近检验,结论\n陕H88001,轻型货车,柴油,王某某,商州区,2026-05-06,合格\n");
        Lists.Faults(back).ShouldBeEmpty(back.ToString());
    }

    [Fact]
    public async Task A_retest_comes_in_with_its_first_test_and_the_list_can_be_taken_back()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var batch = await Lists.AsPage(
            engineer,
            "vehicles",
            "车牌号,排放标准,车主,检测日期,检测结果\n陕H66001,国５,甲车队有限公司,2026/3/1,不合格\n陕H66001,国Ⅴ,,2026年3月9日,合格\n陕H66001,,乙车队有限公司,2026/4/1,合格\n陕H66002、陕H66003,,,,\n"
        );
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行4 号牌号码", "行5 号牌号码"]);
        await engineer.TakeIn(batch);
        var row = (await engineer.GetAsync("/api/vehicles?q=陕H66").Done()).GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        (row.Text("stage"), row.Text("checkedOn"), row.GetProperty("passed").GetBoolean()).ShouldBe(("国五", "2026-03-09", true));
        (await engineer.GetAsync("/api/vehicles/陕H66001/checks").Done()).GetArrayLength().ShouldBe(2);
        await engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "导错了" }).Done();
        (await Plates(engineer, "陕H66")).ShouldBeEmpty();
    }

    [Fact]
    public async Task One_vehicle_is_entered_corrected_found_and_removed_by_hand()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        using var elsewhere = await host.Engineer("611021");
        (await engineer.PostAsJsonAsync("/api/vehicles", new { plate = "陕h55001", checkedOn = "2026-05-06" }).Code()).ShouldBe("vehicle-fault");
        await engineer
            .PostAsJsonAsync(
                "/api/vehicles",
                new
                {
                    plate = "陕h55001",
                    division = "611002",
                    checkedOn = "2026-05-06",
                    result = "合格",
                }
            )
            .Done();
        await engineer.PostAsJsonAsync("/api/vehicles", new { plate = "陕H55001", owner = "演示运输有限公司" }).Done();
        (await Plates(engineer, "陕H55")).ShouldBe(["陕H55001 演示运输有限公司"]);
        (await engineer.GetAsync("/api/vehicles?every=true").Done()).Each("items", "id").ShouldContain("陕H55001");
        (await engineer.GetStringAsync("/api/search?q=陕H55001")).ShouldContain("/vehicles?q=");
        (await elsewhere.PostAsJsonAsync("/api/vehicles/陕H55001/remove", new { reason = "重复" })).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await engineer.PostAsJsonAsync("/api/vehicles/陕H55001/remove", new { reason = "号牌录错" }).Done();
        (await Plates(engineer, "陕H55")).ShouldBeEmpty();
    }

    private static async Task<IEnumerable<string>> Plates(HttpClient client, string begin) =>
        (await client.GetAsync($"/api/vehicles?q={Uri.EscapeDataString(begin)}").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Select(row => $"{row.Id()} {row.Text("owner")}")
            .ToList();
}

[Trait("run", "quick")]
public sealed class VehicleOnSqlite(SqliteHost host) : VehicleTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class VehicleOnPostgres(PostgresHost host) : VehicleTests(host), IClassFixture<PostgresHost>;
