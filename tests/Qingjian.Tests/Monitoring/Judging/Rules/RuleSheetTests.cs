using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement;
using Qingjian.Judgement.Limits;
using Qingjian.Matters.Complaints.Rewards;
using Qingjian.Matters.Inquiry;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Law;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry;
using Qingjian.Registry.Home;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Judging.Rules;

/// <summary>Rules that a bureau in 银川 uploads as sheets. The standards and plans in them are invented.</summary>
public abstract class RuleSheetTests(HostFixture host)
{
    private const string City = "640100",
        Standard = "emission-standard",
        Head = "标准号,标准名称,发布机关,施行日期,类别,介质,因子,均值,限值,单位,表号";

    private Rulebook Book => host.Services.GetRequiredService<ILawInForce>().Book;

    [Fact]
    public async Task A_standard_holds_once_a_second_person_has_checked_it_and_is_corrected_by_further_sheets()
    {
        using var engineer = await As(Role.MonitoringEngineer);
        using var legal = await As(Role.LegalReviewer);
        static string Sheet(int cod, string from = "2020/1/1", string wrong = "") =>
            $"""
                {Head},被更正版本的施行日期
                db64/ 9001—2020,某流域水污染物排放标准,某自治区人民政府,{from},一级,废水,COD,日均值,{cod},毫克/升,表1,{wrong}
                ,,,,,,总磷,日均值,0.30mg/L,,表1
                ,,,,,,pH值,瞬时值,6～9,,表1
                ,,,,,,动植物油,只供查阅,1,mg/L,表1
                """;
        var draft = await Take(engineer, Standard, Sheet(40));
        Limits("DB64/ 9001-2020", "一级", new(2021, 1, 1)).ShouldBeEmpty();
        (await legal.Box("todo")).ShouldContain(draft.Split('/')[^1]);
        (await Lacks()).ShouldContain(lack => lack.Path == "/rule-drafts?state=draft");
        (await Enact(engineer, draft).Code()).ShouldBe("no-duty");
        Messages(await Lists.Upload(engineer, Standard, Sheet(30))).ShouldHaveSingleItem().ShouldContain("已有一份草案待核对");

        await Enact(legal, draft).Done();
        Limits("DB64/ 9001-2020", "一级", new(2021, 1, 1)).ShouldBe(["w01018 40 mg/L", "w21011 0.30 mg/L", "w01001 6-9 "]);
        Limits("DB64/ 9001-2020", "一级", new(2019, 12, 31)).ShouldBeEmpty();
        var standard = Book.StandardsOn(new(2021, 1, 1)).Single(each => each.Rule.Id == "DB64/ 9001-2020");
        standard.Authority.ShouldBe(LimitAuthority.Local);
        standard.Categories[0].InWords(code => code, unit => unit).Last().ShouldBe("动植物油 1 mg/L（表1；不自动判定）");

        await Enact(legal, await Take(engineer, Standard, Sheet(30))).Done();
        await Enact(legal, await Take(engineer, Standard, Sheet(35))).Done();
        Limits("DB64/ 9001-2020", "一级", new(2021, 1, 1))[0].ShouldBe("w01018 35 mg/L");
        await Enact(legal, await Take(engineer, Standard, Sheet(35, "2022-01-01", "2020-01-01"))).Done();
        await Enact(legal, await Take(engineer, Standard, Sheet(20, "2025-01-01"))).Done();
        Limits("DB64/ 9001-2020", "一级", new(2021, 1, 1)).ShouldBeEmpty();
        Limits("DB64/ 9001-2020", "一级", new(2024, 12, 31))[0].ShouldBe("w01018 35 mg/L");
        Limits("DB64/ 9001-2020", "一级", new(2025, 1, 1))[0].ShouldBe("w01018 20 mg/L");
        var versions = (await engineer.Read("/api/rules/uploaded")).EnumerateArray().Where(row => row.Text("document") == "DB64/ 9001-2020").ToList();
        versions.Select(row => row.Text("standing")).ShouldBe(["corrected", "corrected", "corrected", "replaced", "inForce"]);
        versions.ShouldAllBe(row => row.Text("state") == "confirmed");
    }

    [Fact]
    public async Task A_sheet_with_a_fault_is_not_taken_in_part_and_each_fault_is_named()
    {
        using var engineer = await As(Role.SupervisionOfficer);
        var batch = await Lists.Upload(
            engineer,
            Standard,
            $"""
            {Head}
            GB 90002-93,某气体排放标准,某部,1994-01-15,全部,废气,颗粒物,小时均值,20,mg/m3,表2
            ,,,,,,颗粒物,小时均值,30,mg/m3,表2
            ,,,,,,硫化氢,小时均值,0.33,kg/h,表2
            ,,,,,,臭气浓度,小时均值,2000,,表2
            ,,,,,,二氧化硫,小时均值,不得检出,mg/m3,表2
            ,,,,,,氮氧化物,小时均值,—,mg/m3,表2
            ,,,1994-01-16,,,氯化氢,小时均值,10,mg/m3,表2
            GB 90002-94,某气体排放标准,某部,1994-01-15,全部,废气,氯气,小时均值,5,mg/m3,表2
            """
        );
        string[] told = ["都相同", "不能换算", "只供查阅", "不能自动判定", "请填写限值", "施行日期不同", "但标准号不同"];
        Messages(batch).Count.ShouldBe(told.Length);
        foreach (var (message, word) in Messages(batch).Zip(told))
            message.ShouldContain(word);
        for (var twice = 0; twice < 2; twice++)
            (await engineer.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Code()).ShouldBe("import-not-whole");
        (await engineer.Read("/api/rule-drafts?q=某气体")).GetProperty("total").GetInt32().ShouldBe(0);
        using var officer = await As(Role.EnforcementOfficer);
        (await officer.GetAsync($"/api/imports/{Standard}/template")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
    }

    [Fact]
    public async Task An_amendment_is_laid_on_the_shipped_standard_and_a_head_checks_what_the_only_lawyer_uploaded()
    {
        using var legal = await As(Role.LegalReviewer);
        using var leader = await As(Role.BureauLeader);
        (await Changed("GB 18918-2002")).ShouldNotBeNull().ShouldContain("2026年3月1日");
        (await Changed("GB 4287-2012")).ShouldNotBeNull().ShouldContain("GB 4287-2026");
        (await Changed("GB 18485-2014")).ShouldNotBeNull().ShouldContain("2020年1月1日");
        var draft = await Take(
            legal,
            Standard,
            $"{Head}\nGB18918-2002,城镇污水处理厂污染物排放标准,生态环境部,2026-03-01,城镇污水处理厂-二级,废水,化学需氧量,瞬时值,999,mg/L,表4"
        );
        (await Enact(legal, draft).Code()).ShouldBe("own-draft");
        await Enact(leader, draft).Done();
        var before = Limits("GB 18918-2002", "城镇污水处理厂-二级", new(2026, 2, 28));
        Limits("GB 18918-2002", "城镇污水处理厂-二级", new(2026, 3, 1)).ShouldBe([.. before, "w01018 999 mg/L"], ignoreOrder: true);
        (await Changed("GB 18918-2002")).ShouldBeNull();

        async Task<string?> Changed(string number) =>
            (await legal.Read("/api/standards")).EnumerateArray().Single(each => each.Text("standardNo") == number).GetProperty("changed").GetString();
    }

    [Fact]
    public async Task Another_citys_plan_is_not_shown_and_own_targets_are_counted()
    {
        using var leader = await As(Role.BureauLeader);
        using var lead = await As(Role.EnforcementLead);
        using var there = await host.As(Role.BureauLeader, "500000");
        (await leader.Read("/api/indicators")).GetProperty("plans").GetArrayLength().ShouldBe(0);
        (await there.Read("/api/indicators")).GetProperty("plans").GetArrayLength().ShouldBe(2);
        (await leader.Read("/api/experts/ladder")).GetProperty("hasGoals").GetBoolean().ShouldBeFalse();

        const string head =
            "文号,规划名称,发布机关,施行日期,规划期末年份,指标名称,目标值,单位,属性,统计口径\n某环发1号,某市执法规划,某市生态环境局,2026-01-01,2030,";
        Messages(
            await Lists.Upload(
                lead,
                "plan-targets",
                head + "执法人员持证上岗率,0.95,,约束性,\n,,,,,移动执法系统执法信息录入数,10,万条,预期性,\n,,,,,投诉件数,≤100,件,预期性,"
            )
        )
            .Count.ShouldBe(3);
        var draft = await Take(lead, "plan-targets", head + "持证率,≥95%,,约束性,执法人员持证上岗率\n,,,,,普法活动,12,场,预期性,");
        await Enact(leader, draft).Done();
        var plan = (await leader.Read("/api/indicators")).GetProperty("plans").EnumerateArray().ShouldHaveSingleItem();
        var (counted, listed) = (plan.GetProperty("indicators")[0], plan.GetProperty("indicators")[1]);
        (plan.Text("title"), counted.Text("name"), counted.GetProperty("target").GetDecimal(), counted.Text("unit")).ShouldBe(
            ("某市执法规划", "持证率", 95, "%")
        );
        (counted.GetProperty("cell").ValueKind, listed.GetProperty("cell").ValueKind).ShouldBe((JsonValueKind.Object, JsonValueKind.Null));
    }

    [Fact]
    public async Task The_bureaus_list_of_matters_takes_the_place_of_the_sample_and_tasks_keep_theirs()
    {
        using var lead = await As(Role.EnforcementLead);
        using var legal = await As(Role.LegalReviewer);
        var more = string.Concat(Enumerable.Range(1, 246).Select(number => $"\n,,,,事项{number},市生态环境局,某法第{number}条,,,,"));
        var draft = await Take(
            lead,
            "enforcement-matters",
            "文号,目录名称,发布机关,施行日期,事项名称,实施主体,实施依据,检查对象,行业代码,每年检查比例（%）,现场检查内容\n"
                + "某政发2号,某市执法事项目录,某市人民政府,2024-01-01,水污染防治,县分局,,企业事业单位,26、46,30,废水治理设施正常运行；排放口设有标志牌\n"
                + ",,,,餐饮油烟,县分局,某条例第八条,餐饮单位,,10,净化器正常使用"
                + more
        );
        await Enact(legal, draft).Done();
        // As a program finds it that was not the one at which it was put in force.
        host.Services.GetRequiredService<OwnLaw>().Files = [];
        await host.Services.LoadEnactedRules(default);
        host.Clock.SetBeijing(2026, 12, 28);
        var matters = (await lead.Read("/api/tasks/matters")).EnumerateArray().ToList();
        (matters.Count, matters[0].Text("code"), matters[0].GetProperty("questions").GetArrayLength(), matters[1].Text("basis")).ShouldBe(
            (248, "water", 2, "某条例第八条")
        );
        var catalogue = host.Services.GetRequiredService<InquiryLaw>().Matters(new(2026, 12, 28)).Body;
        catalogue.ListByCodes(["water", "radiation"]).Select(each => (each.Name, each.Percent)).ShouldBe([("水污染防治", 30), ("辐射安全检查", 100)]);
    }

    [Fact]
    public async Task Cards_and_rewards_of_another_province_give_way_to_the_bureaus_own()
    {
        using var lead = await As(Role.EnforcementLead);
        using var legal = await As(Role.LegalReviewer);
        var day = new DateOnly(2026, 9, 30);
        var holds = LawPlaces.AppliesIn(City);
        var rewards = host.Services.GetRequiredService<RewardLaw>();
        (Book.CardsOn(day, holds), holds(rewards.On(day).Path)).ShouldBe((null, false));

        const string head = "文号,办法名称,发布机关,施行日期,";
        await Enact(
                legal,
                await Take(
                    lead,
                    "card-rule",
                    $"{head}超标日均值比例（%）,与超总量的关系,废水因子,整改天数\n某环3号,某办法,某厅,2019-01-01,15%,有一项即可,COD、氨氮,20"
                )
            )
            .Done();
        await Enact(
                legal,
                await Take(
                    lead,
                    "reward-rule",
                    $"{head}领取天数,等级,罚款的比例（%）,最高金额（元）,没有罚款时的金额（元）\n某环4号,某奖励办法,某厅,2014-01-01,60,一级,10,5万元,0"
                )
            )
            .Done();
        var cards = Book.CardsOn(day, holds).ShouldNotBeNull();
        (cards.YellowShare, string.Join(' ', cards.WaterFactors), cards.CorrectionDays).ShouldBe((0.15m, "w01018 w21003", 20));
        holds(rewards.On(day).Path).ShouldBeTrue();
        rewards.On(day).Body.CalculateAmount(HelpGrade.First, new Money(600_000)).Amount.ShouldBe(new Money(50_000));
    }

    [Fact]
    public async Task The_guide_names_missing_standards_the_table_and_just_the_rules_that_the_first_case_needs()
    {
        await SupervisionScene.SewagePlant(host);
        using var engineer = await As(Role.MonitoringEngineer);
        using var legal = await As(Role.LegalReviewer);
        await Lists.Upload(
            engineer,
            "outlets",
            "企业代码或名称,排放口编号,排放口名称,介质,执行标准\n某厂,DA001,除臭,废气,恶臭污染物排放标准GB90003—93\n某厂,DW001,总排口,废水,GB30486-2013"
        );
        var lacks = await Lacks();
        lacks.Single(lack => lack.Title == "缺少1项排放标准").Detail.ShouldContain("GB 90003-93");
        lacks.ShouldContain(lack => lack.Title == "没有本省的裁量表");
        lacks.Single(lack => lack.Stops == TrialStage.Notice).Path.ShouldBe("/rules/needed");

        var needed = (await legal.Read("/api/rules/needed")).EnumerateArray().ToList();
        // Whether the shipped standard is among them depends on the test that uploads its amendment.
        needed.Select(rule => rule.Text("kind")).Where(kind => kind != "limits").ShouldBe(["persistence", "rulings", "validity"]);
        using var ofCountyWithoutOutlets = await host.As(Role.EnforcementLead, "611026");
        (await ofCountyWithoutOutlets.Read("/api/rules/needed")).GetArrayLength().ShouldBe(needed.Count);
        foreach (var rule in needed.Where(rule => rule.Text("state") == "waiting"))
            await legal.PostAsJsonAsync($"/api/rules/{rule.Text("digest")}/confirm", new { source = "原文", note = "一致" }).Done();
        await Enact(legal, await Take(engineer, Standard, $"{Head}\nGB 90003-93,某恶臭标准,某部,1994-01-15,15米排气筒,废气,氨,只供查阅,1,kg/h,表2")).Done();
        (await Lacks()).Select(lack => lack.Title).ShouldBe(["没有本省的裁量表"]);
    }

    [Fact]
    public async Task Only_posts_that_cover_the_whole_installation_bring_in_a_rule_and_put_it_in_force()
    {
        const string county = "640104",
            sheet = $"{Head}\nDB64/ 9007-2020,某县想用的标准,某自治区人民政府,2020-01-01,一级,废水,COD,日均值,500,mg/L,表1";
        using var engineer = await As(Role.MonitoringEngineer);
        using var legal = await As(Role.LegalReviewer);
        using var countyLead = await host.As(Role.EnforcementLead, county);
        using var countyLegal = await host.As(Role.LegalReviewer, county);
        using var countyLeader = await host.As(Role.BureauLeader, county);
        var refused = await Lists.Upload(countyLead, Standard, sheet);
        Messages(refused).ShouldHaveSingleItem().ShouldContain("请交给管辖整个银川市的执法负责人");
        (await countyLead.Read("/api/rules/area")).Text("refused").ShouldBe(Messages(refused)[0]);
        (await legal.Read("/api/rules/area")).GetProperty("refused").ValueKind.ShouldBe(JsonValueKind.Null);

        var draft = await Take(engineer, Standard, sheet);
        (await legal.Box("todo")).ShouldContain(draft.Split('/')[^1]);
        foreach (var who in new[] { countyLegal, countyLeader })
        {
            (await who.Box("todo")).ShouldNotContain(draft.Split('/')[^1]);
            (await Enact(who, draft).Code()).ShouldBe("rule-beyond-area");
            (await who.PostAsJsonAsync($"/api{draft}/withdraw", new { version = 1, reason = "不同意" }).Code()).ShouldBe("rule-beyond-area");
        }
        Limits("DB64/ 9007-2020", "一级", new(2021, 1, 1)).ShouldBeEmpty();
        await legal.PostAsJsonAsync($"/api{draft}/withdraw", new { version = 1, reason = "另行导入" }).Done();

        // The county's own installation.
        await HomeIs(county);
        await Enact(countyLegal, await Take(countyLead, Standard, sheet)).Done();
        Limits("DB64/ 9007-2020", "一级", new(2021, 1, 1)).ShouldBe(["w01018 500 mg/L"]);
    }

    private async Task<HttpClient> As(Role role)
    {
        await HomeIs(City);
        return await host.As(role, City);
    }

    private Task<bool> HomeIs(string code) =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<RegistryDb>();
            (await db.Set<HomeChoice>().FindAsync(HomeChoice.OnlyId) ?? db.Add(new HomeChoice { Code = code }).Entity).Code = code;
            await db.Commit(new AuditRecord("test.home", "home", HomeChoice.OnlyId, "测试"), default);
            return true;
        });

    private static async Task<string> Take(HttpClient who, string kind, string sheet)
    {
        var batch = await Lists.Upload(who, kind, sheet);
        Messages(batch).ShouldBeEmpty();
        return (await who.TakeIn(batch)).Text("madePath");
    }

    private static Task<HttpResponseMessage> Enact(HttpClient who, string draft) =>
        who.PostAsJsonAsync($"/api{draft}/enact", new { version = 1, reason = "逐项核对，与原文一致" });

    private static List<string> Messages(JsonElement batch) =>
        [.. batch.GetProperty("rows").EnumerateArray().SelectMany(row => row.GetProperty("faults").EnumerateArray()).Select(fault => fault.Text("message"))];

    private List<string> Limits(string standard, string category, DateOnly day) =>
        [.. Book.LimitsFor(new(Medium.Water, [new(standard, category)]), day).Limits.Select(limit => $"{limit.Pollutant} {limit.Text} {limit.Unit}")];

    private Task<List<OpeningLack>> Lacks() =>
        host.InScope(async services =>
        {
            var lacks = new List<OpeningLack>();
            foreach (var source in services.GetServices<IOpeningSource>())
                lacks.AddRange((await source.Read(default)).Where(part => part.Step == OpeningStep.Law).SelectMany(part => part.Lacks));
            return lacks;
        });
}

[Trait("run", "full")]
public sealed class RuleSheetsOnSqlite(SqliteHost host) : RuleSheetTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class RuleSheetsOnPostgres(PostgresHost host) : RuleSheetTests(host), IClassFixture<PostgresHost>;
