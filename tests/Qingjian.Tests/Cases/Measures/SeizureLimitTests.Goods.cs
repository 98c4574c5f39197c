using Microsoft.EntityFrameworkCore;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Quality;
using Qingjian.Tests.Cases.RecordedSteps;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Measures.MeasureSteps;

namespace Qingjian.Tests.Cases.Measures;

// What becomes of seized goods.
public abstract partial class SeizureLimitTests
{
    [Fact]
    public async Task The_decision_is_due_on_the_day_of_the_seizure_and_a_later_paper_does_not_take_that_day()
    {
        var story = await Investigating(host);
        var seizure = await story.Begins(story.Officer, "propose-seizure", Proposal("impounding"), "seizures");
        await seizure.Act(story.Leader, "approve", new { reason = "情况属实" });
        await seizure.Act(story.Officer, "seize", story.Sealed());
        (await story.LastDayToServe(seizure)).ShouldBe($"{story.Today():yyyy-MM-dd}");

        await seizure.Serve();
        await seizure.Act(story.Officer, "tell-test", await story.Tested("2026-09-17", "2026-09-21"));
        (await story.LastDayToServe(seizure)).ShouldBeNull();
    }

    [Fact]
    public async Task Seized_equipment_is_not_destroyed_without_a_statute_and_not_sold_as_perishable()
    {
        var story = await Investigating(host);
        await story.Seized();
        await story.MayNotRecord("destroy-seized", Destruction("局务会纪要第1条"), "step-basis", "不能作为依据");
        await story.MayNotRecord("destroy-seized", Destruction("《陕西省大气污染防治条例》第十条"), "step-basis", "不能作为依据");
        await story.MayNotRecord("destroy-seized", Destruction("《消耗臭氧层物质管理条例》第一条"), "step-basis", "没有关于销毁的规定");
        await story.MayNotRecord("sell-perishables", Sale("抵缴罚款"), "step-goods", "催告");
        await story.MayNotRecord("sell-perishables", Sale("库房已满"), "step-goods", "在清单中是设备");

        static Dictionary<string, string> Destruction(string article) =>
            new()
            {
                ["销毁的财物"] = "潜水泵2台",
                ["规定应当销毁的条款"] = article,
                ["应当销毁的事实"] = "用于排污",
                ["销毁的方式和承担单位"] = "由演示固废处置中心拆解",
            };

        static Dictionary<string, string> Sale(string reason) =>
            new()
            {
                ["拍卖、变卖的财物"] = "潜水泵2台",
                ["不易保管的原因"] = reason,
                ["拍卖、变卖日期"] = "2026-09-16",
                ["所得款项"] = "5000",
            };
    }

    [Fact]
    public async Task A_decision_asks_whether_the_seizure_is_still_needed_and_its_revocation_ends_the_seizure()
    {
        var story = await Investigating(host);
        var seizure = await SeizeUntilDecided(story, "sealing");
        (await story.Leader.Step("todo", seizure.Id)).ShouldBe("决定是否解除");
        await story.Refused(story.Officer, "propose-seizure", Proposal(name: "软管"), "case-decided", "行政强制法第二十八条");
        await seizure.Refused(story.Leader, "release", Why.With(new { ground = "noViolation" }), "release-ground", "认定了违法行为");
        await seizure.Act(story.Officer, "report", new { reason = "软管仍未拆除" });
        await seizure.Act(story.Leader, "uphold", Uncorrected);
        (await story.Leader.Step("todo", seizure.Id)).ShouldBeNull();

        await story.Does(story.Leader, "revoke-decision", Why.With(new { ground = "evidence" }));
        (await story.Leader.Step("todo", seizure.Id)).ShouldBe("立即解除");
        await story.Refused(story.Officer, "propose-seizure", Proposal(name: "软管"), "case-fallen", "行政强制法第二十八条");
        await story.Does(story.Leader, "reinvestigate", Why);
        (await seizure.Says("releaseCall")).ShouldBeNull();
    }

    [Fact]
    public async Task Impounded_goods_that_the_decision_confiscates_are_not_handed_back()
    {
        var story = await Investigating(host);
        var seizure = await SeizeUntilDecided(story, "impounding");
        await seizure.Refused(story.Officer, "dispose", new { }, "not-disposed", "行政强制法第二十七条");
        await Confiscate("软管1根");
        await seizure.Refused(story.Officer, "dispose", new { }, "not-disposed", "没有“潜水泵”");
        await Confiscate("WQ25型潜水泵2台");
        await seizure.Act(story.Officer, "dispose", new { });
        (await seizure.Says("state"), await seizure.Says("endedOn")).ShouldBe(("disposed", "2026-10-23"));
        (await seizure.Clock("seizure")).Text("result").ShouldBe("已没收");

        // The article of the story's cause confiscates nothing, so the decision is rewritten.
        Task Confiscate(string goods) =>
            story.Rewrite(caseFile =>
                caseFile.Decision = caseFile.Decision! with { Penalty = caseFile.Decision.Penalty with { Other = [PenaltyKinds.Goods], Goods = goods } }
            );
    }

    [Fact]
    public async Task Seized_goods_go_to_the_police_with_the_crime_and_the_party_is_told()
    {
        var story = await Investigating(host);
        var seizure = await story.Seized("impounding");
        using var police = await host.As(Role.Police, "611000");
        var crime = await story.WithPolice(police);
        await police.Does(
            crime,
            "file",
            new
            {
                text = "决定立案",
                number = "演公立〔2026〕1号",
                fileIds = await police.Scan(),
            }
        );
        await story.HandOver(crime);

        (await seizure.Says("state"), await seizure.Says("endedOn")).ShouldBe(("transferred", "2026-09-16"));
        (await story.Words("DOC33T")).ShouldContain("随案移送演示市公安局");
        (await story.Officer.ListInboxSteps("todo")).Where(entry => entry.Id() == seizure.Id).Select(entry => entry.Text("step")).ShouldContain("送达文书");
        await seizure.Serve();
    }

    [Fact]
    public async Task A_third_party_keeps_seized_goods_and_what_the_law_orders_destroyed_is_not_handed_back()
    {
        var story = await Investigating(host);
        Dictionary<string, string> keeping = new()
        {
            ["保管人"] = "演示固废处置中心",
            ["保管的财物"] = "潜水泵2台",
            ["保管地点"] = "一号库",
        };
        await story.MayNotRecord("entrust-keeping", keeping, "step-procedure", "没有正在查封、扣押的财物");
        var seizure = await story.Seized("impounding");
        await story.Records("entrust-keeping", keeping);
        await story.Records(
            "keeper-recourse",
            new()
            {
                ["损失及其原因"] = "库房漏雨",
                ["先行赔付的数额"] = "800",
                ["赔付日期"] = "2026-09-16",
            }
        );
        (await story.Words("STEP-LETTER")).ShouldContain("演示固废处置中心：");

        await story.Records(
            "destroy-seized",
            new()
            {
                ["销毁的财物"] = "潜水泵2台",
                ["规定应当销毁的条款"] = "《消耗臭氧层物质管理条例》第三十条",
                ["应当销毁的事实"] = "用于违法生产",
                ["销毁的方式和承担单位"] = "由演示固废处置中心拆解",
            }
        );
        await seizure.Act(story.Officer, "dispose", new { });
        (await seizure.Says("state"), (await seizure.Clock("seizure")).Text("result")).ShouldBe(("disposed", "已销毁或者拍卖"));
    }

    [Fact]
    public async Task The_proceeds_of_perishable_goods_are_refunded_and_unclaimed_goods_are_auctioned()
    {
        var story = await Investigating(host);
        var seizure = await story.Seized("impounding");
        var sale = await story.Records(
            "sell-perishables",
            new()
            {
                ["拍卖、变卖的财物"] = "菌剂2袋",
                ["不易保管的原因"] = "即将失效",
                ["拍卖、变卖日期"] = "2026-09-16",
                ["所得款项"] = "600",
            }
        );
        await seizure.Act(story.Leader, "release", Why.With(new { ground = "other" }));
        (await story.ReadStepState(sale)).ShouldBe("open");
        await story.Records(
            "refund-proceeds",
            new()
            {
                ["退还日期"] = "2026-09-16",
                ["领款人"] = "吕桐",
                ["补偿的数额"] = "200",
            }
        );
        (await story.Words("STEP-RECORD")).ShouldContain("拍卖、变卖菌剂2袋所得");

        await seizure.Serve();
        await seizure.Act(story.Officer, "announce", new { reason = "无人应答", medium = "市局网站" });
        Dictionary<string, string> auction = new()
        {
            ["拍卖、变卖的扣押物"] = "潜水泵2台",
            ["受委托的拍卖机构"] = "演示拍卖行",
            ["所得款项"] = "900",
            ["上缴日期"] = "2026-09-16",
        };
        await story.MayNotRecord("auction-unclaimed", auction, "step-procedure", "公告期满");
        story.Day(11, 20);
        await story.Watch();
        await story.Records("auction-unclaimed", new(auction) { ["上缴日期"] = "2026-11-20" });
        await seizure.Refused(story.Officer, "hand-back", new { on = story.Today(), receiver = "赵雨" }, "already-sold", "查封扣押办法第二十一条");
        await seizure.Act(story.Officer, "dispose", new { });
        (await seizure.Says("state"), await seizure.Says("endedOn")).ShouldBe(("disposed", "2026-09-16"));
    }
}
