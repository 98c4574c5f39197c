using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Permits;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Permits;

public abstract partial class PermitTests
{
    private const string Third = "2026年第3季度";

    [Fact]
    public async Task A_report_that_understates_its_totals_is_found_asked_about_and_made_a_clue()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var desk = await host.Engineer();
        var id = await Holder(desk, "少报水泥厂");
        // The quarter has 92 days.
        await Measured(id, "a21002", days: 90, kilograms: 2000);
        await Measured(id, "a21026", days: 92, kilograms: 100, substituted: 50);
        await Measured(id, "a34013", days: 23, kilograms: 10);
        await Measured(id, "a21005", days: 92, kilograms: 10);
        await Measured(id, "a21024", days: 92, kilograms: 0, valid: 0);
        const string printed = """
            排放口类型,排放口编码及名称,污染物,许可排放量（吨）,实际排放量（吨）,,,,备注
            ,,,,7月,8月,9月,季度合计,
            主要排放口,DA001-窑尾,氮氧化物,620,40,45,46,131,
            主要排放口,DA001-窑尾,二氧化硫,240,3,3,3,9000千克,
            主要排放口,DA001-窑尾,颗粒物,58,1,1,1,3,
            主要排放口,DA001-窑尾,一氧化碳,/,/,/,/,/,
            主要排放口,DA001-窑尾,氯化氢,/,0,0,0,0,
            一般排放口,DA017-包装机,颗粒物,/,0,0,0,0,
            其他排放（合计）,,VOCs,/,0,0,0,0,
            全厂合计,,NOx,620,40,45,46,140,
            全厂合计,,SO2,240,10,10,10,30,
            """;
        var batch = await Lists.AsPage(
            desk,
            "permit-reports",
            Encoding.UTF8.GetBytes(printed),
            "季报.csv",
            new() { ["given"] = """{"企业代码或名称":"少报水泥厂","报告期":"2026年第03季"}""" }
        );
        Lists.Faults(batch).ShouldBeEmpty();
        await desk.TakeIn(batch);

        (await Report(desk, id, Third))
            .GetProperty("lines")
            .EnumerateArray()
            .Select(line => $"{line.Text("place")} {line.Text("factorName")} {line.Text("match")}")
            .ShouldBe([
                "DA001 氮氧化物 understated",
                "全厂合计 NOx understated",
                "DA001 一氧化碳 blank",
                "DA001 二氧化硫 agrees",
                "全厂合计 SO2 notBelow",
                "DA001 颗粒物 tooFewData",
                "DA001 氯化氢 unmeasured",
                "DA017 颗粒物 unmeasured",
                "其他排放合计 VOCs unmeasured",
            ]);
        var gap = (await Rows(desk, "gaps?state=open&q=少报")).ShouldHaveSingleItem();
        const string facts = "DA001氮氧化物报告131吨，自动监测有效数据累计180吨（有效数据占整个报告期的97.8%，联网以前的小时计为缺失），少49吨";
        gap.Text("facts").ShouldContain(facts);
        (await desk.Read($"/api/sources/{id}/permit/checklist")).Each("questions", "text")[0].ShouldBe($"{Third}执行报告中DA001的氮氧化物排放量是否与台账一致");
        string[] ids = [gap.Id()];

        using var neighbour = await host.As(Role.SupervisionOfficer, "611021");
        using var firm = await host.As(Role.Enterprise, "611002", id);
        (await Rows(neighbour, "gaps?q=少报")).ShouldBeEmpty();
        (await Post(neighbour, "answers/clue", new { ids }).Code()).ShouldBe("permit-nothing");
        (await firm.GetAsync("/api/permit-gaps").Refused()).Status.ShouldBe(403);
        var doubts = $"/api/source-doubts/{id}";
        (await desk.GetStringAsync(doubts)).ShouldContain("少49吨");
        ((await firm.GetAsync(doubts).Refused()).Status, (await neighbour.GetAsync(doubts).Refused()).Status).ShouldBe((403, 404));

        await Ask().Done();
        (await Ask().Code()).ShouldBe("permit-nothing");
        await desk.Take($"/api{(await Gap()).Text("path")}", "withdraw", new { reason = "期限填错" }).Done();
        (await Gap()).Text("state").ShouldBe("open");
        await Ask().Done();
        (await firm.Read($"/api{(await Gap()).Text("path")}")).GetProperty("thing").Text("what").ShouldContain(facts);
        host.Clock.SetBeijing(2026, 11, 26);
        (await Gap()).Text("state").ShouldBe("unanswered");
        await Post(desk, "answers/clue", new { ids }).Done();
        (await Post(desk, "answers/clue", new { ids }).Code()).ShouldBe("permit-nothing");
        (await desk.GetStringAsync(doubts)).ShouldNotContain("少49吨");
        var clue = (await Gap()).Text("path").Split('/')[^1];
        (await host.InScope(all => all.GetRequiredService<MattersDb>().Clues.SingleAsync(each => each.Id == clue))).Content.ShouldContain(facts);

        Task<HttpResponseMessage> Ask() => Post(desk, "answers/ask", new { ids, dueOn = "2026-11-25" });
        async Task<JsonElement> Gap() => (await Rows(desk, $"gaps?enterpriseId={id}")).Single();
    }

    [Theory]
    [InlineData("甲", "实际排放量（吨）\n{0},1.5")]
    [InlineData("乙", "实际排放量（kg）\n{0},1500")]
    [InlineData("丙", "年度合计,单位\n{0},1500,千克")]
    [InlineData("丁", "实际排放量（千克）,,,,\n,,,,1季度,2季度,3季度,4季度,年度合计\n{0},100,200,300,900,1500")]
    [InlineData("戊", "实际排放量（吨）,,\n,,,,年度合计,1月,2月\n{0},1.5,0.1,0.2")]
    public async Task The_total_of_the_period_is_imported_in_tonnes(string name, string table)
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var desk = await host.Engineer();
        await desk.NewEnterprise($"单位{name}水泥厂");
        await ImportSamples.Import(
            desk,
            "permit-reports",
            "单位名称,报告时段,排放口编码,污染物," + table.Replace("{0}", $"单位{name}水泥厂,2025年年报,DA001,SO2", StringComparison.Ordinal)
        );
        (await Rows(desk, $"reports?q=单位{name}")).Single().Text("amount").ShouldBe("1.5");
    }

    [Fact]
    public async Task A_typed_report_is_corrected_and_removed_and_other_figures_open_a_settled_gap_again()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var desk = await host.Engineer();
        var id = await Holder(desk, "更正水泥厂");
        await Measured(id, "a21002", days: 92, kilograms: 1000);
        (await Save("2026年第4季度", "1").Code()).ShouldBe("permit-period");
        (await Save(Third, "-1").Code()).ShouldBe("permit-report-lines");
        await Save("2026年二季度", "50").Done();
        (await Save("2026Q2", "50").Code()).ShouldBe("permit-report-twice");
        await Save(Third, "50", await Report(desk, id, "2026年第2季度")).Done();
        (await Rows(desk, "reports?q=更正水泥厂")).Single().Text("period").ShouldBe(Third);
        await Post(desk, "answers/settle", new { ids = new[] { (await Open()).Single().Id() }, reason = "流量计系数有误" }).Done();
        (await Open()).ShouldBeEmpty();

        var shown = await Report(desk, id, Third);
        await Save(Third, "82790 kg", shown).Done();
        (await Open()).Single().GetProperty("gap").GetDecimal().ShouldBe(9.21m);
        (await Save(Third, "1", shown).Refused()).Status.ShouldBe(409);
        await Save(Third, "82.8", await Report(desk, id, Third)).Done();
        (await Open()).ShouldBeEmpty();
        (await Dues(desk, id)).ShouldContain($"{Third}执行报告 2026-10-15 done");
        await desk.PostAsJsonAsync(
                $"/api/sources/{id}/permit/reports/remove",
                new
                {
                    period = Third,
                    stamp = (await Report(desk, id, Third)).Text("stamp"),
                    reason = "录错了企业",
                }
            )
            .Done();
        (await Dues(desk, id)).ShouldContain($"{Third}执行报告 2026-10-15 unknown");

        Task<List<JsonElement>> Open() => Rows(desk, $"gaps?state=open&enterpriseId={id}");
        Task<HttpResponseMessage> Save(string period, string amount, JsonElement? old = null) =>
            desk.PostAsJsonAsync(
                $"/api/sources/{id}/permit/reports",
                new
                {
                    period,
                    lines = new[]
                    {
                        new
                        {
                            place = "窑尾",
                            pollutant = "NOx",
                            amount,
                        },
                    },
                    replaces = old?.Text("name"),
                    stamp = old?.Text("stamp"),
                    reason = "抄错",
                }
            );
    }

    [Fact]
    public void Some_grams_in_a_report_are_not_quoted_as_nought() =>
        new ComparedAmount("DW001", "w20121", "总镍", 0.00002m, 0.02m, 0, 100) { Match = AmountMatch.Understated }
            .Describe()
            .ShouldContain("报告0.00002吨");

    [Theory]
    [InlineData(39, false)]
    [InlineData(40, true)]
    [InlineData(43, false)]
    public void A_small_gap_is_listed_where_the_permitted_amount_lies_within_it(int permitted, bool listed) =>
        new ComparedAmount("DA001", "a21026", "二氧化硫", 39.5m, 42.7m, 0, 100) { Match = AmountMatch.NotEntered, Permitted = permitted }
            .Judge(new(10, 0.01m, 75, []))
            .ShouldBe(listed ? AmountMatch.Understated : AmountMatch.Agrees);

    [Fact]
    public async Task The_total_of_a_plant_is_held_against_the_permits_where_each_measured_outlet_has_one()
    {
        host.Clock.SetBeijing(2027, 1, 4);
        using var desk = await host.Engineer();
        var id = await Holder(desk, "两窑水泥厂");
        await ImportSamples.Import(desk, "outlets", "企业,排放口编号,排放口名称,介质,监测因子\n两窑水泥厂,DA002,二线窑尾,废气,二氧化硫");
        await Measured(id, "a21026", days: 1, kilograms: 40_000);
        await Measured(id, "a21026", days: 1, kilograms: 2700, nth: 1);
        await ImportSamples.Import(desk, "permit-reports", "单位名称,报告时段,排放口编码,污染物,实际排放量（吨）\n两窑水泥厂,2026年年报,全厂合计,SO2,39.5");

        (await GapsWithPermit(nth: 0, tonnes: 40)).ShouldBeEmpty();
        (await GapsWithPermit(nth: 1, tonnes: 1)).ShouldHaveSingleItem().Text("facts").ShouldContain("有实测的排放口合计的许可年排放量41吨");
        (await GapsWithPermit(nth: 1, tonnes: 3)).ShouldBeEmpty();

        async Task<List<JsonElement>> GapsWithPermit(int nth, decimal tonnes)
        {
            await host.InScope(async all =>
            {
                var (db, outlet) = (all.GetRequiredService<RegistryDb>(), (await all.GetRequiredService<ISources>().OutletsOf(id, default))[nth].Id);
                (await db.Factors.SingleAsync(row => row.OutletId == outlet && row.Code == "a21026")).YearlyTonnes = tonnes;
                await db.Commit(new AuditRecord("test.permit", "outlet", outlet, "许可年排放量"), default);
                return true;
            });
            return await Rows(desk, $"gaps?state=open&enterpriseId={id}");
        }
    }

    [Fact]
    public void Nought_does_not_agree_with_some_kilograms_of_a_metal() =>
        new ComparedAmount("DW001", "w20121", "总镍", 0, 0.009m, 0, 100) { Match = AmountMatch.NotEntered }
            .Judge(new(10, 0.01m, 75, []))
            .ShouldBe(AmountMatch.SlightlyLower);

    private static async Task<JsonElement> Report(HttpClient who, string id, string period) =>
        (await who.Read($"/api/sources/{id}/permit/reports")).GetProperty("periods").EnumerateArray().Single(each => each.Text("name") == period);

    private Task<bool> Measured(string id, string factor, int days, decimal kilograms, decimal substituted = 0, int valid = 24, int nth = 0) =>
        host.InScope(async all =>
        {
            var (db, outlet) = (all.GetRequiredService<MonitoringDb>(), (await all.GetRequiredService<ISources>().OutletsOf(id, default))[nth]);
            db.DayAmounts.AddRange(
                Enumerable
                    .Range(0, days)
                    .Select(day => new DayAmount
                    {
                        Id = NewId.Make(),
                        Day = new DateOnly(2026, 7, 1).AddDays(day),
                        OutletId = outlet.Id,
                        EnterpriseId = id,
                        Division = outlet.Division,
                        Factor = factor,
                        Hours = "",
                        Valid = valid,
                        Measured = DayAmount.ToScaled(kilograms),
                        Substituted = DayAmount.ToScaled(substituted),
                        Because = "",
                        Why = "日结",
                    })
            );
            await db.Commit(new AuditRecord("test.amounts", "outlet", outlet.Id, "排放量"), default);
            return true;
        });
}
