using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Law;
using Qingjian.Tests.Ambient.Sites;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Staff.Equipment;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>What a cell means is what is stored, or the sender is asked.</summary>
[Trait("run", "full")]
public sealed class MeaningTests(SqliteHost host) : IClassFixture<SqliteHost>, IAsyncLifetime
{
    private const string Reported = "reported-faults-2",
        Plant = "演示丹凤古渡污水处理有限公司";

    public async ValueTask InitializeAsync()
    {
        host.Clock.SetBeijing(2026, 12, 10, 10);
        using var engineer = await host.Engineer();
        if ((await engineer.Read("/api/sources?q=古渡")).GetProperty("total").GetInt32() == 0)
            await engineer.PostAsJsonAsync($"/api/sources/{await engineer.NewEnterprise(Plant)}/outlets", RegistryHosts.Outlet("DW001", "water")).Done();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task In_no_list_of_any_import_a_denied_or_qualified_word_becomes_the_choice_that_it_holds()
    {
        var lists = await host.InScope(async services =>
        {
            var all = services.GetRequiredService<EntryLaw>().Now.Entries.SelectMany(kind => kind.Fields).Select(field => field.Choices).ToList();
            foreach (var kind in services.GetServices<IImportKind>())
                all.AddRange((await kind.Columns(default)).Select(column => column.Choices ?? column.Offers));
            return all.FindAll(list => list.Count > 0);
        });
        lists.Count.ShouldBeGreaterThan(60);
        string[] before = ["不", "未", "非", "无", "没", "没有", "否", "欠", "待", "部分", "基本", "疑似"];
        string[] around = ["", "", "均", "暂", "经核查", "使用", "目前"];
        string[] behind = ["已找回", "已解除", "（已取消）"];
        var random = new Random(47);
        foreach (var list in lists)
        foreach (var word in list.OrderBy(_ => random.Next()).Take(12))
        foreach (var turned in before.Select(sign => around[random.Next(around.Length)] + sign + word).Concat(behind.Select(sign => word + sign)))
        {
            list.ElementAtOrDefault(UserInput.MatchChoice(turned, list)).ShouldNotBe(word, turned);
            // Nor the other way round.
            UserInput.MatchChoice(word, [turned]).ShouldBe(-1, turned);
        }
    }

    [FactWithShared(Reported)]
    public async Task Reported_results()
    {
        using var engineer = await host.Engineer();
        await Take(engineer, "results", "results-verdict-words.csv");
        await Take(engineer, "results", "results-above-range.csv");
        (await Results(engineer, "2025")).ShouldBe(["32.5 False", "32.5 False", "32.5 False", "132.5 True", "高于700 "]);
        var batch = await Upload(engineer, "results", "results-ph-became-date.xlsx");
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("“6月9日”是日期");
        batch.GetProperty("rows")[0].GetProperty("cells").EnumerateArray().Select(cell => cell.GetString()).ShouldContain("2025-05-06");
    }

    [Fact]
    public async Task Results_beyond_the_range_are_compared_where_they_can_be_and_come_back_from_their_export()
    {
        using var engineer = await host.Engineer();
        var batch = await Lists.AsPage(
            engineer,
            "results",
            $"""
            企业名称,排放口编号,采样时间,检测项目,检测结果,单位,标准限值
            {Plant},DW001,2026年3月1日下午3点,COD,>700,mg/L（日均值）,50
            {Plant},DW001,2026-03-02,COD,>30,,50
            {Plant},DW001,2026-03-03,氨氮,10L,mg/L(以N计),5
            {Plant},DW001,2026-03-04,粪大肠菌群数,≥2.4E+04,MPN/L,1.0E+03
            采样人：甲某,分析人：乙某,审核：丙某,签发：丁某,日期：2026年3月5日,,
            """
        );
        Lists.Faults(batch).ShouldBeEmpty();
        await engineer.TakeIn(batch);
        (await Results(engineer, "2026")).ShouldBe(["高于700 True", "高于30 ", "低于10 ", "不低于24000 True"]);
        var again = await Lists.AsPage(engineer, "results", await engineer.GetStringAsync("/api/manual-results/export?format=csv&from=2026-01-01"), true);
        Lists.Faults(again).ShouldBeEmpty();
        again.GetProperty("rows").EnumerateArray().Sum(row => row.GetProperty("changes").GetArrayLength()).ShouldBe(0);
    }

    [FactWithShared(Reported)]
    public async Task Reported_values_of_sites()
    {
        using var engineer = await host.Engineer();
        var ends = await SiteDesk.Register(engineer, "A03", "air");
        var filled = await SiteDesk.Register(engineer, "A06", "air", latitude: 33.8);
        var river = await SiteDesk.Register(engineer, "W04", "water", latitude: 33.7);
        await Take(engineer, "site-values-air", "air-hour-24.xlsx");
        await Take(engineer, "site-values-air", "air-times-filled-down.xlsx");
        await Take(engineer, "site-values-water", "water-exponent.csv");
        (await Values(ends, SitePeriod.Hour)).ShouldBe(["02-06 22:00 23", "02-06 23:00 240"]);
        (await Values(filled, SitePeriod.Hour)).ShouldBe(["02-06 12:00 12", "02-06 13:00 13", "02-06 14:00 14"]);
        (await Values(river, SitePeriod.Sample)).ShouldBe(["04-07 10:00 24000"]);

        async Task<IEnumerable<string>> Values(string id, SitePeriod period)
        {
            var (from, until) = (BeijingTime.StartOf(new(2024, 2, 1)), BeijingTime.StartOf(new(2024, 5, 1)));
            var readings = await host.InScope(services => services.GetRequiredService<ISites>().Readings([id], period, from, until, default));
            return readings.Select(each => FormattableString.Invariant($"{BeijingTime.ClockOf(each.At):MM-dd HH:mm} {each.Values.Values.Single():0.##}"));
        }
    }

    [FactWithShared(Reported)]
    public async Task Reported_equipment_complaints_and_questions()
    {
        var team = await host.Unit("支队", "611000", OrganisationKind.Team, 1);
        using var lead = await host.As(Role.EnforcementLead, "611000", organisationId: team);
        var states = Lists.Faults(await Upload(lead, "equipment", "equipment-states.csv"));
        states.Select(fault => fault.Split('：')[0]).ShouldBe(["行2 状态", "行3 状态"]);
        await Take(lead, "equipment", "equipment-price-with-unit.xlsx");
        var device = (await lead.Read("/api/equipment?q=SY-ZB-0201")).GetProperty("items")[0].Id();
        (await lead.Read($"/api/equipment/{device}")).GetRawText().ShouldContain("\"priceFen\":2680000");

        await lead.TakeIn(
            await Lists.AsPage(lead, "complaints", Lists.WithDayOfReceipt(SharedData.PathOf($"{Reported}/complaints-kinds.csv")), "工单.csv", [])
        );
        (await lead.Read("/api/complaints")).Each("items", "kind").ShouldBe(["noise", "noise", "noise"]);

        var course = new
        {
            title = "自动监测数据造假识别",
            kind = "skill",
            tier = "basic",
            hours = 2,
        };
        await lead.PostAsJsonAsync("/api/courses", course).Done();
        Lists
            .Faults(await Upload(lead, "exam-questions", "questions-pictures-in-cells.xlsx"))
            .ShouldContain(fault => fault.Contains("选项B") && fault.Contains("图片"));
    }

    [Fact]
    public async Task Questions_are_answered_by_place_or_text()
    {
        using var centre = await host.As(Role.EnforcementLead, "610100");
        var course = new
        {
            title = "期限",
            kind = "skill",
            tier = "basic",
            hours = 2,
        };
        var id = (await centre.PostAsJsonAsync("/api/courses", course).Done()).Id();
        var batch = await Lists.AsPage(
            centre,
            "exam-questions",
            "课程,题干,选项A,选项B,选项C,答案\n期限,题一,三日,五日,七日,2\n,题二,三日,五日,七日,七日\n,题三,三日,五日,七日,C.七日\n,题四,2,3,5,2\n,题五,三日,五日,七日,C.五日\n"
        );
        Lists.Faults(batch).Select(fault => fault.Split(' ')[0]).ShouldBe(["行5", "行6"]);
        await centre.TakeIn(batch);
        (await centre.Read($"/api/exam-questions?courseId={id}")).Each("items", "solution").ShouldBe(["B", "C", "C"], ignoreOrder: true);
    }

    [Fact]
    public async Task A_plan_keeps_its_measures_in_their_own_words()
    {
        using var engineer = await host.Engineer();
        var list = $"企业名称,黄色预警措施,橙色预警措施,红色预警措施\n{Plant},停止使用国四及以下货车运输,2条生产线停产1条,涉气工序停产\n";
        await engineer.TakeIn(await Lists.AsPage(engineer, "emission-cuts", list));
        var exported = await engineer.GetStringAsync("/api/emission-cuts/export?format=csv");
        exported.ShouldContain("不限产〔停止使用国四及以下货车运输〕,限产50%〔2条生产线停产1条〕,停产〔涉气工序停产〕");
        (await Lists.AsPage(engineer, "emission-cuts", exported)).GetProperty("rows")[0].GetProperty("changes").GetArrayLength().ShouldBe(0);
        var vague = await Lists.AsPage(engineer, "emission-cuts", list.Replace("2条生产线停产1条", "1#生产线停产", StringComparison.Ordinal), changes: true);
        Lists.Faults(vague).ShouldHaveSingleItem().ShouldContain("无法确定全厂压减比例");
    }

    [Fact]
    public async Task The_bulletin_of_a_month_without_data_says_so()
    {
        using var engineer = await host.Engineer();
        var id = (await engineer.PostAsJsonAsync("/api/reports", new { kind = "monthly", day = "2026-10-01" }).Done()).Id();
        var report = (await engineer.Read($"/api/reports/{id}")).GetRawText();
        report.ShouldContain("没有收到污染源自动监控数据");
        report.ShouldNotContain("超标0次");
        report.ShouldNotContain("持平");
    }

    private static async Task<IEnumerable<string>> Results(HttpClient reader, string year) =>
        (await reader.Read($"/api/manual-results?sort=sampledAt&from={year}-01-01&to={year}-12-31"))
            .GetProperty("items")
            .EnumerateArray()
            .Select(row => $"{row.GetProperty("valueText")} {row.GetProperty("reportedExceeded")}");

    private static async Task<JsonElement> Upload(HttpClient client, string kind, string file) =>
        await Lists.AsPage(client, kind, await File.ReadAllBytesAsync(SharedData.PathOf($"{Reported}/{file}")), file, []);

    private static async Task Take(HttpClient client, string kind, string file)
    {
        var batch = await Upload(client, kind, file);
        Lists.Faults(batch).ShouldBeEmpty(file);
        await client.TakeIn(batch);
    }
}
