using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Platform.OfficialSeals;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Transfers;

// 生态环境损害赔偿
public sealed partial class TransferTests
{
    [Fact]
    public async Task Complete_case_damage_from_the_clue_to_the_agreement_and_beyond_the_closing()
    {
        var story = await Investigating();
        var start = new { reason = "损害明显，启动索赔", negotiator = "演示市生态环境局" };
        var claim = await story.Begins("raise-damage-clue", new { harm = "丹江下游两公里鱼类死亡" });
        (await story.Clock(claim, "damage_screening")).Due.ShouldBe("2026-10-16");
        await story.Leader.MayNot(claim, "start", start, "not-screened", "《生态环境损害赔偿管理规定》");
        await story.Officer.Does(claim, "screen", Note(story));
        var officers = await story.Officer.KeepSignature(60);
        await story.Leader.Does(claim, "start", start);
        (await story.Handwritings($"/api/papers/{await story.Paper("DOC47")}")).ShouldBe([officers]);
        (await story.Words("DOC47")).ShouldContain("丹江下游两公里鱼类死亡");
        await story.Officer.MayNot(claim, "talk", Note(story), "not-appraised", "《生态环境损害赔偿管理规定》");
        await story.ToNotified(9, 17);
        story.Day(9, 29);
        await story.DecideAndServe();
        await story.PublishPayAndClose(150000);

        story.Day(11, 2);
        await Appraise(story, claim);
        await story.Officer.MayNot(claim, "agree", await Terms(story, 260000), "no-talks", "第一千零七十三条");
        await story.Officer.MayNot(claim, "sue", Note(story), "no-talks", "第一千零七十三条");
        await story.Officer.Does(claim, "talk", Note(story));
        await story.Officer.MayNot(claim, "agree", await Terms(story, 0, null), "nothing-agreed");
        await story.Officer.Does(claim, "agree", await Terms(story, 260000));
        await story.Officer.MayNot(claim, "confirm", Note(story), "damage-proof", "第一千零七十三条");
        await story.Officer.Does(claim, "confirm", Note(story, await story.Officer.Scan()));
        await story.Officer.MayNot(claim, "sue", Note(story), "enforceable");
        await story.Officer.Does(
            claim,
            "pay",
            new
            {
                on = story.Today(),
                amount = 60000.5m,
                receipt = "A1",
            }
        );
        await story.Officer.MayNot(
            claim,
            "pay",
            new
            {
                on = story.Today(),
                amount = 1,
                receipt = "A1",
            },
            "payment-twice",
            "的损害赔偿"
        );
        await story.Officer.MayNot(claim, "perform", Note(story), "unpaid", "199999.50元");
        await story.Officer.MayNot(
            claim,
            "pay",
            new
            {
                on = story.Today(),
                amount = 200000,
                receipt = "A2",
            },
            "damage-amount"
        );
        await story.Officer.Does(
            claim,
            "pay",
            new
            {
                on = story.Today(),
                amount = 199999.5m,
                receipt = "A2",
            }
        );
        var assessed = await story.Officer.Scan();
        await story.Officer.Does(claim, "perform", Note(story, assessed));
        await story.Leader.Does(claim, "reject", Why);
        await story.Officer.Does(claim, "perform", Note(story, assessed));
        await story.Leader.Does(claim, "accept", Note(story));
        (await story.State(claim)).ShouldBe("accepted");
        (await story.Leader.Status($"{claim}/files/{assessed[0]}")).ShouldBe(200);
    }

    [Fact]
    public async Task A_claim_is_not_started_or_goes_to_court()
    {
        var story = await Investigating();
        var slight = await story.Begins("raise-damage-clue", new { harm = "未见明显损害" });
        await story.Officer.Does(slight, "screen", Note(story));
        await story.Leader.Does(slight, "decline", Why);
        (await story.State(slight)).ShouldBe("notStarted");
        foreach (var (amount, state) in new[] { (300000m, "performing"), (0m, "lost") })
        {
            var claim = await story.Begins("raise-damage-clue", new { harm = "土壤受到污染", liable = "赵雨" });
            await story.Officer.Does(claim, "screen", Note(story));
            await story.Leader.Does(claim, "start", new { reason = "启动索赔", negotiator = "演示市生态环境局" });
            await Appraise(story, claim);
            await story.Officer.Does(claim, "talk", Note(story));
            await story.Officer.Does(claim, "sue", Note(story, await story.Officer.Scan()));
            await story.Officer.Does(claim, "judge", await Terms(story, amount, null));
            (await story.State(claim)).ShouldBe(state);
        }
    }

    private static object Note(CaseStory story, string[]? fileIds = null) =>
        new
        {
            on = story.Today(),
            text = "情况属实",
            fileIds,
        };

    private static async Task Appraise(CaseStory story, string claim) =>
        await story.Officer.Does(
            claim,
            "appraise",
            new
            {
                on = story.Today(),
                text = "演示鉴定中心",
                amount = 300000,
                fileIds = await story.Officer.Scan(),
            }
        );

    private static async Task<object> Terms(CaseStory story, decimal amount, string? repair = "增殖放流") =>
        new
        {
            on = story.Today(),
            text = "赔偿并修复",
            amount,
            repair,
            performBy = "2027-03-31",
            fileIds = await story.Officer.Scan(),
        };
}
