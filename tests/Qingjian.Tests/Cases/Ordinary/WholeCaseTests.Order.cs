using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

// No step is left out.
public sealed partial class WholeCaseTests
{
    [Fact]
    public async Task Each_step_that_is_left_out_is_refused_with_its_article()
    {
        var story = await CaseStory.Begin(host);
        story.Day(9, 16);
        await story.ProposeFiling();
        await Early("须先批准立案（生态环境行政处罚办法第十八条、第十九条）。", story.Officer, "begin-investigation", new { noConflict = true });
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        await Early("须先由两名执法人员开始调查（行政处罚法第四十二条、第五十四条）。", story.Officer, "submit-report", Report([]));
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
        await story.RefusedUnder("第三十八条", story.Officer, "submit-report", Report([]), "no-basis");
        await Early(
            "须先提交调查报告送审（生态环境行政处罚办法第三十八条），再送达事先告知书（生态环境行政处罚办法第四十四条）。",
            story.Leader,
            "decide",
            new { }
        );
        await story.AssessAndReport();
        await Early("须先退回补充调查（生态环境行政处罚办法第四十条）。", story.Officer, "basis", new { key = "V003/code", reason = "重选" });
        await story.RefusedUnder("第三十九条", story.Officer, "notice", new { }, "not-reviewed");
        await story.RefusedUnder("第三十九条", story.Officer, "discussion/submit", new { }, "not-reviewed");
        await story.ReviewAndNotify();
        var review = new { items = CaseStory.ReviewItems(CaseStory.Art50), opinion = "通过" };
        await Early("须先提请法制审核（生态环境行政处罚办法第四十九条）。", story.Legal, "legal-review", review);
        await story.Discuss();
        await Early("须先作出决定（生态环境行政处罚办法第五十三条），再送达决定书（生态环境行政处罚办法第五十八条）。", story.Officer, "demand", new { });
        // A legal review that was forgotten is made up for after the discussion.
        await story.Act(story.Officer, "legal-review/submit", new { });
        await story.Act(story.Legal, "legal-review", review);
        await story.DecideAndServe();
        await Early("须先催告（生态环境行政处罚办法第七十二条）。", story.Officer, "court", new { court = "演示市中级人民法院" });
        await Early("本案已经送达决定书（生态环境行政处罚办法第五十八条）。", story.Leader, "decide", new { });

        Task Early(string sentence, HttpClient who, string act, object body) => story.RefusedUnder(sentence, who, act, body, "case-state");
    }
}
