using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters.Mobile;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

// Receipts that are signed on a phone.
public abstract partial class ServiceAndInterviewTests
{
    private static readonly string[] Servers = ["秦雪峰", "陶雨桐"];

    [Fact]
    public async Task A_late_receipt_from_the_phone_starts_the_clocks_on_the_day_of_service()
    {
        var (story, decision) = await Decided();
        await IssueNewerPapersOfOthers(decision, 300);
        (await story.Second.Read("/api/field/papers")).Each("papers", "id").ShouldContain(decision);
        story.Day(10, 28);
        (await Signed(story, decision, Receipt(10, 23, "称不认可")).Code()).ShouldBe("left-unproved");
        using var foreign = await host.As(Role.EnforcementOfficer, "611021");
        (
            await foreign
                .PostAsJsonAsync(
                    "/api/phone-services",
                    new
                    {
                        id = "1",
                        paperId = decision,
                        receipt = Receipt(10, 23),
                    }
                )
                .Code()
        ).ShouldBe("paper-unknown");

        var left = Receipt(10, 23, "称不认可", photos: 1);
        var taken = await Signed(story, decision, left, "once").Done();
        (await Signed(story, decision, left, "once").Done()).Id().ShouldBe(taken.Id());

        taken.GetProperty("obstacle").GetString().ShouldBeNull();
        $"{(await story.Clock("pay_fine"))["dueOn"]}".ShouldBe("2026-11-09");
        var service = (await story.Leader.Read($"/api/papers/{decision}")).GetProperty("service");
        (service.Text("method"), service.GetProperty("servedByNames")[1].GetString()).ShouldBe(("left", "陶雨桐"));
        (await Contents(story)).ShouldContain("送达凭证（行政处罚决定书）");

        // The office had registered the notice without its proof.
        await Signed(story, await story.Paper("DOC18H"), Receipt(10, 13)).Done();
        (await story.Read(story.Leader))["papers"]!.AsArray().ShouldAllBe(paper => paper!["unproved"] == null);
    }

    [Fact]
    public async Task A_receipt_from_the_phone_that_differs_from_the_office_waits_and_can_take_its_place()
    {
        var (story, decision) = await Decided();
        story.Day(10, 28);
        await story.Serve(story.Second, decision, new(2026, 10, 27));

        var taken = await Signed(story, decision, Receipt(10, 23)).Done();
        var path = $"/api/phone-services/{taken.Id()}";
        taken.Text("obstacle").ShouldContain("顾长河已经登记为2026年10月27日");
        (await story.Officer.Box("todo")).ShouldContain(taken.Id());
        $"{(await story.Clock("pay_fine"))["dueOn"]}".ShouldBe("2026-11-11");

        await Correct(story, path, "counts", "phone");
        $"{(await story.Clock("pay_fine"))["dueOn"]}".ShouldBe("2026-11-09");
        var thing = (await story.Leader.Read(path)).GetProperty("thing");
        thing.Text("state").ShouldBe("filed");
        (await story.Leader.Read($"/api/papers/{decision}")).GetProperty("service").Text("proofFileId").ShouldBe(thing.Text("receiptId"));
    }

    [Fact]
    public async Task A_receipt_from_the_phone_is_kept_when_its_paper_was_cancelled_or_its_clock_was_wrong()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var cancelled = await Order();
        await story.Act(story.Officer, $"papers/{cancelled}/cancel", new { reason = "期限写错" });
        var second = await Order();

        var first = await Signed(story, cancelled, Receipt(9, 16)).Done();
        first.Text("obstacle").ShouldContain("已经作废");
        await story.Leader.Take($"/api/phone-services/{first.Id()}", "set-aside", new { reason = "已告知当事人" }).Done();

        var ahead = $"/api/phone-services/{(await Signed(story, second, Receipt(9, 18)).Done()).Id()}";
        (await story.Officer.Take(ahead, "file").Code()).ShouldBe("received-day");
        await Correct(story, ahead, "receivedOn", "2026-09-16");
        await story.Officer.Take(ahead, "file").Done();
        $"{(await story.Clock("daily_reinspection"))["dueOn"]}".ShouldBe("2026-10-16");

        async Task<string> Order() => $"{(await story.Act(story.Officer, "order-rectification", new { content = "达标排放", due = "2026-09-30" }))["paperId"]}";
    }

    [Fact]
    public async Task Orders_and_receipts_from_the_phone_are_taken_from_its_export_once_and_only_with_its_signature()
    {
        var (story, paperId) = await Decided();
        var (phone, other) = (await TestPhone.Enrol(story.Officer, host.Clock), await TestPhone.Enrol(story.Second, host.Clock));
        using var lead = await host.As(Role.EnforcementLead, "611000", name: "大队长");
        var (order, service) = (
            await SiteOrder(story),
            new
            {
                id = "once",
                paperId,
                receipt = Receipt(10, 23),
            }
        );

        (await Bring(story.Second, phone, new { service }).Code()).ShouldBe("phone-unknown");
        (await Bring(lead, other, new { service }).Code()).ShouldBe("notebook-unfit");
        await Bring(lead, phone, new { service }).Done();
        await Bring(lead, phone, new { order }).Done();

        $"{(await story.Clock("pay_fine"))["dueOn"]}".ShouldBe("2026-11-09");
        var again = await Signed(story, paperId, service.receipt, service.id).Done();
        foreach (var path in new[] { $"/api/phone-services/{again.Id()}", await Send(story, order) })
            (await lead.Read(path)).ToString().ShouldContain("由大队长代为录入");

        Task<HttpResponseMessage> Bring(HttpClient who, TestPhone signer, object content)
        {
            var (secret, text) = (RandomNumberGenerator.GetBytes(32), JsonSerializer.SerializeToUtf8Bytes(content));
            return who.PostAsJsonAsync(
                "/api/phone-services/exported",
                new
                {
                    phoneId = phone.Id,
                    key = phone.Wrap(secret),
                    @sealed = TestPhone.Seal(secret, text, "served"),
                    signature = signer.Sign($"served\n{TestNotebook.Hash(text)}"),
                }
            );
        }
    }

    private static object Receipt(int month, int day, string? refusalReason = null, int photos = 0) =>
        new
        {
            // Early in Beijing, and so on the day before by UTC.
            at = CaseStory.Beijing(2026, month, day, 7).ToUniversalTime(),
            place = "厂区办公室",
            receiver = "吕桐",
            relation = "负责收件的人，环保专员",
            officers = Servers,
            sheet = TestNotebook.Picture(),
            refusalReason,
            photos,
        };

    private static Task<HttpResponseMessage> Signed(CaseStory story, string paperId, object receipt, string? id = null) =>
        story.Officer.PostAsJsonAsync(
            "/api/phone-services",
            new
            {
                id = id ?? NewId.Make(),
                paperId,
                receipt,
            }
        );

    private static async Task<string> Words(CaseStory story, string paper) =>
        string.Concat((await story.Leader.Read($"/api/papers/{paper}")).Each("lines", "text"));

    private static async Task<string> Contents(CaseStory story) => (await story.Leader.Read($"/api/cases/{story.Case}/dossier/contents")).ToString();

    private static async Task Correct(CaseStory story, string path, string key, string value)
    {
        var (objectId, version) = (path.Split('/')[^1], (await story.Officer.Read(path)).GetProperty("version"));
        var asked = await story
            .Officer.PostAsJsonAsync(
                "/api/corrections",
                new
                {
                    objectId,
                    version,
                    purpose = "correct",
                    values = new[] { new { key, value } },
                    reason = "记错",
                }
            )
            .Done();
        if (asked.Text("state") == "waiting")
            await story.Leader.Take($"/api/corrections/{asked.Id()}", "approve").Done();
    }

    private async Task<(CaseStory Story, string Decision)> Decided()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, 23);
        return (story, $"{(await story.Act(story.Leader, "decide", new { }))["paperId"]}");
    }

    private Task<int> IssueNewerPapersOfOthers(string paperId, int count) =>
        host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            var own = await db.Set<Paper>().SingleAsync(each => each.Id == paperId);
            for (var made = 0; made < count; made++)
                db.Add(
                    new Paper
                    {
                        Id = NewId.Make(),
                        OwnerType = "case",
                        OwnerId = "another",
                        Division = own.Division,
                        Code = own.Code,
                        Title = own.Title,
                        ForParty = true,
                        Content = own.Content,
                        ContentSha256 = "",
                        TemplateVersion = own.TemplateVersion,
                        DocxSha256 = "",
                        PrintedOn = own.PrintedOn,
                        IssuedAt = own.IssuedAt.AddMinutes(1),
                        IssuedBy = "colleague",
                        IssuedByName = "同事",
                    }
                );
            await db.Commit(new AuditRecord("test.seed", "test", "papers", "测试数据"), default);
            return count;
        });
}
