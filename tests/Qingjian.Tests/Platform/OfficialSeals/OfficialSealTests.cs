using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Platform.Signing;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.OfficialSeals;

[Drives(
    typeof(RegisterOfficialSeal),
    typeof(EnableOfficialSeal),
    typeof(TryOfficialSeal),
    typeof(ChangeOfficialSeal),
    typeof(RetireOfficialSeal),
    typeof(AskForStamp),
    typeof(ApproveStamp),
    typeof(ApplyStamp),
    typeof(RefuseStamp),
    typeof(AskStampAgain),
    typeof(NameStampStandIn),
    typeof(DropStamp),
    typeof(AnnulStamp),
    typeof(OwnSignature),
    typeof(AskToCountersign),
    typeof(Countersign),
    typeof(DeclineCountersignature),
    typeof(DropCountersignature),
    typeof(InviteToConfirm),
    typeof(ConfirmOnline),
    typeof(AcknowledgePaper)
)]
public abstract partial class OfficialSealTests(HostFixture host)
{
    private static readonly object Why = new { reason = "核对有误" };

    [Fact]
    [Trait("run", "quick")]
    public async Task A_case_is_signed_stamped_and_served_with_nothing_printed()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        using var deputy = await host.As(Role.BureauLeader, name: "沈卫东", personId: story.DeputyId);
        var (his, namesakes) = (await story.Leader.KeepSignature(60), await deputy.KeepSignature(90));
        await story.ToInvestigation();
        await story.Leader.DeleteAsync("/api/my/signature").Done();
        (await story.Handwritings($"/api/papers/{await story.Paper("DOC12")}")).ShouldBe([his]);

        await story.AssessAndReport();
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        var notice = $"{(await story.Act(story.Officer, "notice", new { }))["paperId"]}";
        var consent = new
        {
            address = "环城路2号",
            receiver = "吕桐",
            phone = "13900000000",
            agrees = true,
        };
        await story.Refused(story.Party, "confirm-online", consent, "no-portal");
        await story.Refused(story.Officer, $"papers/{notice}/deliver", new { }, "no-confirmation");
        await story.Act(story.Officer, "invite-to-confirm", new { });
        (await story.Party.Read("/api/inbox?box=todo")).Each("items", "step").ShouldContain("确认送达方式");
        $"{(await story.Read(story.Party))["facts"]}".ShouldBe("见送达的文书");
        await story.Act(story.Party, "confirm-online", consent);
        await story.Refused(story.Officer, $"papers/{notice}/deliver", new { }, "paper-unstamped");
        var byMail = new
        {
            method = "electronic",
            receiver = "吕桐",
            place = "邮箱",
            receivedOn = story.Today(),
        };
        await story.Refused(story.Officer, $"papers/{notice}/serve", byMail, "paper-unstamped");
        $"{(await story.Read(story.Officer))["goal"]!["warning"]}".ShouldContain("等沈卫东批准用印");
        await seal.Stamp(notice);
        (await story.Officer.GetStringAsync($"/api/cases/{story.Case}")).ShouldContain("自签名的试用证书");
        $"{(await story.Read(story.Leader))["goal"]!["warning"]}".ShouldContain("顾长河尚未在");
        (await story.Party.GetAsync($"/api/my/cases/{story.Case}/papers/{notice}/ofd")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await story.Act(story.Officer, $"papers/{notice}/deliver", new { });
        (await story.Party.Box("todo")).ShouldContain(notice);
        await story.Act(story.Party, $"papers/{notice}/acknowledge", new { });
        (await story.Party.Box("todo")).ShouldNotContain(notice);

        await story.Discuss();
        await host.DeliverEvents();
        var minutes = await story.Paper("DOC24");
        var signature = (await deputy.Read("/api/countersignatures?state=waiting"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(each => each.Text("paperId") == minutes)
            .Id();
        (await story.Leader.Take($"/api/countersignatures/{signature}", "sign").Code()).ShouldBe("not-signer");
        await deputy.Take($"/api/countersignatures/{signature}", "decline", Why).Done();
        await deputy.Take($"/api/countersignatures/{signature}", "sign").Done();
        var recorder = await story
            .Officer.PostAsJsonAsync(
                "/api/countersignatures",
                new
                {
                    paperId = minutes,
                    personId = seal.KeeperId,
                    capacity = "记录人",
                }
            )
            .Done();
        await story.Officer.Take($"/api/countersignatures/{recorder.Id()}", "take-back", Why).Done();
        (await story.Handwritings($"/api/papers/{minutes}/signatures")).ShouldBe([namesakes]);

        story.Day(10, 23);
        var decision = $"{(await story.Act(story.Leader, "decide", new { }))["paperId"]}";
        var request = await seal.RequestOf(decision);
        (await seal.Row(request)).Text("waiting").ShouldBe("等管印盖章");
        await seal.Keeper.Take(request, "send-back", Why).Done();
        await story.Refused(story.Officer, $"papers/{decision}/serve", byMail with { method = "direct", receivedOn = story.Today() }, "stamp-refused");
        await story.Officer.Take(request, "ask-again", Why).Done();
        await seal.Stamp(decision);
        await story.Act(story.Party, "confirm-online", consent with { agrees = false });
        await story.Refused(story.Officer, $"papers/{decision}/deliver", new { }, "no-confirmation");
        await story.Act(story.Party, "confirm-online", consent);
        await story.Act(story.Officer, $"papers/{decision}/deliver", new { });
        (await story.Leader.Take(request, "annul", Why).Code()).ShouldBe("paper-served");
        (await story.Words("DOC36")).ShouldContain("指定收件人");
        (await seal.Row(await seal.RequestOf(await story.Paper("DOC36"))))
            .Text("addressee")
            .ShouldStartWith($"{(await story.Read(story.Leader))["case"]!["party"]!["name"]}");
        await story.PublishPayAndClose(390000);
        (await story.Officer.GetStringAsync($"/api/cases/{story.Case}")).ShouldContain("《送达回证》等沈卫东批准用印");

        (await story.Officer.GetStringAsync($"/api/cases/{story.Case}/quality")).ShouldNotContain("送达缺");
        using var zip = new ZipArchive(new MemoryStream(await story.Officer.GetByteArrayAsync($"/api/cases/{story.Case}/dossier")));
        zip.Entries.Count(entry => entry.Name.Contains("签名页", StringComparison.Ordinal)).ShouldBe(2);
        foreach (var format in new[] { "pdf", "ofd" })
        {
            var got = await story.Party.GetByteArrayAsync($"/api/my/cases/{story.Case}/papers/{decision}/{format}");
            var digest = Convert.ToHexStringLower(SHA256.HashData(got));
            SignedFile.Check(got).Verdict.ShouldBe(SignatureVerdict.Whole);
            (await story.Legal.GetByteArrayAsync($"/api/papers/{decision}/{format}")).ShouldBe(got);
            (await SHA256.HashDataAsync(await zip.Entries.First(entry => entry.Name.EndsWith(format, StringComparison.Ordinal)).OpenAsync())).ShouldBe(
                SHA256.HashData(got)
            );
            (await seal.Row(request)).Text($"{format}Sha256").ShouldBe(digest);
            (await story.Words("DOC36")).ShouldContain(digest);
        }

        var pdf = await story.Legal.GetByteArrayAsync($"/api/papers/{decision}/pdf");
        var front = await story.Legal.GetByteArrayAsync($"/api/papers/{notice}/docx");
        var binding = await host.InScope(all =>
            all.GetRequiredService<BoundFile>().Bind([new("决定书", null, null) { StampedPdf = pdf }], _ => front, default)
        );
        binding.Try(out var bound, out _).ShouldBeTrue();
        using var pages = UglyToad.PdfPig.PdfDocument.Open(bound!);
        pages.GetPages().SelectMany(page => page.GetImages()).Count(image => Math.Abs(image.BoundingBox.Width * 25.4 / 72 - 42) < 1).ShouldBe(1);
        pages.GetPages().SelectMany(page => page.GetAnnotations()).ShouldBeEmpty();
    }

    [Fact]
    public async Task Only_the_named_people_use_the_seal_and_an_approval_outlasts_a_suspension_and_an_expired_certificate()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var order = await Order(story);
        (await story.Officer.PostAsJsonAsync("/api/stamp-requests", new { paperId = order }).Code()).ShouldBe("no-official-seal");
        await using var seal = await SealScene.Set(story);
        (await Change(seal.KeyId, story.LeaderId).Code()).ShouldBe("seal-same-person");
        (await story.Officer.GetAsync($"{seal.Path}/sample")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        var tries = await Task.WhenAll(seal.Keeper.Take(seal.Path, "try"), seal.Keeper.Take(seal.Path, "try"));
        tries.ShouldContain(answer => answer.IsSuccessStatusCode);
        tries.ShouldAllBe(answer => (int)answer.StatusCode < 500);
        await OnceOfTwo(() => story.Officer.PostAsJsonAsync("/api/stamp-requests", new { paperId = order }));
        var request = await seal.RequestOf(order);
        (await seal.Keeper.Take(request, "approve").Code()).ShouldBe("not-seal-approver");
        await story.Leader.Take(request, "send-back", Why).Done();
        (await story.Officer.Box("todo")).ShouldContain(IdOf(request));
        await story.Officer.Take(request, "ask-again", Why).Done();
        var entities = new[] { new { id = IdOf(request), version = 3 } };
        await story
            .Leader.PostAsJsonAsync(
                "/api/many/take",
                new
                {
                    type = "stamp-request",
                    act = "approve",
                    things = entities,
                }
            )
            .Done();
        (await story.Leader.Take(request, "stamp").Code()).ShouldBe("not-keeper");
        await seal.Keeper.Take(seal.Path, "suspend", Why).Done();
        (await seal.Keeper.Take(request, "stamp").Code()).ShouldBe("seal-suspended");
        await story.Leader.Take(seal.Path, "enable").Done();

        var end = (await seal.Keeper.Read($"{seal.Path}/condition")).GetProperty("certificate").GetProperty("notAfter").GetDateTimeOffset();
        (await seal.Keeper.Box("todo")).ShouldNotContain(IdOf(seal.Path));
        SetDay(end.AddDays(-10));
        (await seal.Keeper.Box("todo")).ShouldContain(IdOf(seal.Path));
        SetDay(end.AddDays(2));
        (await seal.Keeper.GetStringAsync(request)).ShouldContain("证书已经到期");
        (await seal.Keeper.Take(request, "stamp").Code()).ShouldBe("certificate-expired");
        (await story.Officer.GetAsync($"/api/papers/{order}/ofd").Code()).ShouldBe("paper-unstamped");
        await Change(await SealScene.Key(host, KeyAlgorithm.Sm2), story.SecondId).Done();
        (await seal.Row(request)).Text("waiting").ShouldBe("等顾长河盖章");
        (await seal.Keeper.Take(request, "stamp").Code()).ShouldBe("not-keeper");
        await OnceOfTwo(() => story.Second.Take(request, "stamp"));

        await story.Leader.Take(request, "annul", Why).Done();
        (await story.Officer.GetAsync($"/api/papers/{order}/ofd").Code()).ShouldBe("paper-unstamped");
        await story.Leader.PostAsJsonAsync("/api/stamp-requests", new { paperId = order }).Done();
        (await seal.Row(await seal.RequestOf(order))).Text("state").ShouldBe("asked");
        await story.Leader.Take(await seal.RequestOf(order), "take-back", Why).Done();
        (await story.Legal.GetStringAsync("/api/stamp-requests/export?format=csv")).ShouldContain("盖章已作废");

        Task<HttpResponseMessage> Change(string key, string keeper) =>
            story.Leader.Take(seal.Path, "change", new { seal = SealScene.Fields(key, keeper, story.LeaderId) });

        void SetDay(DateTimeOffset day) => host.Clock.SetBeijing(day.Year, day.Month, day.Day);
    }

    [Fact]
    public async Task A_mock_seal_service_that_is_away_leaves_no_stamp_and_the_approval_serves_later()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        await using var service = new MockSealService();
        await service.Start();
        byte[][] files = [SigningScene.Issue(service.Key.Public).GetEncoded()];
        var connection = new
        {
            name = SigningScene.Bureau,
            kind = "service",
            address = service.Address,
            secret = MockSealService.Token,
            keyName = "k1",
            files,
        };
        var key = await story.Leader.PostAsJsonAsync("/api/signing-keys/connect", connection).Done();
        await story.Leader.Take(seal.Path, "change", new { seal = SealScene.Fields(key.Id(), seal.KeeperId, story.LeaderId, pdfKeyId: seal.KeyId) }).Done();
        await story.ToInvestigation();
        var order = await Order(story);
        var request = await seal.RequestOf(order);
        await story.Leader.Take(request, "approve").Done();
        var approved = (await seal.Row(request)).GetRawText();

        service.Instead = http =>
        {
            http.Response.StatusCode = 500;
            return Task.CompletedTask;
        };
        (await seal.Keeper.Take(request, "stamp").Code()).ShouldBe("signing-away");
        (await seal.Row(request)).GetRawText().ShouldBe(approved);
        (await seal.Keeper.Box("todo")).ShouldContain(IdOf(request));
        (await story.Officer.GetAsync($"/api/papers/{order}/ofd").Code()).ShouldBe("paper-unstamped");
        (await Verdict()).ShouldBe(SignatureVerdict.NoSignature);

        service.Instead = null;
        await seal.Keeper.Take(request, "stamp").Done();
        (await Verdict()).ShouldBe(SignatureVerdict.Whole);

        async Task<SignatureVerdict> Verdict() => SignedFile.Check(await story.Officer.GetByteArrayAsync($"/api/papers/{order}/pdf")).Verdict;
    }

    [Fact]
    public async Task A_request_is_as_secret_as_its_paper_and_ends_with_it()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        await story.ToInvestigation();
        var order = await Order(story);
        var request = await seal.RequestOf(order);
        using var neighbour = await host.As(Role.BureauLeader, "611021");
        await Hidden(neighbour, request);
        await story.Leader.Take(request, "approve").Done();
        using var county = await host.As(Role.BureauLeader, CaseStory.County);
        (await county.Take(request, "name-stand-in", new { personId = story.SecondId }).Code()).ShouldBe("not-own-seal");
        await story.Begins(
            "begin-special",
            new
            {
                name = "专案",
                aim = "查清",
                @sealed = true,
            },
            story.Leader
        );
        await Hidden(seal.Keeper, request);
        (await seal.Row(request)).Text("waiting").ShouldBe("等局领导指定盖章人");
        (await story.Leader.Take(request, "name-stand-in", new { personId = seal.KeeperId }).Code()).ShouldBe("stand-in");
        await story.Leader.Take(request, "name-stand-in", new { personId = story.SecondId }).Done();
        (await story.Second.Box("todo")).ShouldContain(IdOf(request));
        await story.Refresh();
        await story.Act(story.Officer, $"papers/{order}/cancel", Why);
        (await seal.Row(request)).Text("reason").ShouldBe("文书已作废");
        (await story.Officer.PostAsJsonAsync("/api/stamp-requests", new { paperId = order }).Code()).ShouldBe("paper-obsolete");

        order = await Order(story);
        request = await seal.RequestOf(order);
        await Hidden(seal.Keeper, request);
        await story.Act(
            story.Officer,
            $"papers/{order}/correct",
            new
            {
                wrong = "停止超标排放",
                right = "停止排放",
                reason = "笔误",
            }
        );
        (await seal.Row(request)).Text("state").ShouldBe("asked");
        (await seal.Row(await seal.RequestOf(await story.Paper("COR")))).Text("state").ShouldBe("asked");

        var scene = await MattersScene.Set(host);
        var (lead, wang) = (await scene.Lead(), await scene.Officer(scene.Wang, "王明"));
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        request = await seal.RequestOf((await lead.Read($"/api/tasks/{task}")).Each("papers", "id").Last());
        await story.Leader.Take(request, "approve").Done();
        await Hidden(seal.Keeper, request);
        (await seal.Keeper.GetStringAsync("/api/countersignatures")).ShouldNotContain("检查审批");
        (await story.Leader.GetStringAsync("/api/countersignatures")).ShouldContain("检查审批");
        (await story.Leader.GetStringAsync("/api/inbox?box=todo")).ShouldMatch("检查审批表[^\"]*号 [^\"]+");
        var head = (await story.Leader.Read("/api/countersignatures?state=waiting"))
            .GetProperty("items")
            .EnumerateArray()
            .First(each => each.Text("capacity") == "机关负责人");
        (await wang.Take($"/api/tasks/{task}", "arrive", new { }).Code()).ShouldBe("visit-unapproved");
        (await HindranceOfPhone(task)).ShouldBe("visit-unapproved");
        (await wang.GetStringAsync("/api/field/papers")).ShouldNotContain(task);
        await story.Leader.Take($"/api/countersignatures/{head.Id()}", "sign").Done();
        (await HindranceOfPhone(task)).ShouldBeNull();
        (await wang.GetStringAsync("/api/field/papers")).ShouldContain(task);
        (await story.Leader.GetStringAsync($"/api/papers/{head.Text("paperId")}/signatures")).ShouldContain("同意实施检查");
        var record = await scene.Arrived(wang, task);
        await host.InScope(async all =>
        {
            await all.GetRequiredService<WatchStampRequests>().Run(default);
            return 0;
        });
        (await seal.Keeper.Box("todo")).ShouldContain(IdOf(request));
        await scene.Filled(wang, record);
        await scene.Seal(wang, record).Done();
        await host.DeliverEvents();
        (await seal.Keeper.Take(request, "stamp").Refused()).Problem.Text("title").ShouldContain("检查已经结束");
    }

    private Task<string?> HindranceOfPhone(string id) =>
        host.InScope(async all =>
        {
            var task = (await all.GetRequiredService<MattersDb>().Set<FieldTask>().FindAsync(id))!;
            var arrival = new ArriveByPhone.Arrival("notebook", host.Clock.GetUtcNow(), task.Crew, task.VisitOn!.Value, null);
            return (await all.GetRequiredService<ArriveByPhone>().CheckVisitCounts(task, arrival, default))?.Code;
        });

    private static string IdOf(string path) => path.Split('/')[^1];

    private static async Task<string> Order(CaseStory story) =>
        $"{(await story.Act(story.Officer, "order-rectification", new { content = "停止超标排放", due = "2026-10-20" }))["paperId"]}";

    private static async Task OnceOfTwo(Func<Task<HttpResponseMessage>> click)
    {
        var answers = await Task.WhenAll(click(), click());
        answers.Select(answer => (int)answer.StatusCode / 100).ShouldBe([2, 4], ignoreOrder: true, await answers[0].Content.ReadAsStringAsync());
    }

    private static async Task Hidden(HttpClient from, string request)
    {
        (await from.GetAsync(request)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        foreach (var list in new[] { "/api/stamp-requests", "/api/inbox?box=todo", "/api/evidence?objectType=stamp-request" })
            (await from.GetStringAsync(list)).ShouldNotContain(IdOf(request));
    }
}

/// <summary>A host that may call the mock seal service.</summary>
public abstract class SealHost(StorageKind storage) : HostFixture(storage)
{
    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Signing:Networks", "127.0.0.1"), new("Signing:Timeout", "00:02:00")];
}

public sealed class SqliteSealHost() : SealHost(StorageKind.Embedded);

public sealed class PostgresSealHost() : SealHost(StorageKind.Postgres);

[Trait("run", "full")]
public sealed class OfficialSealOnSqlite(SqliteSealHost host) : OfficialSealTests(host), IClassFixture<SqliteSealHost>;

[Retold]
public sealed class OfficialSealOnPostgres(PostgresSealHost host) : OfficialSealTests(host), IClassFixture<PostgresSealHost>;
