using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Sources;

[Drives(typeof(EnterpriseActions), typeof(OutletActions))]
public abstract class SourceTests(HostFixture host)
{
    [Fact]
    public async Task An_enterprise_is_registered_found_by_half_a_name_initials_and_code_and_shows_its_history()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var id = (await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("商州乐山水泥有限公司", code, lon: 109.99, lat: 34.02)).Done()).Id();

        foreach (var q in new[] { "乐山水泥", "商州　水泥 公司", "乐山水泥\u200B", "lssn", "yssn", code[..12].ToLowerInvariant() })
        {
            var hits = await engineer.GetAsync($"/api/search?q={Uri.EscapeDataString(q)}").Done();
            hits.EnumerateArray().Select(h => h.GetProperty("id").GetString()).ShouldContain(id, q);
        }
        var history = await engineer.GetAsync($"/api/sources/{id}/history").Done();
        history.EnumerateArray().Single().GetProperty("title").GetString().ShouldBe("登记企业商州乐山水泥有限公司");
        var file = await engineer.GetAsync($"/api/sources/{id}").Done();
        file.GetProperty("contactPhone").GetString().ShouldBe("139****0001");
        (await engineer.GetAsync("/api/sources/map?q=lssn").Done()).GetProperty("spots").GetArrayLength().ShouldBe(1);
    }

    [Fact]
    public async Task The_columns_of_the_map_hold_each_source_of_the_own_area_and_those_without_a_place_last()
    {
        using var engineer = await host.Engineer();
        var unplaced = await engineer.NewEnterprise("成列1厂");
        var third = (await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("成列3厂", lon: 109.940001, lat: 33.87)).Done()).Id();
        var second = (
            await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("成列2厂", division: "611021", lon: 110.4, lat: 34.25)).Done()
        ).Id();

        var city = await engineer.GetAsync("/api/sources/map/columns?q=成列").Done();
        var group = city.GetProperty("groups").EnumerateArray().Single();
        (city.Text("region"), group.Text("condition"), group.Text("conditionTone")).ShouldBe(("611000", "未联网", "plain"));
        Column<string>(group, "ids").ShouldBe([second, third, unplaced]);
        Column<string>(group, "names").ShouldBe(["成列2厂", "成列3厂", "成列1厂"]);
        Column<int>(group, "longitudes").ShouldBe([110_400_000, 109_940_001]);
        Column<int>(group, "latitudes").ShouldBe([34_250_000, 33_870_000]);
        Column<int>(group, "divisions")
            .Select(number => Column<string>(city, "divisionNames")[number])
            .ShouldBe([NameOf("611021"), NameOf("611002"), NameOf("611002")]);

        var boxed = await engineer.GetAsync("/api/sources/map/columns?q=成列&box=109.9,33.8,110,33.9").Done();
        Column<string>(boxed.GetProperty("groups").EnumerateArray().Single(), "names").ShouldBe(["成列3厂"]);
        foreach (var box in new[] { "109.9,33.8,110", "109.9,33.8,110,NaN" })
            (await engineer.GetAsync($"/api/sources/map/columns?box={box}")).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);

        using var county = await host.Engineer("611021");
        var own = await county.GetAsync("/api/sources/map/columns?q=成列").Done();
        Column<string>(own.GetProperty("groups").EnumerateArray().Single(), "ids").ShouldBe([second]);
        (await county.GetAsync("/api/sources/map/columns?q=成列&division=611002").Done()).GetProperty("groups").GetArrayLength().ShouldBe(0);

        string NameOf(string division) => host.Services.GetRequiredService<Divisions>().NameOf(division);
        static T[] Column<T>(JsonElement of, string name) => of.GetProperty(name).Deserialize<T[]>()!;
    }

    [Fact]
    public async Task The_list_of_a_past_day_shows_and_filters_what_was_known_then()
    {
        host.Clock.SetBeijing(2026, 9, 1, 10);
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("昔日水泥厂");
        await engineer.PostAsJsonAsync($"/api/sources/{id}/outlets", RegistryHosts.Outlet("DA001")).Done();
        host.Clock.SetBeijing(2026, 9, 10, 10);
        using var later = await host.Engineer();
        var code = (await later.GetAsync($"/api/sources/{id}").Done()).Text("creditCode");
        await later.PutAsJsonAsync($"/api/sources/{id}", RegistryHosts.Enterprise("昔日新材料厂", code, division: "611021", version: 1)).Done();
        await later.NewEnterprise("昔日后来厂");

        (await Names("on=2026-09-05")).ShouldBe(["昔日水泥厂"]);
        (await Names("on=2026-09-05&division=611002&medium=air&industry=C&tag=重点排污单位&state=operating")).ShouldBe(["昔日水泥厂"]);
        (await Names("on=2026-09-05&division=611021")).ShouldBeEmpty();
        (await Names("on=2026-09-05&medium=water")).ShouldBeEmpty();
        (await Names("on=2026-08-31")).ShouldBeEmpty();
        (await Names("on=2026-09-10&sort=-name")).ShouldBe(["昔日新材料厂", "昔日后来厂"], ignoreOrder: true);
        (await Names("division=611021")).ShouldBe(["昔日新材料厂"]);
        using var sheet = await later.GetAsync($"/api/sources/export?format=csv&columns=name,airOutlets&on=2026-09-05&q={Uri.EscapeDataString("昔日")}");
        var text = await sheet.Content.ReadAsStringAsync();
        text.ShouldContain("昔日水泥厂,1");
        text.ShouldNotContain("昔日新材料厂");

        // The county it moved to later sees nothing of the time before.
        using var county = await host.Engineer("611021");
        (await county.GetAsync($"/api/sources?on=2026-09-05&q={Uri.EscapeDataString("昔日")}").Done()).GetProperty("total").GetInt32().ShouldBe(0);
        host.Clock.SetBeijing(2026, 9, 1, 10);

        async Task<List<string>> Names(string how) =>
            [
                .. (await later.GetAsync($"/api/sources?q={Uri.EscapeDataString("昔日")}&{how}").Done())
                    .GetProperty("items")
                    .EnumerateArray()
                    .Select(row => row.Text("name")),
            ];
    }

    [Fact]
    public async Task A_permit_number_typed_otherwise_is_put_right_and_says_so()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var firm = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise("商州许可证水泥厂", code, lon: 109.99, lat: 34.02))!.AsObject();
        firm["permitNo"] = $"{code.ToLowerInvariant()}-001p";
        var saved = await engineer.PostAsJsonAsync("/api/sources", firm).Done();
        saved
            .GetProperty("notes")
            .EnumerateArray()
            .Select(note => note.GetProperty("message").GetString()!)
            .ShouldContain(note => note.Contains($"规范为“{code}001P”", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_note_keeps_its_lines_and_a_pasted_name_stands_on_one()
    {
        using var engineer = await host.Engineer();
        var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise("两行名称\r\n造纸厂"))!;
        form["note"] = "夜间生产\n周日检修";
        var file = await engineer.GetAsync($"/api/sources/{(await engineer.PostAsJsonAsync("/api/sources", form).Done()).Id()}").Done();
        (file.Text("name"), file.Text("note")).ShouldBe(("两行名称造纸厂", "夜间生产\n周日检修"));
    }

    [Fact]
    public async Task Wrong_entries_are_named_by_field()
    {
        using var engineer = await host.Engineer();
        var (status, problem) = await engineer
            .PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("坏码厂", "91130200699229617A", lon: 110.88, lat: 33.53))
            .Refused();
        status.ShouldBe(422);
        var errors = problem.GetProperty("errors");
        errors.GetProperty("creditCode")[0].GetString()!.ShouldContain("有误");
        errors.GetProperty("longitude")[0].GetString()!.ShouldContain("商南县");
    }

    [Fact]
    public async Task A_place_without_a_loaded_border_says_so_and_never_that_it_is_right()
    {
        using var nation = await host.Engineer("000000");
        var saved = await nation.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("北京测试厂", division: "110101", lon: 116.4, lat: 39.9)).Done();
        saved.GetProperty("notes")[0].GetProperty("message").GetString()!.ShouldStartWith("未核对");
    }

    [Fact]
    public async Task A_foreign_enterprise_looks_missing_and_a_foreign_division_is_refused()
    {
        using var engineer = await host.Engineer();
        using var county = await host.Engineer("611021");
        var id = await engineer.NewEnterprise("商州边界厂");
        (await county.GetAsync($"/api/sources/{id}").Refused()).Status.ShouldBe(404);
        (await county.GetAsync("/api/search?q=sz边").Done()).GetArrayLength().ShouldBe(0);
        (await county.PutAsJsonAsync($"/api/sources/{id}", RegistryHosts.Enterprise("商州边界厂", version: 1)).Refused()).Status.ShouldBe(404);
        (await county.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("越界厂", division: "611002")).Refused())
            .Problem.GetProperty("errors")
            .TryGetProperty("division", out _)
            .ShouldBeTrue();
        using var plant = await host.As(Role.Enterprise, "611002", id);
        (await plant.GetAsync("/api/sources").Done()).GetProperty("total").GetInt32().ShouldBe(1);
    }

    [Fact]
    public async Task Of_two_who_edit_one_record_the_second_is_told_and_nothing_is_overwritten()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var id = (await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("双改厂", code)).Done()).Id();
        await engineer.PutAsJsonAsync($"/api/sources/{id}", RegistryHosts.Enterprise("双改厂甲", code, version: 1)).Done();
        var (status, problem) = await engineer.PutAsJsonAsync($"/api/sources/{id}", RegistryHosts.Enterprise("双改厂乙", code, version: 1)).Refused();
        status.ShouldBe(409);
        problem.GetProperty("code").GetString().ShouldBe("changed-by-other");
        (await engineer.GetAsync($"/api/sources/{id}").Done()).GetProperty("name").GetString().ShouldBe("双改厂甲");
    }

    [Fact]
    public async Task Limits_hold_from_their_day_and_a_wrong_unit_is_named()
    {
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("限值厂");
        var outlet = (await engineer.PostAsJsonAsync($"/api/sources/{id}/outlets", RegistryHosts.Outlet("DW001", "water")).Done()).Id();
        object Duties(string unit, int version) =>
            new
            {
                factors = new[]
                {
                    new
                    {
                        code = "w01018",
                        unit = "mg/L",
                        decimals = 1,
                    },
                },
                standards = new[]
                {
                    new
                    {
                        standardNo = "GB 18918-2002",
                        category = "城镇污水处理厂-一级A",
                        units = "new",
                        from = "2018-01-01",
                        until = (string?)null,
                    },
                },
                limits = new[]
                {
                    new
                    {
                        code = "w01018",
                        period = "day",
                        lower = (decimal?)null,
                        upper = 40m,
                        unit,
                        basis = "permit",
                        reference = "许可证",
                        from = "2026-01-01",
                        until = (string?)null,
                    },
                },
                version,
            };
        var (_, problem) = await engineer.PutAsJsonAsync($"/api/outlets/{outlet}/duties", Duties("mg/m3", 1)).Refused();
        problem.GetProperty("errors").GetProperty("limits[0].unit")[0].GetString()!.ShouldContain("不能换算");
        await engineer.PutAsJsonAsync($"/api/outlets/{outlet}/duties", Duties("mg/L", 1)).Done();
        // Saved again unchanged: rows give way to rows of the same keys.
        await engineer.PutAsJsonAsync($"/api/outlets/{outlet}/duties", Duties("mg/L", 2)).Done();

        await host.InScope(async services =>
        {
            var sources = services.GetRequiredService<ISources>();
            (await sources.DutiesOf(outlet, new DateOnly(2026, 1, 1), default))!.OwnLimits.Single().Upper.ShouldBe(40m);
            (await sources.DutiesOf(outlet, new DateOnly(2025, 12, 31), default))!.OwnLimits.ShouldBeEmpty();
            var standard = (await sources.DutiesOf(outlet, new DateOnly(2026, 1, 1), default))!.Standards.Single();
            standard.Category.ShouldBe("城镇污水处理厂-一级A");
            (await sources.OutletsUnder(number => number == standard.StandardNo, default)).ShouldContain(outlet);
            // It has no logger.
            (await sources.MonitoredDuties(new DateOnly(2026, 1, 1), default)).Keys.ShouldNotContain(outlet);
            return 0;
        });
        var shown = (await engineer.GetAsync($"/api/sources/{id}").Done()).GetProperty("outlets")[0].GetProperty("inForce");
        shown
            .EnumerateArray()
            .Where(l => l.GetProperty("code").GetString() == "w01018")
            .Select(l => l.GetProperty("text").GetString())
            .ShouldBe(["40", "50"], ignoreOrder: true);
    }
}

[Trait("run", "full")]
public sealed class SqliteSourceTests(SqliteHost host) : SourceTests(host), IClassFixture<SqliteHost>;

/// <summary>A province at the edge of what one map shows.</summary>
[Trait("run", "full")]
public sealed class CrowdedMapTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task Above_300_000_sources_the_map_asks_for_an_area()
    {
        await host.InScope(all =>
            all.GetRequiredService<RegistryDb>()
                .Database.ExecuteSqlRawAsync(
                    """
                    WITH RECURSIVE n(i) AS (SELECT 1000000 UNION ALL SELECT i + 1 FROM n WHERE i < 1300000)
                    INSERT INTO registry_enterprise (id, name, division, industry, address, legal_representative, contact_name, contact_phone, datum,
                      tags, state, note, search_text, created_at, version, kind, since)
                    SELECT i, i, iif(i = 1000000, '611021', '611002'), '', '', '', '', '', 'Cgcs2000', '[]', 'Operating', '', '', 0, 1, 'industry', 0 FROM n
                    """
                )
        );
        using var engineer = await host.Engineer();
        (await (await engineer.GetAsync("/api/sources/map/columns")).Content.ReadAsStringAsync()).ShouldContain("too-many-for-map");
        (await engineer.GetAsync("/api/sources/map/columns?division=611021").Done()).GetProperty("groups")[0].GetProperty("ids").GetArrayLength().ShouldBe(1);
    }
}

[Trait("run", "full")]
public sealed class PostgresSourceTests(PostgresHost host) : SourceTests(host), IClassFixture<PostgresHost>;
