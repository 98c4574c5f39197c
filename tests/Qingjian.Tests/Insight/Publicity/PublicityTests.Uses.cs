using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Insight;
using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Publicity;

// What rests on a published decision: credit platforms, letters, typical cases.
public sealed partial class PublicityOnSqlite
{
    [Fact]
    [Trait("run", "quick")]
    public async Task The_file_for_the_credit_platform_has_the_national_columns_and_identity_numbers_only_for_who_may()
    {
        const string identity = "610102198503152219";
        var story = await CaseStory.Begin(Host);
        var publication = await story.ToPrepared();
        await story.Change((caseFile, _) => caseFile.Party = caseFile.Party with { Kind = PartyKind.Person, CreditCode = identity });
        await story.Take(story.Legal, publication, "edit", new { key = "facts", text = "=1+1 日均值超标，电话13800138000" });
        await story.Take(story.Legal, publication, "publish", new { compared = true });
        // The register of enterprises takes no natural person.
        var batch = (await story.Things("信用报送")).Single();
        var line = (await story.Legal.Read($"{batch}/entries")).EnumerateArray().Single(each => each.Text("publicationId") == publication.Last());
        line.Text("dueOn").ShouldBe("2026-11-03");
        line.Rows("gaps").ConvertAll(gap => gap.GetString()).ShouldBe(["处罚机关统一社会信用代码", "数据来源单位统一社会信用代码"]);
        line.ToString().ShouldNotContain(identity);
        await story.Legal.GetAsync($"{batch}/file").Refusal("batch-not-sealed");
        await story.Take(story.Legal, batch, "seal");
        using var lead = await Host.As(Role.EnforcementLead);
        await lead.GetAsync($"{batch}/file").Refusal("batch-identities");

        using var xlsx = new MemoryStream(await story.Legal.GetByteArrayAsync($"{batch}/file"));
        SheetReader.Read(xlsx).Try(out var rows, out _).ShouldBeTrue();
        var row = rows.Single(each => each.Cells.Contains(line.Text("number")));
        var cells = rows[0].Cells.Index().ToDictionary(head => head.Item, head => row.Cell(head.Index));
        cells.Count.ShouldBe(30);
        string[] heads =
        [
            "行政相对人类别",
            "证件号码",
            "统一社会信用代码",
            "处罚类别",
            "罚款金额（万元）",
            "没收违法所得、没收非法财物的金额（万元）",
            "处罚决定日期",
            "公示截止期",
        ];
        heads.Select(head => cells[head]).ShouldBe(["自然人", identity, "", "罚款", "39", "", "2026/10/23", "2027/10/23"]);
        var csv = await story.Legal.GetStringAsync($"{batch}/file?format=csv");
        csv.ShouldStartWith("CF_XDR_MC,CF_XDR_LB,CF_XDR_SHXYM,");
        csv.ShouldContain(",'=1+1 日均值超标，电话***,");

        // Withdrawn and published again after the batch was sealed: the platform hears of it in that order.
        await story.Take(story.Legal, publication, "withdraw", new { reason = "事实表述有误" });
        await story.Take(story.Legal, publication, "edit", new { key = "facts", text = "日均值超标" });
        await story.Take(story.Legal, publication, "publish", new { compared = true });
        var later = (await story.Things("信用报送")).FindAll(each => each != batch);
        later.Count.ShouldBe(2);
        foreach (var each in later)
            await story.Send(story.Legal, each, "seal").Refusal("batch-order");
        await story.Send(story.Legal, batch, "send", new { sentOn = "2026-10-24", receipt = "入库" }).Refusal("sent-day");
        await story.Take(story.Legal, batch, "send", new { sentOn = "2026-10-23", receipt = "入库" });
        foreach (var purpose in new[] { "takeDown", "show" })
        foreach (var each in later)
            if ((await story.Thing(each)).Text("purpose") == purpose)
            {
                await story.Take(story.Legal, each, "seal");
                await story.Take(story.Legal, each, "send", new { sentOn = "2026-10-23", receipt = "入库" });
            }
    }

    [Theory]
    [InlineData("排污许可证（916110228490KE277K001P）", true)]
    [InlineData("排污许可证（持证人电话13800138000）", false)]
    [InlineData(null, false)]
    public async Task The_credit_platform_gets_its_own_kinds_of_penalty_and_the_licence_as_it_was_published(string? licence, bool named)
    {
        const string heading = "暂扣或吊销证照名称及编号";
        var story = await CaseStory.Begin(Host);
        var publication = await story.ToPrepared();
        await story.Change(
            (caseFile, _) =>
                caseFile.Decision = caseFile.Decision! with
                {
                    Penalty = caseFile.Decision.Penalty with { Other = ["吊销许可证件", "责令停产整治"], Licence = licence },
                }
        );
        // The public text was prepared before the scene changed the decision.
        await Host.InScope(async all =>
        {
            var (db, text) = (all.GetRequiredService<InsightDb>(), await all.GetRequiredService<IDecisions>().Find(story.Case, default));
            (await db.Publications.FindAsync(publication.Last()))!.Fields = PublicText.BuildFields(text!);
            await db.Commit(new AuditRecord("test.seed", "test", story.Case, "测试数据"), default);
            return 0;
        });
        await story.Sweep(2027, 1, 4);
        await story.Take(story.Legal, publication, "publish", new { compared = true });
        await story.Report("2027-01-04");
        List<Dictionary<string, string>> files = [];
        List<string?> gaps = [];
        foreach (var batch in await story.Things("信用报送"))
        {
            var line = (await story.Legal.Read($"{batch}/entries")).EnumerateArray().Single(each => each.Text("publicationId") == publication.Last());
            gaps.AddRange(line.Rows("gaps").Select(gap => gap.GetString()));
            using var xlsx = new MemoryStream(await story.Legal.GetByteArrayAsync($"{batch}/file"));
            SheetReader.Read(xlsx).Try(out var rows, out _).ShouldBeTrue();
            var row = rows.Single(each => each.Cells.Contains(line.Text("number")));
            files.Add(rows[0].Cells.Index().ToDictionary(head => head.Item, head => row.Cell(head.Index)));
        }
        var cells = files.Single(each => each.ContainsKey("行政相对人代码_1(统一社会信用代码)"));
        (cells["处罚类别"], cells[heading], gaps.Contains(heading)).ShouldBe(("罚款;吊销许可证件;其他-责令停产整治", named ? licence! : "", !named));
        files.Single(each => each != cells)["处罚种类"].ShouldBe("罚款;吊销许可证件;责令停产整治");

        // What an earlier version sealed on the same day keeps the headings with which it was sent.
        await Host.Services.GetRequiredService<MainDatabase>().Execute("UPDATE insight_credit_batch SET fields_on = NULL", default);
        foreach (var batch in await story.Things("信用报送"))
        {
            using var xlsx = new MemoryStream(await story.Legal.GetByteArrayAsync($"{batch}/file"));
            SheetReader.Read(xlsx).Try(out var rows, out _).ShouldBeTrue();
            rows[0].Cells.ShouldNotContain("行政相对人代码_1(统一社会信用代码)");
        }
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_letter_of_joint_punishment_says_what_is_public_and_waits_for_its_reply()
    {
        var story = await CaseStory.Begin(Host);
        var publication = await story.ToPublished();
        await story.Take(story.Leader, await story.Letter(publication, signed: false), "drop", new { reason = "措施没有依据" });
        var letter = await story.Letter(publication);
        var paper = (await story.Legal.Read(letter)).Rows("papers").Single();
        paper.Text("title").ShouldBe("联合惩戒建议函");
        paper.Text("number").ShouldStartWith("演环惩函〔2026〕");
        var words = await story.Words(paper);
        foreach (var said in new[] { "演示市财政局：", "罚款390000元", "公示至2027年10月23日", "限制申请财政性资金项目", "2026年11月30日前" })
            words.ShouldContain(said);
        words.ShouldNotContain("贾明亮");
        (await letter.DueFor(story.Legal, "联合惩戒")).ShouldBe("2026-11-30");
        story.Day(11, 10);
        await story.Send(story.Legal, letter, "reply", new { repliedOn = "2026-11-11", reply = "已暂停申报" }).Refusal("reply-day");
        await story.Take(story.Legal, letter, "reply", new { repliedOn = "2026-11-09", reply = "已暂停申报" });
        ((await story.Thing(letter)).Text("state"), (await story.Thing(letter)).Text("reply")).ShouldBe(("answered", "已暂停申报"));
        await story.Report("2026-11-10");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_typical_case_names_nobody_and_is_approved_by_somebody_who_did_not_write_it()
    {
        var story = await CaseStory.Begin(Host);
        var publication = await story.ToPrepared();
        using var lead = await Host.As(Role.EnforcementLead, name: "支队长");
        await lead.PostAsJsonAsync($"{publication}/typical", new { reason = "首例" }).Refusal("typical-unpublished");
        await story.Take(story.Legal, publication, "publish", new { compared = true });
        var typical = $"/api/typical-cases/{(await lead.PostAsJsonAsync($"{publication}/typical", new { reason = "首例" }).Done()).Id()}";
        await lead.PostAsJsonAsync($"{publication}/typical", new { reason = "首例" }).Refusal("typical-exists");
        await story.Send(lead, typical, "submit", new { compared = true }).Refusal("typical-no-lesson");
        var draft = await story.Thing(typical);
        draft.Text("title").ShouldStartWith("某单位");
        var written = draft.Rows("fields").ToDictionary(field => field.Text("key"), field => field.Text("before"));
        written["lesson"] = $"演示丹江水质净化有限公司的赵雨在{draft.Text("number")}作出后更换了曝气器，由王师傅值守。";
        await story.Take(lead, typical, "edit", written);
        await story.Send(lead, typical, "decide", new { words = "赵雨", hidden = false }).Refusal("no-doubt");
        await story.Take(lead, typical, "decide", new { words = "王师傅", hidden = false });
        await story.Send(lead, typical, "submit", new { compared = false }).Refusal("not-compared");
        await story.Take(lead, typical, "submit", new { compared = true });
        await story.Take(story.Leader, typical, "send-back", new { reason = "再核对一遍" });
        await story.Take(lead, typical, "submit", new { compared = true });
        await story.Send(lead, typical, "approve").Refusal("same-person");
        (await story.Public("typical-cases?q=曝气器")).Rows().ShouldBeEmpty();
        await story.Take(story.Leader, typical, "approve");

        (await story.Public("typical-cases?q=曝气器")).Rows().Single().Text("lesson").ShouldBe("某单位的某甲在***作出后更换了曝气器，由王师傅值守。");
        var page = string.Concat(
            (await story.Public($"typical-cases/{typical.Last()}")).GetProperty("text").EnumerateObject().Select(part => part.Value.GetString())
        );
        page.ShouldContain("罚款390000元");
        foreach (var secret in new[] { "丹江", "赵雨", "贾明亮", "13800138000", "演环罚" })
            page.ShouldNotContain(secret);
        await story.Take(lead, typical, "withdraw", new { reason = "另有更好的案例" });
        (await story.Public("typical-cases?q=曝气器")).Rows().ShouldBeEmpty();
        await story.Report("2026-10-23");
    }
}
