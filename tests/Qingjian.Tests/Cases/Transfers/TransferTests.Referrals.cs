using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Transfers;

// 移送其他机关
public sealed partial class TransferTests
{
    [Fact]
    public async Task Complete_case_goes_to_another_authority_and_who_got_one_does_not_pass_it_on()
    {
        var story = await Investigating();
        var away = new
        {
            recipient = "演示市水利局",
            toBureau = false,
            why = "属于河道管理",
        };
        var refused = await story.Begins("propose-referral", away);
        await story.Leader.Does(refused, "refuse", Why);
        foreach (var answer in new[] { "return", "receive" })
        {
            var track = await story.Begins("propose-referral", away);
            await story.Officer.MayNot(track, "deliver", null, "act-not-allowed", "《生态环境行政处罚办法》第十六条、第十七条");
            await story.Leader.Does(track, "approve", Why);
            await story.Officer.Does(track, "enclose", new { material = "other", fileIds = await story.Officer.Scan() });
            await story.Officer.Does(track, "deliver");
            await story.MayNot(story.Leader, "end-by-transfer", Why, "not-taken-over", "第七十七条第五项");
            await story.Officer.MayNot(track, answer, Text, "reply-paper");
            await story.Officer.Does(track, answer, new { text = "回执", fileIds = await story.Officer.Scan() });
        }
        (await story.Words("DOC46")).ShouldContain("《生态环境行政处罚办法》第十七条");
        await story.Does(story.Leader, "end-by-transfer", Why);
        await story.Does(story.Officer, "propose-closing", Closing);
        (await story.Does(story.Leader, "close", new { })).ShouldBe("closed");

        var got = await Investigating();
        await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<MattersDb>();
            db.Entry(await db.Clues.SingleAsync(clue => clue.Id == got.Clue)).Property(clue => clue.SourceCode).CurrentValue = "dept_transfer";
            await db.Commit(new AuditRecord("test.seed", "test", got.Clue, "测试数据"), default);
            return 0;
        });
        await got.MayNot(got.Officer, "propose-referral", away, "transferred-already", "《生态环境行政处罚办法》第十六条");
        await got.Begins(
            "propose-referral",
            new
            {
                recipient = "邻市生态环境局",
                toBureau = true,
                why = "省厅指定",
                designation = "演省环指〔2026〕2号",
            }
        );
    }
}
