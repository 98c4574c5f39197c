using System.Net;
using System.Text.Json;
using DocumentFormat.OpenXml.Packaging;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.SignedCopies;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Binding;

/// <summary>Papers, receipts and interviews that were scanned together find their places by their printed codes, without a public address.</summary>
[Drives(typeof(JoinScans))]
public abstract class ScanStackTests(HostFixture host)
{
    [Fact]
    public async Task A_receipt_becomes_the_proof_once_the_service_is_registered()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.Act(story.Officer, "order-rectification", new { content = "停止超标排放", due = "2026-10-20" });
        var order = await story.Paper("DOC15");
        var paper = (await story.Officer.Read($"/api/papers/signed-copies?ids={order}"))[0];
        var code = $"receipt-{paper.Text("checkCode")}";
        await ShouldCarry(story, $"/api/papers/{order}/docx", PublicSite.CheckPath(paper.Text("number"), paper.Text("checkCode")));
        await ShouldCarry(story, $"/api/papers/{order}/receipt/docx", $"QJ:L:{code}");
        (await Find(story.Officer, code)).Text("blocked").ShouldContain("尚未登记送达");

        await story.Serve(story.Officer, order, new(2026, 9, 16));
        using var stranger = await host.As(Role.EnforcementLead, "611026");
        (await stranger.Read($"/api/papers/signed-copies?codes={code}")).GetArrayLength().ShouldBe(0);
        var scan = await MattersScene.Upload(story.Officer, "回证.png", 1);
        await TakeStep(story, code, scan).Done();

        var issued = (await story.Officer.Read($"/api/papers/signed-copies?ids={await story.Paper("DOC36")}"))[0];
        issued.Text("heldFileId").ShouldBe(scan);
        issued.GetProperty("step").Each("fields", "name").ShouldBe(["reason"]);
        var better = await MattersScene.Upload(story.Officer, "回证.png", 2);
        (await TakeStep(story, issued.Text("checkCode"), better).Code()).ShouldBe("required");
        await TakeStep(story, issued.Text("checkCode"), better, ("reason", "扫描不清")).Done();
        using var colleague = await host.As(Role.EnforcementOfficer, CaseStory.County);
        (await Find(colleague, issued.Text("checkCode"))).GetProperty("step").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Fact]
    public async Task An_officer_prints_his_papers_to_serve_together_with_their_receipts()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.Act(story.Officer, "order-rectification", new { content = "停止超标排放", due = "2026-10-20" });
        var order = await story.Paper("DOC15");
        using var colleague = await host.As(Role.EnforcementOfficer, CaseStory.County);
        (await colleague.GetAsync("/api/papers-to-serve/pdf").Code()).ShouldBe("papers-to-print");
        (await CountPages("/api/papers-to-serve/pdf")).ShouldBe(
            await CountPages($"/api/papers/{order}/pdf") + await CountPages($"/api/papers/{order}/receipt/pdf")
        );
        await story.Serve(story.Officer, order, new(2026, 9, 16));
        (await story.Officer.GetAsync("/api/papers-to-serve/pdf").Code()).ShouldBe("papers-to-print");

        async Task<int> CountPages(string path) => BoundFile.CountPages(await story.Officer.GetByteArrayAsync(path))!.Value;
    }

    [Fact]
    public async Task The_pages_of_an_interview_become_one_piece_of_evidence_unless_they_are_of_an_earlier_print()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var talk = await story.FinishInterview("加药泵坏了。");
        var earlier = await FindCode();
        await ShouldCarry(story, $"{talk}/sheet/docx", $"QJ:L:{earlier}");
        await story.Officer.Take(talk, "reopen", new { reason = "被询问人要求更正" }).Done();
        await story.FinishInterview("加药泵停了。", talk);
        (await Find(story.Officer, earlier)).Text("blocked").ShouldContain("退回修改以前打印的");
        var code = await FindCode();
        using var stranger = await host.As(Role.EnforcementLead, "611026");
        (await stranger.Read($"/api/papers/signed-copies?codes={code}")).GetArrayLength().ShouldBe(0);
        (await Find(story.Legal, code)).Text("blocked").ShouldContain("承办人");

        string[] pages = [await MattersScene.Upload(story.Officer, "1.png", 1), await MattersScene.Upload(story.Officer, "2.png", 2)];
        (await Join(story.Second, pages).Code()).ShouldBe("no-file");
        (await Join(story.Party, pages)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        var joined = (await Join(story.Officer, pages).Done()).Text("fileId");
        BoundFile.CountPages(await story.Officer.GetByteArrayAsync($"/api/files/{joined}")).ShouldBe(2);
        await TakeStep(story, code, joined).Done();
        var piece = (await story.Read(story.Leader))["evidence"]!.AsArray()[^1]!["evidence"]!;
        $"{piece["name"]} {piece["proves"]}".ShouldMatch("^对吕桐的《调查询问笔录》 .*吕桐就.+一事所作的陈述$");
        (await Find(story.Officer, code)).Text("blocked").ShouldContain("已入卷");

        async Task<string> FindCode() => (await story.Officer.Read($"/api/papers/signed-copies?ids={await story.Paper("DOC12")}"))[1].Text("checkCode");
    }

    private static async Task ShouldCarry(CaseStory story, string path, string code)
    {
        using var file = WordprocessingDocument.Open(new MemoryStream(await story.Officer.GetByteArrayAsync(path)), isEditable: false);
        using var picture = new MemoryStream();
        await file.MainDocumentPart!.HeaderParts.First().ImageParts.Single().GetStream().CopyToAsync(picture);
        picture.ToArray().ShouldBe(PublicSite.ToQrCode(code));
    }

    private static async Task<JsonElement> Find(HttpClient who, string code) => (await who.Read($"/api/papers/signed-copies?codes={code}"))[0];

    private static Task<HttpResponseMessage> Join(HttpClient who, string[] fileIds) =>
        who.PostAsJsonAsync("/api/papers/scans/join", new { fileIds, name = "签名的笔录" });

    // As the page does it.
    private static async Task<HttpResponseMessage> TakeStep(CaseStory story, string code, string fileId, params (string Name, string Value)[] typed)
    {
        var step = (await Find(story.Officer, code)).GetProperty("step");
        var body = step.GetProperty("fields").EnumerateArray().ToDictionary(field => field.Text("name"), object (field) => field.Text("value"));
        foreach (var (name, value) in typed)
            body[name] = value;
        body["version"] = step.GetProperty("version").GetInt64();
        body[step.Text("fileField")] = step.Text("fileField") == "fileIds" ? new[] { fileId } : fileId;
        return await story.Officer.PostAsJsonAsync(step.Text("path"), body);
    }
}

[Trait("run", "full")]
public sealed class ScanStackOnSqlite(SqliteHost host) : ScanStackTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ScanStackOnPostgres(PostgresHost host) : ScanStackTests(host), IClassFixture<PostgresHost>;
