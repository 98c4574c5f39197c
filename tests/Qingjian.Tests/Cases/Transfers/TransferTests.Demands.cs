using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Transfers.TransferStory;

namespace Qingjian.Tests.Cases.Transfers;

// 建议移送的检察意见
public sealed partial class TransferTests
{
    [Fact]
    public async Task Complete_case_that_was_closed_with_a_fine_goes_to_the_police_on_the_prosecutors_demand_and_the_bureau_answers()
    {
        var story = await Investigating();
        using var police = await Police();
        using var prosecutor = await Prosecutor();
        using var elsewhere = await host.As(Role.Prosecutor, "610100");
        await story.ToNotified(9, 17);
        story.Day(9, 29);
        await story.DecideAndServe();
        await story.PublishPayAndClose(150000);
        await story.MayNot(story.Officer, "propose-crime-transfer", Crime, "case-state", $"{Link}第十四条");

        story.Day(11, 2);
        var number = $"{(await story.Read(story.Leader))["case"]!["decision"]!["number"]}";
        foreach (var (who, party, named) in new[] { (prosecutor, "别的公司", number), (prosecutor, Firm, "演环罚〔2026〕9999号"), (elsewhere, Firm, number) })
            (await Demand(who, party, named).Refused()).Problem.Text("code").ShouldBe("case-unknown");
        (await Demand(police, Firm, number).Refused()).Status.ShouldBe(403);
        using var sent = await Demand(prosecutor, Firm, number.Replace('〔', '[').Replace('〕', ']'));
        ((int)sent.StatusCode).ShouldBe(201, await sent.Content.ReadAsStringAsync());
        var demand = $"{sent.Headers.Location}";
        (await Demand(prosecutor, Firm, number).Refused()).Problem.Text("code").ShouldBe("demand-open");
        (await story.Clock(demand, "crime_demand")).Due.ShouldBe("2026-11-05");
        (await story.Officer.Box("todo")).ShouldContain(IdOf(demand));
        (await police.Status(demand), await elsewhere.Status(demand), await prosecutor.Status($"/api/cases/{story.Case}")).ShouldBe((404, 404, 403));
        (await story.Party.Said($"/api/my/cases/{story.Case}")).ShouldNotContain("检察");

        await story.Officer.MayNot(demand, "answer", null, "not-transferred", $"{Link}第十四条");
        (await Step()).ShouldBe("提请移送涉嫌犯罪");
        var track = await story.Begins("propose-crime-transfer", Crime);
        (await Step(), $"{(await story.Officer.Get(demand))["thing"]!["transferId"]}").ShouldBe(("已提请移送，按期报批、送出", IdOf(track)));
        await story.Leader.MayNot(track, "refuse", new { reason = "已经罚款", presides = false }, "transfer-demanded", $"{Link}第十四条");
        await story.Leader.Does(track, "approve", new { reason = "同意移送", presides = false });
        await story.Excuse(track);
        story.Day(11, 6);
        (await story.Officer.Box("urged")).ShouldContain(IdOf(demand));
        await story.Officer.Does(track, "deliver", ToPolice);
        (await story.Clock(demand, "crime_demand")).Result.ShouldBe("已移送（逾期1日）");
        await prosecutor.MayNot(demand, "withdraw", Text, "act-not-allowed", $"{Link}第十四条");
        await story.Officer.Does(demand, "answer", new { remark = "补充材料用时一日" });
        var letter = await story.Words("CRIME-ANSWER");
        letter.ShouldContain("（演检意〔2026〕7号），我局于2026年11月2日收到");
        letter.ShouldContain("2026年11月6日以涉嫌污染环境罪将本案移送演示市公安局");
        (await story.State(demand)).ShouldBe("answered");
        (await prosecutor.Status($"{demand}/enclosures/{await story.Paper("CRIME-ANSWER")}")).ShouldBe(200);
        (await prosecutor.Status($"{demand}/enclosures/{await story.Paper("DOC44")}")).ShouldBe(404);
        (await Demand(prosecutor, Firm, number).Refused()).Problem.Text("code").ShouldBe("transferred-already");

        async Task<string> Step() => $"{(await story.Read(story.Officer))["tracks"]![0]!["step"]}";
    }

    [Fact]
    public async Task A_demand_that_came_on_paper_runs_from_its_receipt_and_holds_up_fine_and_detention_until_it_is_withdrawn()
    {
        var story = await Investigating();
        using var prosecutor = await Prosecutor();
        await story.ToNotified(9, 17);
        story.Day(10, 12);
        var paper = new
        {
            procuratorate = "演示市人民检察院",
            number = "演检意〔2026〕8号",
            text = "涉嫌污染环境罪",
            on = "2026-10-09",
            toldOn = "2026-10-10",
            fileIds = await story.Officer.Scan(),
        };
        await story.MayNot(story.Officer, "enter-demand", paper with { fileIds = Array.Empty<string>() }, "reply-paper", "文书");
        var demand = await story.Begins("enter-demand", paper);
        (await story.Clock(demand, "crime_demand")).Due.ShouldBe("2026-10-13");
        await story.MayNot(story.Leader, "decide", new { }, "transfer-demanded", $"{Link}第十四条");
        await story.MayNot(story.Officer, "propose-detention", Ground("code-1131"), "transfer-demanded", $"{Link}第十四条");
        await story.Officer.MayNot(demand, "withdraw", Text, "reply-paper");
        await prosecutor.Does(demand, "withdraw", Text);
        (await story.Clock(demand, "crime_demand")).Result.ShouldBe("检察意见已撤回");
        (await story.Officer.Box("copied")).ShouldContain(IdOf(demand));
        (await story.Does(story.Leader, "decide", new { })).ShouldBe("decided");
    }

    private const string Firm = "演示丹江水质净化有限公司";

    private static Task<HttpResponseMessage> Demand(HttpClient who, string partyName, string caseNumber) =>
        who.PostAsJsonAsync(
            "/api/transfer-demands",
            new
            {
                partyName,
                caseNumber,
                procuratorate = "演示市人民检察院",
                number = "演检意〔2026〕7号",
                text = "排放的废水含铬，涉嫌污染环境罪",
            }
        );
}
