using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Registry;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>Permits, results and vehicles as other systems list them.</summary>
[Trait("run", "full")]
public sealed class OtherSystemsListTests(SqliteHost host) : IClassFixture<SqliteHost>, IAsyncLifetime
{
    private const string Reported = "reported-faults-3",
        Firm = "演示丹凤怀远热力有限公司";

    private HttpClient engineer = null!;

    public async ValueTask InitializeAsync()
    {
        host.Clock.SetBeijing(2026, 12, 10, 10);
        engineer = await host.Engineer();
        if ((await engineer.Read("/api/sources?q=怀远")).GetProperty("total").GetInt32() > 0)
            return;
        await engineer.NewEnterprise(Firm);
        await Take("outlets", $"企业名称,排放口编号,排放口名称,介质\n{Firm},DA001,1号锅炉排气筒,废气");
    }

    public ValueTask DisposeAsync()
    {
        engineer.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_term_in_one_cell_gives_both_days()
    {
        string[] terms =
        [
            "自2022年01月05日起至2027年01月04日止",
            "2022.1.5-2027.1.4",
            "2022/01/05 ～ 2027/01/04",
            "2022-01-05 - 2027-01-04",
            "2022-01-05至长期",
        ];
        const string head = "单位名称,许可证编号,管理类别,有效期";
        await Take("entry-permit", string.Join('\n', terms.Select((term, at) => $"{Firm},91611022TTX90H1F0010{at}V,重点管理,{term}").Prepend(head)));
        (await Permits("TTX90H1F0010")).ShouldBe([.. Enumerable.Repeat("2022-01-05 2027-01-04", 4), "2022-01-05 "]);
        var turned = await Lists.AsPage(engineer, "entry-permit", $"{head}\n{Firm},91611022TTX90H1F00200V,重点管理,2027-01-04至2022-01-05");
        Lists.Faults(turned).ShouldHaveSingleItem().ShouldContain("止日早于起日");
    }

    [Fact]
    public async Task The_converted_value_is_kept_beside_the_measured_one_and_is_the_one_that_is_compared()
    {
        await Take(
            "results",
            $"""
            企业名称,排放口编号,采样时间,监测项目,实测浓度,排放浓度,标准限值
            {Firm},DA001,2025-03-01,二氧化硫,40,80,50
            {Firm},DA001,2025-03-02,二氧化硫,60,45,50
            {Firm},DA001,2025-03-03,二氧化硫,60,/,50
            {Firm},DA001,2025-03-04,二氧化硫,3L,<6,50
            """
        );
        (await Results(2025)).ShouldBe(["40 80 True", "60 45 False", "60  True", "低于3 低于6 False"]);
        var again = await Lists.AsPage(engineer, "results", await engineer.GetStringAsync("/api/manual-results/export?format=csv&from=2025-01-01"), true);
        Lists.Faults(again).ShouldBeEmpty();
        again.GetProperty("rows").EnumerateArray().Sum(row => row.GetProperty("changes").GetArrayLength()).ShouldBe(0);
    }

    [Fact]
    public async Task One_number_on_two_kinds_of_plate_is_two_vehicles()
    {
        await Take("vehicles", "车牌号,车型\n陕H55001,重型货车");
        await Take("vehicles", "车牌号,号牌种类,检测日期,检测结果\n陕H55001,01,2026-05-06,不合格\n陕H55001,小型汽车号牌,2026-05-07,合格");
        await Take("vehicles", "车牌号,车牌颜色,检测日期,检测结果\n陕H55001,蓝色,2026-06-07,合格");
        (await Vehicles("陕H55001")).ShouldBe(["陕H55001 False", "陕H55001（小型汽车） True"]);
        var unsaid = await Lists.AsPage(engineer, "vehicles", "车牌号,检测日期,检测结果\n陕H55001,2026-07-01,合格");
        Lists.Faults(unsaid).ShouldHaveSingleItem().ShouldContain("大型汽车、小型汽车等多种号牌");

        await engineer
            .PostAsJsonAsync(
                "/api/vehicles",
                new
                {
                    plate = "陕H55001（小型汽车）",
                    checkedOn = "2026-08-01",
                    result = "不合格",
                }
            )
            .Done();
        (await Vehicles("陕H55001（小型汽车）")).ShouldBe(["陕H55001 False", "陕H55001（小型汽车） False"]);
        var back = await Lists.AsPage(engineer, "vehicles", await engineer.GetStringAsync("/api/vehicles/export?format=csv&q=陕H55001"));
        Lists.Faults(back).ShouldBeEmpty();
    }

    [Fact]
    public async Task While_the_medium_is_asked_nothing_is_said_to_disagree_with_it()
    {
        var batch = await Lists.AsPage(engineer, "outlets", $"企业名称,排放口编号,排放口名称,介质,监测因子\n{Firm},DA002,2号排气筒,有组织,二氧化硫");
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldStartWith("行2 介质");
    }

    [Theory]
    [InlineData("怀远热力公司")]
    [InlineData("怀远热力有限责任公司")]
    [InlineData("ＨＹＲＬ")]
    public async Task A_firm_is_found_by_its_customary_name(string typed)
    {
        (await engineer.Read($"/api/search?q={typed}")).EnumerateArray().Select(hit => hit.Text("title")).ShouldBe([Firm]);
        (await engineer.Read($"/api/sources?q={typed}")).Each("items", "name").ShouldBe([Firm]);
    }

    [FactWithShared(Reported)]
    public async Task The_reported_lists()
    {
        await Take("entry-permit", await Shared("permits-term-in-one-cell"));
        (await Permits("TTX90H1F00002V")).ShouldBe(["2023-06-30 2028-06-29"]);
        await Take("results", await Shared("results-measured-and-converted"));
        (await Results(2024)).ShouldBe(["200 400 True"]);
        await Take("vehicles", await Shared("vehicles-same-number-two-plates"));
        (await Vehicles("陕H7K345")).ShouldBe(["陕H7K345 False", "陕H7K345（小型汽车） True"]);

        static Task<string> Shared(string name) => File.ReadAllTextAsync(SharedData.PathOf($"{Reported}/{name}.csv"));
    }

    [Fact]
    public async Task A_list_adds_its_tags_and_takes_away_nothing_of_which_it_does_not_speak()
    {
        await Take("enterprises", "企业名称,无代码,区划代码,乡镇,行业代码,标签\n只增不减厂,是,611002,沙河子镇,3011,重点排污单位、水泥");
        (await Changed("enterprises", "企业名称,区划代码,管理类别\n只增不减厂,商州区,重点管理")).ShouldBe(["重点排污单位、水泥、排污许可重点管理"]);
        (await Changed("enterprises", "企业名称,名录类别\n只增不减厂,大气环境")).ShouldBe(["重点排污单位、水泥、排污许可重点管理、大气环境"]);
        await Changed("enterprises", "企业名称,管理类别\n只增不减厂,简化");
        await Changed("enterprises", "企业名称,管理类别\n只增不减厂,一般监管");
        var firm = (await Items("/api/sources?q=只增不减厂")).Single();
        firm.GetProperty("tags").EnumerateArray().Select(tag => tag.GetString()).ShouldBe(["重点排污单位", "水泥", "大气环境", "排污许可简化管理", "一般监管"]);
        firm.Text("divisionName").ShouldContain("沙河子");

        const string line = "\"110.1 33.8, 110.2 33.7\"";
        await Take("rivers", $"河段编码,水体名称,下游河段,数据出处,坐标\nZJ-01,只增河,ZJ-02,水利局,{line}");
        (await Changed("rivers", $"河段编码,坐标\nZJ-01,{line}")).ShouldBeEmpty();
        (await Changed("rivers", $"河段编码,下游河段,坐标\nZJ-01,0,{line}")).ShouldBe([""]);

        const string head = "企业名称,排放口编号,采样时间,监测项目,实测浓度",
            sample = $"{Firm},DA001,2021-03-01,二氧化硫";
        await Take("results", $"{head},排放浓度,标准限值,报告编号\n{sample},40,80,50,报告1号");
        (await Changed("results", $"{head}\n{sample},40")).ShouldBeEmpty();
        (await Changed("results", $"{head}\n{sample},60")).ShouldBe(["60", ""], "the limit still holds, and the converted value was that of 40");

        var permit = $"{Firm},91611022TTX90H1F00300V,重点管理,2022-01-05至2027-01-04";
        await Take("entry-permit", $"单位名称,许可证编号,管理类别,有效期,备注\n{permit},原件在档案室");
        await Changed("entry-permit", $"单位名称,许可证编号,管理类别,有效期\n{permit.Replace("重点", "简化", StringComparison.Ordinal)}");
        var stored = await host.InScope(all => all.GetRequiredService<RegistryDb>().Entries.SingleAsync(entry => entry.Name.EndsWith("00300V")));
        (stored.Note, stored.Answers.Values.Contains("简化管理")).ShouldBe(("原件在档案室", true));
    }

    // The new values of what a table of one row changes.
    private async Task<List<string>> Changed(string kind, string table)
    {
        var batch = await Lists.AsPage(engineer, kind, table, changes: true);
        Lists.Faults(batch).ShouldBeEmpty();
        List<string> values = [.. batch.GetProperty("rows")[0].Each("changes", "to")];
        if (values.Count > 0)
            await engineer.TakeIn(batch);
        return values;
    }

    private async Task Take(string kind, string table)
    {
        var batch = await Lists.AsPage(engineer, kind, table);
        Lists.Faults(batch).ShouldBeEmpty();
        await engineer.TakeIn(batch);
    }

    private async Task<IEnumerable<JsonElement>> Items(string path) => (await engineer.Read(path)).GetProperty("items").EnumerateArray();

    private async Task<IEnumerable<string>> Permits(string number) =>
        (await Items($"/api/entries?kind=permit&sort=name&q={number}")).Select(row =>
            $"{row.GetProperty("from")} {(row.GetProperty("answers").TryGetProperty("valid_to", out var last) ? last : "")}"
        );

    private async Task<IEnumerable<string>> Results(int year) =>
        (await Items($"/api/manual-results?sort=sampledAt&from={year}-01-01&to={year}-12-31")).Select(row =>
            $"{row.GetProperty("valueText")} {row.GetProperty("convertedText")} {row.GetProperty("reportedExceeded")}"
        );

    private async Task<IEnumerable<string>> Vehicles(string plate) =>
        (await Items($"/api/vehicles?q={plate}")).Select(row => $"{row.Id()} {row.GetProperty("passed")}");
}
