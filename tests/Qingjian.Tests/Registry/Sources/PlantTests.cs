using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Imports;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Sources;

/// <summary>One company has several plants, and lists leave out what papers need.</summary>
[Drives(typeof(SisterPlants), typeof(ListedSources), typeof(PaperLacks))]
public abstract class PlantTests(HostFixture host)
{
    private const string Head = "企业名称,统一社会信用代码,排污许可证编号,区划代码,行业代码,地址,经度,纬度\n";

    [Fact]
    public async Task A_further_plant_is_told_apart_by_permit_or_site_and_a_double_is_refused()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var first = (await Register(engineer, "清流水务一厂", code, $"{code}001X", company: "清流水务有限公司").Done()).Id();
        var second = await Register(engineer, "清流水务二厂", code, $"{code}002X", "611021").Done();
        await Register(engineer, "清流水务三厂", code, null, address: "河东路9号").Done();

        (await Register(engineer, "清流水务老厂", code, $"{code}001X", address: "别处2号").Refused())
            .Problem.Text("title")
            .ShouldContain("已登记为“清流水务一厂”");
        (await Register(engineer, "清流水务公司", code, null).Refused()).Problem.Text("title").ShouldContain("请勿重复登记");
        using var county = await host.Engineer("611021");
        var foreign = (await Register(county, "清流水务四厂", code, $"{code}001X", "611021").Refused()).Problem.Text("title");
        foreign.ShouldContain("其他地区");
        foreign.ShouldNotContain("一厂");

        (await engineer.Read($"/api/sources/{first}")).Each("sisters", "name").ShouldBe(["清流水务二厂", "清流水务三厂"], ignoreOrder: true);
        (await county.Read($"/api/sources/{second.Id()}")).Each("sisters", "name").ShouldBeEmpty();
        (await host.InScope(all => all.GetRequiredService<ISources>().FindEnterprise(second.Id(), default)))!.PartyName.ShouldBe("清流水务有限公司");
        (await engineer.Read("/api/sources/doubles")).ToString().ShouldNotContain(first);

        var merge = $"/api/sources/{second.Id()}/merge";
        (await engineer.PostAsJsonAsync(merge, new { intoId = first, reason = "编号录错" }).Code()).ShouldBe("merge-plants");
        await engineer
            .PostAsJsonAsync(
                merge,
                new
                {
                    intoId = first,
                    reason = "编号录错",
                    samePlant = true,
                }
            )
            .Done();
        (await engineer.Read($"/api/sources/{first}")).Each("sisters", "name").ShouldBe(["清流水务三厂"]);
    }

    [Fact]
    public async Task Another_spelling_of_the_legal_form_makes_no_second_plant_and_plain_codes_need_no_check()
    {
        using var engineer = await host.Engineer();
        // Both check characters of this code are right.
        const string code = "91130200699229617X";
        var clean = await Lists.AsPage(engineer, "enterprises", $"{Head}南岭水泥有限公司,{code},{code}001P,611002,3011,工业路1号,109.93865,33.87036\n");
        clean.GetProperty("counts").GetProperty("toCheck").GetInt32().ShouldBe(0, clean.ToString());
        await engineer.TakeIn(clean);

        var respelt = $"{Head}南岭水泥有限责任公司,{code},,611021,3011,城关街道北环路,,\n";
        var counts = (await Lists.AsPage(engineer, "enterprises", respelt)).GetProperty("counts");
        (counts.GetProperty("added").GetInt32(), counts.GetProperty("known").GetInt32()).ShouldBe((0, 1));
        (await Register(engineer, "南岭水泥股份有限公司", code, null, address: "北环路9号").Refused()).Problem.Text("title").ShouldContain("请勿重复登记");
    }

    [Fact]
    public async Task Lists_and_other_platforms_name_a_plant_by_name_or_permit_and_are_told_which_there_are()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var plants = $"{Head}碧源一厂,{code}(01）,{code}001X,611002,4620,,,\n碧源二厂,-,{code}002X,611002,4620,,,\n";
        (await engineer.TakeIn(await Lists.AsPage(engineer, "enterprises", plants))).GetProperty("taken").GetInt32().ShouldBe(2);

        var again = await Lists.AsPage(
            engineer,
            "enterprises",
            $"{plants}碧源三厂,{code},{code}003X,611002,4620,,,\n碧源,{code},,611002,4620,,,\n",
            changes: true
        );
        Lists.Faults(again).ShouldHaveSingleItem().ShouldStartWith("行5 统一社会信用代码");
        again.GetProperty("rows").EnumerateArray().Take(2).ShouldAllBe(row => row.GetProperty("changes").GetArrayLength() == 0);

        var outlets = await Lists.AsPage(
            engineer,
            "outlets",
            $"企业代码或名称,排放口编号,排放口名称,介质\n{code},DW001,总排口,废水\n{code}002X,DW001,总排口,废水\n碧源一厂,DW001,总排口,废水\n"
        );
        Lists.Faults(outlets).ShouldHaveSingleItem().ShouldContain($"有2个厂区：“碧源一厂”（{code}001X）、“碧源二厂”（{code}002X）");
        var listed = await Lists.AsPage(
            engineer,
            "listings",
            $"企业名称,统一社会信用代码,名录类别,年度,依据文件\n碧源二厂,{code},水环境,2026,名录\n碧源,{code},水环境,2026,名录\n"
        );
        Lists.Faults(listed).ShouldHaveSingleItem().ShouldContain("有2个厂区");
    }

    [Fact]
    public async Task A_double_stays_handed_back_once_the_row_that_it_doubles_is_in()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var batch = await Lists.AsPage(
            engineer,
            "enterprises",
            $"{Head}大地循环公司,{code},,611002,3011,,,\n宁夏大地循环公司,{code},,611002,4620,,,\n",
            changes: true
        );
        Lists.Faults(await engineer.TakeIn(batch)).ShouldHaveSingleItem().ShouldContain("与第2行的信用代码重复");
        (await engineer.TakeIn(batch)).GetProperty("taken").GetInt32().ShouldBe(1);
        (await engineer.Read("/api/sources?q=大地循环")).Each("items", "name").ShouldBe(["大地循环公司"]);
    }

    [Fact]
    public async Task A_class_behind_its_standard_is_read_with_its_hyphen_and_brackets_and_says_whether_the_unit_is_new()
    {
        using var engineer = await host.Engineer();
        await engineer.TakeIn(await Lists.AsPage(engineer, "enterprises", $"{Head}河滨电厂,{RegistryHosts.NextCreditCode()},,611002,4411,,,\n"));
        var outlets = await Lists.AsPage(
            engineer,
            "outlets",
            "企业代码或名称,排放口编号,排放口名称,介质,执行标准\n河滨电厂,DA001,1号烟囱,废气,GB 13223-2011 火电-燃煤锅炉(现有)\n"
        );
        Lists.Faults(outlets).ShouldBeEmpty();
        outlets.GetProperty("rows")[0].Each("stored", "value").ShouldContain("火电-燃煤锅炉(现有)");
    }

    [Fact]
    public async Task A_class_that_fits_several_names_them_and_a_logger_takes_the_medium_of_its_outlet()
    {
        using var engineer = await host.Engineer();
        await engineer.TakeIn(await Lists.AsPage(engineer, "enterprises", $"{Head}河东电厂,{RegistryHosts.NextCreditCode()},,611002,4411,,,\n"));
        var outlets = await Lists.AsPage(
            engineer,
            "outlets",
            """
            企业代码或名称,排放口编号,排放口名称,介质,执行标准,标准类别,新建或现有
            河东电厂,DA001,1号烟囱,废气,GB 13223-2011 燃煤锅炉,,
            河东电厂,DA002,2号烟囱,废气,GB 13223-2011,火电-燃煤锅炉(现有),新建
            河东电厂,DA003,3号烟囱,废气,GB 13223-2011,火电-燃煤锅炉(现有),
            河东电厂,DW001,总排口,废水,,,
            """
        );
        var rows = outlets.GetProperty("rows");
        rows[0].Each("faults", "message").Single().ShouldMatch("请填写其中之一：.*火电-燃煤锅炉.现有.");
        rows[0].Each("notes", "message").ShouldBeEmpty();
        rows[1].Each("faults", "message").Single().ShouldContain("请填写“现有”");
        (await engineer.TakeIn(outlets)).GetProperty("taken").GetInt32().ShouldBe(2);

        var loggers = await Lists.AsPage(
            engineer,
            "monitors",
            "企业代码或名称,设备标识MN,设备名称,排放口编号\n河东电厂,611002HEDONG000000000001,水,DW001\n河东电厂,611002HEDONG000000000002,气,DA003\n河东电厂,611002HEDONG000000000003,备用,\n"
        );
        Lists.Faults(loggers).ShouldHaveSingleItem().ShouldContain("或填写排放口编号");
        (await engineer.TakeIn(loggers)).GetProperty("taken").GetInt32().ShouldBe(2);
    }

    [Fact]
    public async Task A_mistyped_code_is_not_completed_but_that_of_the_permit_is_offered()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        var list = await Lists.AsPage(
            engineer,
            "enterprises",
            $"{Head}错码甲厂,91640205750828907P,{code}001P,611002,4411,,,\n错码乙厂,91640205750828907P,,611002,4411,,,\n"
        );
        var faults = Lists.Faults(list);
        faults.ShouldAllBe(fault => fault.Contains("有误") && !fault.Contains("应为"));
        faults.Select(fault => fault.Contains(code, StringComparison.Ordinal)).ShouldBe([true, false]);
    }

    [Fact]
    public async Task The_county_comes_from_coordinate_or_address_and_is_said()
    {
        using var engineer = await host.Engineer();
        var list = $"{Head}按坐标厂,,,商洛,3011,,110.88,33.53\n按地址厂,,,,3011,陕西商洛市丹凤县商镇8号,,\n看不出厂,,,,3011,商州路1号,,\n";
        var batch = await Lists.AsPage(engineer, "enterprises", list);
        var notes = batch.GetProperty("rows").EnumerateArray().Select(row => string.Concat(row.Each("notes", "message"))).ToList();
        notes[0].ShouldContain("已按坐标定为商洛市商南县");
        notes[1].ShouldContain("已按地址定为商洛市丹凤县");
        notes[2].ShouldContain("仅填写到商洛市");
        await engineer.TakeIn(batch);

        var later = await Lists.AsPage(engineer, "enterprises", $"{Head}按地址厂,,,商洛市,3011,,,\n", changes: true);
        later.GetProperty("rows")[0].GetProperty("changes").GetArrayLength().ShouldBe(0);
        (await engineer.Read("/api/sources?q=按地址厂")).Each("items", "division").ShouldBe(["611022"]);
    }

    [Fact]
    public async Task What_papers_lack_is_listed_and_completed_through_the_exported_sheet()
    {
        using var engineer = await host.Engineer();
        var (code, found) = (RegistryHosts.NextCreditCode(), RegistryHosts.NextCreditCode());
        await engineer.TakeIn(
            await Lists.AsPage(engineer, "enterprises", $"{Head}补全药业有限公司（望远）,{code},,611002,3011,,,\n补全砖厂,-,,611002,3011,,,\n")
        );
        var before = await Step();
        var lacks = (await engineer.Read("/api/sources/incomplete?q=补全")).GetProperty("items").EnumerateArray();
        lacks
            .Select(row => string.Join('、', row.GetProperty("lacks").EnumerateArray()))
            .ShouldBe(["营业执照名称、地址、法定代表人", "统一社会信用代码、地址、法定代表人"], ignoreOrder: true);
        before.Lacks.ShouldHaveSingleItem().Path.ShouldBe("/sources/incomplete");

        var sheet = await engineer.GetStringAsync("/api/sources/incomplete/export?q=补全&format=csv");
        var filled = sheet
            .Replace($"{code},,,,", $"{code},补全药业有限公司,望远路1号,王五,", StringComparison.Ordinal)
            .Replace("法定代表人,,,,,", $"法定代表人,{found},,窑厂路2号,赵六,", StringComparison.Ordinal);
        var batch = await Lists.AsPage(engineer, "enterprises", filled, changes: true);
        Lists.Faults(batch).ShouldBeEmpty();
        await engineer.TakeIn(batch);

        (await engineer.Read("/api/sources/incomplete?q=补全")).GetProperty("total").GetInt32().ShouldBe(0, filled);
        var after = await Step();
        (after.Ready, after.Of).ShouldBe((before.Ready + 2, before.Of));
    }

    private Task<OpeningPart> Step() =>
        host.InScope(async all => (await all.GetServices<IOpeningSource>().OfType<SourcesOpening>().Single().Read(default)).Single());

    private static Task<HttpResponseMessage> Register(
        HttpClient who,
        string name,
        string code,
        string? permit,
        string division = "611002",
        string address = "测试路1号",
        string? company = null
    )
    {
        var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise(name, code, division))!;
        (form["permitNo"], form["address"], form["legalName"]) = (permit, address, company);
        return who.PostAsJsonAsync("/api/sources", form);
    }
}

[Trait("run", "full")]
public sealed class PlantOnSqlite(SqliteHost host) : PlantTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PlantOnPostgres(PostgresHost host) : PlantTests(host), IClassFixture<PostgresHost>;

/// <summary>An installation without any source.</summary>
[Trait("run", "quick")]
public sealed class NoSourcesTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task The_guide_asks_for_the_list_of_firms_but_no_case_waits_for_it()
    {
        var empty = await host.InScope(all => all.GetServices<IOpeningSource>().OfType<SourcesOpening>().Single().Read(default));
        empty.Single().Lacks.ShouldHaveSingleItem().Stops.ShouldBeNull();
    }
}

/// <summary>The published list of the key units of 银川市.</summary>
[Trait("run", "full")]
public sealed class RealSourcesTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string KeyUnits = "../reference-data/key_units_ningxia.csv";

    [FactWithShared(KeyUnits)]
    public async Task The_list_comes_in_but_for_a_wrong_code_and_a_double()
    {
        var lines = await File.ReadAllLinesAsync(SharedData.PathOf(KeyUnits));
        var list = string.Join('\n', lines.Where((line, at) => at == 0 || line.Contains(",银川,", StringComparison.Ordinal)));
        using var engineer = await host.Engineer("640100");
        var batch = await Lists.AsPage(engineer, "enterprises", Encoding.UTF8.GetBytes(list), "名录.csv", new() { ["changes"] = "true" });

        var faults = Lists.Faults(batch);
        faults.Count.ShouldBe(2, string.Join('\n', faults));
        faults[0].ShouldContain("现为19位");
        faults[1].ShouldContain("信用代码重复");
        (await engineer.TakeIn(batch)).GetProperty("taken").GetInt32().ShouldBe(67);
        (await engineer.Read("/api/sources?q=91640000564143891B")).GetProperty("total").GetInt32().ShouldBe(3);
    }
}
