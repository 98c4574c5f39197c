using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Insight.Publicity;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange.Upward;

public abstract partial class UpwardTests
{
    [Fact]
    public async Task A_case_its_inspection_and_its_published_penalty_leave_and_return_to_those_who_made_them()
    {
        const string cases = "行政处罚案件（示例）",
            inspections = "现场检查记录（示例）",
            credit = "信用中国（双公示）";
        var story = await CaseStory.Begin(host);
        var publication = await story.ToPublished();
        using var clerk = await host.Engineer(CaseStory.County);

        var batch = await clerk.Batch(cases);
        await clerk.Send(batch);
        var file = (await clerk.Table($"{batch}/file"))[1].Split('|');
        (file[2], file[3], file[5], file[11], file[13]).ShouldBe(("演示丹江水质净化有限公司", "1", CaseStory.County, "2026-10-23", "39"));
        await clerk.TakeIn(
            await clerk.Receipt(cases, $"统一社会信用代码,立案号,失败原因\n{file[4]},{file[0].Replace('〔', '[').Replace('〕', ']')},案由不规范")
        );
        (await story.Officer.Box("todo")).ShouldContain((await story.Officer.Returned(story.Case)).Single().Id());

        var visits = await clerk.Batch(inspections);
        var record = (await clerk.RowsOf(visits)).Single();
        var cells = (await clerk.Look($"/api/upward-rows/{record.Id()}")).Each("cells", "text");
        (cells[0], cells[2], cells[8]).ShouldBe((record.Text("title"), file[4], "1"));

        // 双公示 has batches of its own, and the same way back.
        await story.Report("2026-10-26");
        var told = await story.Things("信用报送");
        await story.Legal.TakeIn(await story.Legal.Receipt(credit, $"CF_WSH,错误信息\n{file[10]},处罚机关代码有误"));
        var returned = (await story.Legal.Returned(publication.Last())).Single().Id();
        (await story.Legal.Box("todo")).ShouldContain(returned);
        await story.Take(story.Legal, $"/api/returned-rows/{returned}", "mend");
        var again = await story.Thing((await story.Things("信用报送")).Except(told).Single());
        (again.Text("formatName"), again.Text("purpose"), again.Text("state"), again.GetProperty("count").GetInt32()).ShouldBe(
            (credit, "show", "collecting", 1)
        );

        // Once it is sealed, not even a member of its team sends it out.
        await story.Take(story.Officer, $"/api/returned-rows/{(await story.Officer.Returned(story.Case)).Single().Id()}", "mend");
        using var member = await host.As(Role.EnforcementLead, CaseStory.County, personId: "member-of-team");
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            db.Add(
                new CaseSeal
                {
                    CaseId = story.Case,
                    ObjectId = story.Case,
                    Readers = "|member-of-team|",
                }
            );
            await db.Commit(new AuditRecord("test.seed", "test", story.Case, "测试数据"), default);
            return 0;
        });
        (await member.NoBatch(cases), await member.GetAsync($"{batch}/file").Code()).ShouldBe(("nothing-to-report", "batch-secret"));
        (await clerk.RowsOf(batch)).ShouldBeEmpty();
    }
}
