using System.Net;
using System.Text.Json;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Submissions;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Submissions;

/// <summary>Contractors fill in, enterprises sign; and one person looks after several plants.</summary>
[Drives(typeof(SubmissionStateMachine.SendBack))]
public abstract class SubmissionTests(HostFixture host)
{
    [Fact]
    public async Task An_answer_that_a_contractor_filled_in_counts_once_the_enterprise_signs_it()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(8, 35.2m);
        await scene.Judge();
        using var contractor = await host.As(Role.EnterpriseClerk, "611002", scene.EnterpriseId, "运维员");
        using var director = await scene.Enterprise();
        using var stranger = await host.As(Role.Enterprise, "611002", NewId.Make());

        using var kept = await scene.Answer(contractor);
        kept.StatusCode.ShouldBe(HttpStatusCode.Accepted);
        var id = (await kept.Content.ReadFromJsonAsync<JsonElement>()).Text("submissionId")!;
        (await scene.Order(director)).Text("state").ShouldBe("issued");
        (await contractor.GetStringAsync("/api/inbox?kind=报送签署")).ShouldNotContain(id);
        (await director.GetStringAsync("/api/inbox?kind=报送签署")).ShouldContain(id);
        (await stranger.GetAsync($"/api/submissions/{id}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        var file = await director.GetAsync($"/api/submissions/{id}").Done();
        var thing = file.GetProperty("thing");
        thing.Text("title")!.ShouldContain("企业反馈");
        thing.GetProperty("content").EnumerateArray().Select(line => line.Text("label")).ShouldBe(["情况说明", "措施"]);
        var marked = new AnswerOrder.Request(1, "", "", "", [new("calibration", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch, "通标气")], []);
        FilledIn.ListFields(marked, new Dictionary<string, string> { ["calibration"] = "校准" }).ShouldHaveSingleItem().Value.ShouldStartWith("校准，自");
        thing.GetProperty("dueAt").ValueKind.ShouldNotBe(JsonValueKind.Null);
        file.GetProperty("next").EnumerateArray().Select(next => next.Text("act")).ShouldBe(["sign", "sendBack"]);

        // Opened by the director the order counts as received: what was filled in before stays good.
        var order = await scene.Order(director);
        thing.Text("aboutId").ShouldBe(order.Id());
        await director.PostAsync($"/api/orders/{order.Id()}/receive", null).Done();
        var version = file.GetProperty("version").GetInt64();
        (await contractor.PostAsJsonAsync($"/api/submissions/{id}/sign", new { version }).Refused()).Status.ShouldBe(403);
        await director.PostAsJsonAsync($"/api/submissions/{id}/sign", new { version }).Done();
        order = await scene.Order(director);
        order.Text("state").ShouldBe("answered");
        order.GetProperty("answers")[0].Text("personName").ShouldBe("环保专员");
        (await director.GetAsync($"/api/submissions/{id}").Done()).GetProperty("thing").Text("state").ShouldBe("signed");
        (await director.PostAsJsonAsync($"/api/submissions/{id}/sign", new { version = version + 1 }).Refused()).Status.ShouldBe(422);
    }

    [Fact]
    public async Task Whoever_filled_it_in_can_take_it_back_until_it_is_signed()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(8, 35.2m);
        await scene.Judge();
        using var contractor = await host.As(Role.EnterpriseClerk, "611002", scene.EnterpriseId);
        using var director = await scene.Enterprise();
        using var kept = await scene.Answer(contractor);
        var id = (await kept.Content.ReadFromJsonAsync<JsonElement>()).Text("submissionId");
        (await director.PostAsJsonAsync($"/api/submissions/{id}/withdraw", new { version = 1 }).Refused()).Status.ShouldBe(422);
        await contractor.PostAsJsonAsync($"/api/submissions/{id}/withdraw", new { version = 1 }).Done();
        (await director.PostAsJsonAsync($"/api/submissions/{id}/sign", new { version = 2 }).Refused()).Status.ShouldBe(422);
    }

    [Fact]
    public async Task Each_statement_has_a_receipt_that_anybody_can_check()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(8, 35.2m);
        await scene.Judge();
        using var director = await scene.Enterprise();
        (await scene.Answer(director)).StatusCode.ShouldBe(HttpStatusCode.OK);
        var row = (await director.GetAsync("/api/receipts").Done()).GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        (row.Text("signedBy"), row.GetProperty("filledBy").ValueKind).ShouldBe(("环保专员", JsonValueKind.Null));
        var receipt = await director.GetAsync($"/api/receipts/{row.Id()}").Done();
        receipt.GetProperty("sheet").GetRawText().ShouldContain("SHA-256");
        using var anybody = host.Anonymous();
        var check = $"/api/public/papers/check?digest={receipt.Text("contentSha256")[..32]}&number={Uri.EscapeDataString(row.Text("number"))}";
        var found = await anybody.GetAsync(check).Done();
        (found.Text("title"), found.GetProperty("loggedAt").ValueKind).ShouldBe(("报送回执", JsonValueKind.String));
        (await anybody.GetAsync($"{check}9").Refused()).Status.ShouldBe(404);
        (await director.GetAsync($"/api/receipts/{row.Id()}/docx")).StatusCode.ShouldBe(HttpStatusCode.OK);
        using var stranger = await host.As(Role.Enterprise, "611002", NewId.Make());
        (await stranger.GetAsync($"/api/receipts/{row.Id()}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task What_is_filled_in_wrongly_is_refused_before_anybody_has_to_sign()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(8, 35.2m);
        await scene.Judge();
        using var contractor = await host.As(Role.EnterpriseClerk, "611002", scene.EnterpriseId);
        (await scene.Answer(contractor, cause: "nonsense")).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await contractor.GetAsync("/api/submissions").Done()).GetProperty("total").GetInt32().ShouldBe(0);
    }

    [Fact]
    public async Task Somebody_with_several_plants_looks_at_one_or_at_all_and_never_at_another()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var first = await engineer.NewEnterprise("集团一厂", "611021");
        var second = await engineer.NewEnterprise("集团二厂", "611024");
        await engineer.NewEnterprise("集团外的厂", "611021");
        var person = NewId.Make();
        using var unused = await host.As(Role.Enterprise, "611021", first, "集团专员", person);
        using var clerk = await host.As(Role.EnterpriseClerk, "611024", second, "集团专员", person);

        (await Names(clerk)).ShouldBe(["集团二厂"]);
        var posts = (await clerk.GetAsync("/api/session").Done()).GetProperty("posts").EnumerateArray().ToList();
        posts.Select(post => post.Text("enterprise")).ShouldBe(["集团一厂", "集团二厂"], ignoreOrder: true);
        var together = await clerk.PostAsJsonAsync("/api/session/post", new { postId = posts[0].Id(), together = true }).Done();
        together.GetProperty("together").GetBoolean().ShouldBeTrue();
        (await Names(clerk)).ShouldBe(["集团一厂", "集团二厂"], ignoreOrder: true);

        // He signs for the first plant and fills in for the second.
        (await Disclose(clerk, first)).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        (await Disclose(clerk, second)).StatusCode.ShouldBe(HttpStatusCode.Accepted);
        (await Disclose(clerk, null)).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        using var director = await host.As(Role.Enterprise, "611024", second);
        var waiting = (await director.GetAsync("/api/submissions?state=waiting").Done()).GetProperty("items")[0];
        await director.PostAsJsonAsync($"/api/submissions/{waiting.Id()}/send-back", new { version = 1, reason = "网址打不开" }).Done();
        (await clerk.GetStringAsync("/api/inbox?box=returned")).ShouldContain(waiting.Id());

        await clerk.PostAsJsonAsync("/api/session/post", new { postId = posts.Single(post => post.Text("enterpriseId") == first).Id() }).Done();
        (await Names(clerk)).ShouldBe(["集团一厂"]);
    }

    private static async Task<IEnumerable<string?>> Names(HttpClient client) =>
        (await client.GetAsync("/api/sources").Done()).GetProperty("items").EnumerateArray().Select(row => row.Text("name"));

    private static Task<HttpResponseMessage> Disclose(HttpClient client, string? enterpriseId) =>
        client.PostAsJsonAsync(
            "/api/disclosures/own",
            new
            {
                year = 2025,
                items = new[] { "basic" },
                publishedOn = "2026-03-10",
                address = "https://example.test/2025.pdf",
                enterpriseId,
            }
        );
}

[Trait("run", "quick")]
public sealed class SubmissionOnSqlite(SqliteHost host) : SubmissionTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class SubmissionOnPostgres(PostgresHost host) : SubmissionTests(host), IClassFixture<PostgresHost>;
