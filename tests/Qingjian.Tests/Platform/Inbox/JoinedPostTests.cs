using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Platform.OfficialSeals;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Inbox;

[Trait("run", "full")]
public sealed class JoinedPostsOnSqlite(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string City = "611000";

    private static object Review => new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" };

    // He is signed in in the first post.
    private async Task<HttpClient> Holding(string person, params (Role Role, string Division)[] posts)
    {
        foreach (var (role, division) in posts.Skip(1))
            (await host.As(role, division, name: "曹兼任", personId: person)).Dispose();
        return await host.As(posts[0].Role, posts[0].Division, name: "曹兼任", personId: person);
    }

    private async Task<CaseStory> UnderReview()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport();
        return story;
    }

    private static async Task<List<string?>> Offered(CaseStory story, HttpClient who) =>
        [.. (await story.Read(who))["next"]!.AsArray().Select(each => (string?)each!["act"])];

    private static async Task<List<string?>> DutiesOf(HttpClient who) =>
        [.. (await who.Read("/api/session")).GetProperty("duties").EnumerateArray().Select(each => each.GetString())];

    [Fact]
    public async Task The_step_of_another_post_is_shown_and_taken_under_that_post()
    {
        var story = await UnderReview();
        using var head = await Holding(NewId.Make(), (Role.EnforcementLead, City), (Role.CaseReviewer, City));
        (await Offered(story, head)).ShouldNotContain("passReview", "a token stays in its post");
        (await story.Try(head, "review", Review)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);

        await host.InBrowser(head);
        (await head.Box("todo")).ShouldContain(story.Case);
        (await head.Read("/api/session/waiting")).GetArrayLength().ShouldBe(0);
        (await DutiesOf(head)).ShouldContain("reviewCases");
        (await Offered(story, head)).ShouldContain("passReview");
        await story.Act(head, "review", Review);

        var step = await host.InScope(services =>
            services
                .GetRequiredService<PlatformDb>()
                .Set<Qingjian.Platform.Core.Workflows.Step>()
                .SingleAsync(each => each.ObjectId == story.Case && each.Kind == "case.pass-review")
        );
        (step.PersonName, step.Post).ShouldBe(("曹兼任", nameof(Role.CaseReviewer)));
        (await head.Read("/api/session")).GetProperty("post").Text("role").ShouldBe("enforcementLead");
        (await head.Box("todo")).ShouldNotContain(story.Case);
    }

    [Fact]
    public async Task Another_area_and_an_ended_post_give_nothing_more()
    {
        var (story, leaving) = (await UnderReview(), NewId.Make());
        using var elsewhere = await host.InBrowser(await Holding(NewId.Make(), (Role.EnforcementLead, City), (Role.CaseReviewer, "611021")));
        using var ended = await host.InBrowser(await Holding(leaving, (Role.EnforcementLead, City), (Role.CaseReviewer, City)));
        await host.InScope(services =>
            services
                .GetRequiredService<SignInDb>()
                .Posts.Where(post => post.PersonId == leaving && post.Role == Role.CaseReviewer)
                .ExecuteUpdateAsync(set => set.SetProperty(post => post.Until, new DateOnly(2026, 1, 1)))
        );
        foreach (var who in new[] { elsewhere, ended })
        {
            (await who.Box("todo")).ShouldNotContain(story.Case);
            (await Offered(story, who)).ShouldNotContain("passReview");
            (await story.Try(who, "review", Review)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        }
    }

    [Fact]
    public async Task A_link_or_picture_of_a_page_opens_with_the_duties_of_all_posts()
    {
        using var link = await host.InBrowser(await Holding(NewId.Make(), (Role.MonitoringEngineer, City), (Role.EnforcementOfficer, City)));
        link.DefaultRequestHeaders.Remove("X-Requested-With");
        (await link.GetAsync("/api/tasks/none/door-code")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Nobody_reviews_his_own_case_through_another_post()
    {
        var story = await UnderReview();
        using var officer = await host.InBrowser(await Holding(story.OfficerId, (Role.EnforcementOfficer, City), (Role.CaseReviewer, City)));
        (await DutiesOf(officer)).ShouldContain("reviewCases");
        (await officer.Box("todo")).ShouldNotContain(story.Case);
        (await Offered(story, officer)).ShouldNotContain("passReview");
        (await story.Try(officer, "review", Review).Code()).ShouldBe("same-person");
    }

    [Theory]
    [InlineData(Role.SystemAdministrator)]
    [InlineData(Role.SecurityAdministrator)]
    [InlineData(Role.AuditAdministrator)]
    [InlineData(Role.SuperiorReader)]
    [InlineData(Role.GridWorker)]
    [InlineData(Role.Police)]
    public async Task Other_roles_are_joined_in_neither_direction(Role apart)
    {
        using var officer = await host.InBrowser(await Holding(NewId.Make(), (Role.EnforcementOfficer, City), (apart, City)));
        using var other = await host.InBrowser(await Holding(NewId.Make(), (apart, City), (Role.EnforcementOfficer, City), (Role.CaseReviewer, City)));
        (await DutiesOf(officer)).Count.ShouldBe(Permissions.Of(Role.EnforcementOfficer).Count);
        (await DutiesOf(other)).Count.ShouldBe(Permissions.Of(apart).Count);
    }

    [Fact]
    public async Task A_signature_whose_guard_asks_for_a_head_finds_that_post()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        var scene = await MattersScene.Set(host);
        var (lead, wang) = (await scene.Lead(), await scene.Officer(scene.Wang, "王明"));
        await scene.Accepted(lead, wang, await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id()));
        await host.DeliverEvents();

        // A reviewer may not know of a planned visit, and every post has the permission that the route requires.
        using var head = await host.InBrowser(await Holding(NewId.Make(), (Role.CaseReviewer, City), (Role.BureauLeader, City)));
        var rows = (await head.Read("/api/workbench/signing")).GetProperty("rows").EnumerateArray();
        var row = rows.Single(each => each.GetProperty("item").Text("type") == "countersignature");
        row.GetProperty("barred").ValueKind.ShouldBe(JsonValueKind.Null);
        var (id, version) = (row.GetProperty("item").Id(), row.GetProperty("brief").GetProperty("version").GetInt64());
        var many = new
        {
            type = "countersignature",
            act = "sign",
            things = new[] { new { id, version } },
        };
        (await head.PostAsJsonAsync("/api/many/take", many).Done()).GetProperty("done").GetArrayLength().ShouldBe(1);
        (await head.Read($"/api/countersignatures/{id}")).Each("steps", "post").ShouldContain(nameof(Role.BureauLeader));
    }
}
