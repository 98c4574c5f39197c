using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform;

[Drives(typeof(OpenSession))]
public abstract class SignInTests(HostFixture host)
{
    private async Task<string> Account(params Role[] roles)
    {
        var name = "u" + NewId.Make()[..8];
        await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<SignInDb>();
            var accounts = scope.GetRequiredService<Accounts>();
            var person = NewId.Make();
            (await accounts.Create(name, "Right-Pass-2026", person, "王某")).Try(out var account, out var why).ShouldBeTrue(why?.Message);
            foreach (var role in roles)
                (
                    await accounts.GivePost(
                        new Post
                        {
                            Id = NewId.Make(),
                            PersonId = person,
                            Title = role.ToString(),
                            Role = role,
                            OrganisationName = "演示市生态环境局",
                            Division = "611000",
                            DivisionName = "商洛市",
                            Since = new DateOnly(2020, 1, 1),
                        },
                        default
                    )
                ).Try(out _, out why).ShouldBeTrue(why?.Message);
            await db.Commit(new AuditRecord("test.account", "account", account.Id, "测试"), default);
            return account;
        });
        return name;
    }

    [Fact]
    public async Task A_page_that_only_refreshes_itself_does_not_keep_a_session_open()
    {
        var name = await Account(Role.EnforcementOfficer);
        using var browser = host.Anonymous();
        var opened = await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" });
        browser.DefaultRequestHeaders.Add("Cookie", opened.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        (await browser.GetAsync("/api/inbox/counts")).StatusCode.ShouldBe(HttpStatusCode.OK);
        browser.DefaultRequestHeaders.Add("X-Unasked", "1");
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        (await browser.GetAsync("/api/inbox/counts")).StatusCode.ShouldBe(HttpStatusCode.OK);
        // Nor does the command screen, whatever it sends.
        browser.DefaultRequestHeaders.Remove("X-Unasked");
        (await browser.GetAsync("/api/screen/area")).StatusCode.ShouldBe(HttpStatusCode.OK);
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        (await browser.GetAsync("/api/inbox/counts")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_person_signs_in_switches_post_and_signs_out()
    {
        var name = await Account(Role.EnforcementOfficer, Role.EnforcementLead);
        using var browser = host.Anonymous();
        (await browser.GetAsync("/api/session")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);

        var opened = await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" });
        opened.StatusCode.ShouldBe(HttpStatusCode.OK);
        browser.DefaultRequestHeaders.Add("Cookie", opened.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        var session = await browser.GetFromJsonAsync<JsonElement>("/api/session");
        session.GetProperty("posts").GetArrayLength().ShouldBe(2);
        var other = session
            .GetProperty("posts")
            .EnumerateArray()
            .First(p => p.GetProperty("id").GetString() != session.GetProperty("post").GetProperty("id").GetString());

        var switched = await browser.PostAsJsonAsync("/api/session/post", new { postId = other.GetProperty("id").GetString() });
        (await switched.Content.ReadFromJsonAsync<JsonElement>())
            .GetProperty("post")
            .GetProperty("role")
            .GetString()
            .ShouldBe(other.GetProperty("role").GetString());

        // Another tab still shows the first post.
        foreach (var (shown, status) in new[] { (session.GetProperty("post"), HttpStatusCode.Unauthorized), (other, HttpStatusCode.OK) })
        {
            browser.DefaultRequestHeaders.Add("X-Post", shown.GetProperty("id").GetString());
            (await browser.GetAsync("/api/inbox/counts")).StatusCode.ShouldBe(status);
            browser.DefaultRequestHeaders.Remove("X-Post");
        }

        (await browser.DeleteAsync("/api/session")).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        (await browser.GetAsync("/api/session")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_phone_is_answered_in_the_session_of_its_owner_and_not_of_his_namesake()
    {
        var person = NewId.Make();
        using var owner = await host.As(Role.EnforcementOfficer, name: "王某", personId: person);
        using var namesake = await host.As(Role.EnforcementOfficer, name: "王某");
        owner.DefaultRequestHeaders.Add("X-Person", person);
        namesake.DefaultRequestHeaders.Add("X-Person", person);
        await owner.Read("/api/session");
        var (status, problem) = await namesake.GetAsync("/api/session").Refused();
        (status, problem.Text("code")).ShouldBe((401, "other-person"));
    }

    [Fact]
    public async Task A_person_is_told_how_much_waits_in_his_other_post()
    {
        var name = await Account(Role.SuperiorReader, Role.LegalReviewer);
        using var browser = host.Anonymous();
        var opened = await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" });
        browser.DefaultRequestHeaders.Add("Cookie", opened.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        var posts = (await browser.Read("/api/session")).GetProperty("posts").EnumerateArray().ToDictionary(post => post.Text("role"), post => post.Id());

        await browser.PostAsJsonAsync("/api/session/post", new { postId = posts["superiorReader"] }).Done();
        var waiting = (await browser.Read("/api/session/waiting")).EnumerateArray().ShouldHaveSingleItem();
        waiting.Text("postId").ShouldBe(posts["legalReviewer"]);

        await browser.PostAsJsonAsync("/api/session/post", new { postId = posts["legalReviewer"] }).Done();
        (await browser.Read("/api/inbox/counts")).GetProperty("todo").GetInt32().ShouldBe(waiting.GetProperty("todo").GetInt32());
        (await browser.Read("/api/session/waiting")).GetArrayLength().ShouldBe(0);
    }

    [Theory]
    [InlineData(false, HttpStatusCode.Unauthorized)]
    [InlineData(true, HttpStatusCode.OK)]
    public async Task The_fourth_browser_of_an_account_ends_the_first_except_in_a_demo_city(bool demo, HttpStatusCode first)
    {
        var name = await Account(Role.EnforcementOfficer);
        var access = host.Services.GetRequiredService<IOptions<AccessOptions>>().Value;
        access.Demo = demo;
        try
        {
            string? oldest = null;
            for (var i = 0; i < 4; i++)
            {
                using var browser = host.Anonymous();
                var opened = await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" });
                opened.StatusCode.ShouldBe(HttpStatusCode.OK);
                oldest ??= opened.Headers.GetValues("Set-Cookie").Single().Split(';')[0];
                host.Clock.Advance(TimeSpan.FromSeconds(1));
            }
            using var again = host.Anonymous();
            again.DefaultRequestHeaders.Add("Cookie", oldest);
            (await again.GetAsync("/api/session")).StatusCode.ShouldBe(first);
        }
        finally
        {
            access.Demo = false;
        }
    }

    [Fact]
    public async Task Wrong_password_unknown_name_and_locked_account_get_the_same_answer()
    {
        var name = await Account(Role.EnforcementOfficer);
        using var browser = host.Anonymous();
        var answers = new List<string>();
        for (var i = 0; i < 6; i++)
            answers.Add(await Code(await browser.PostAsJsonAsync("/api/session", new { name, password = "wrong" })));
        answers.Add(await Code(await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" })));
        answers.Add(await Code(await browser.PostAsJsonAsync("/api/session", new { name = "nobody", password = "x" })));
        answers.Distinct().ShouldHaveSingleItem().ShouldBe("401 sign-in-failed");
        host.Clock.Advance(TimeSpan.FromMinutes(16));
        (await Code(await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" }))).ShouldStartWith("200");
    }

    [Fact]
    public async Task A_write_without_the_pages_header_is_refused()
    {
        using var bare = new HttpClient { BaseAddress = host.Address };
        var refused = await bare.PostAsJsonAsync("/api/session", new { name = "a", password = "b" });
        (await refused.Content.ReadAsStringAsync()).ShouldContain("X-Requested-With");
        (await Code(refused)).ShouldBe("403 foreign-origin");
    }

    [Fact]
    public async Task A_personal_token_works_and_ends_when_its_owner_ends_it()
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        var made = await (await officer.PostAsJsonAsync("/api/tokens", new { name = "脚本", days = 30 })).Content.ReadFromJsonAsync<JsonElement>();
        using var script = new HttpClient { BaseAddress = host.Address };
        script.DefaultRequestHeaders.Authorization = new("Bearer", made.GetProperty("token").GetString());
        var tokens = await script.GetFromJsonAsync<JsonElement>("/api/tokens");
        tokens.EnumerateArray().Where(t => t.GetProperty("current").GetBoolean()).Select(t => t.GetProperty("name").GetString()).ShouldBe(["脚本"]);
        var id = tokens.EnumerateArray().First(t => t.GetProperty("name").GetString() == "脚本").GetProperty("id").GetString();
        (await officer.DeleteAsync($"/api/tokens/{id}")).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        (await script.GetAsync("/api/tokens")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_deputy_holds_the_post_from_his_first_day_to_his_last()
    {
        var name = await Account(Role.EnforcementOfficer);
        using var security = await host.As(Role.SecurityAdministrator);
        var id = (await security.GetFromJsonAsync<JsonElement>($"/api/accounts?q={name}")).Each("items", "id").Single();
        var today = BeijingTime.DayOf(host.Clock.GetUtcNow());
        (await Code(await Give(today.AddDays(2), today.AddDays(1)))).ShouldBe("422 post-days");
        (await Give(today.AddDays(1), today.AddDays(1))).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await security.GetStringAsync($"/api/accounts/export?q={name}&format=csv")).ShouldContain("代理至");
        foreach (var posts in new[] { 1, 2, 1 })
        {
            using var browser = host.Anonymous();
            var opened = await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" });
            (await opened.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("posts").GetArrayLength().ShouldBe(posts);
            host.Clock.Advance(TimeSpan.FromDays(1));
        }

        Task<HttpResponseMessage> Give(DateOnly since, DateOnly until) =>
            security.PostAsJsonAsync(
                $"/api/accounts/{id}/posts",
                new
                {
                    title = "支队负责人",
                    role = "enforcementLead",
                    organisation = "演示市生态环境局",
                    division = "611000",
                    divisionName = "商洛市",
                    since,
                    until,
                }
            );
    }

    [Fact]
    public async Task The_three_administrators_stay_apart()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        var post = new
        {
            title = "系统管理员",
            role = "systemAdministrator",
            organisation = "演示市生态环境局",
            division = "611000",
            divisionName = "商洛市",
        };
        var made = await security.PostAsJsonAsync(
            "/api/accounts",
            new
            {
                userName = "s" + NewId.Make()[..8],
                password = "Some-Pass-2026",
                name = "李某",
                post,
            }
        );
        made.StatusCode.ShouldBe(HttpStatusCode.OK, await made.Content.ReadAsStringAsync());
        var id = await made.Content.ReadFromJsonAsync<string>();
        (
            await Code(
                await security.PostAsJsonAsync(
                    $"/api/accounts/{id}/posts",
                    new
                    {
                        title = "审计管理员",
                        role = "auditAdministrator",
                        organisation = "演示市生态环境局",
                        division = "611000",
                        divisionName = "商洛市",
                    }
                )
            )
        ).ShouldBe("422 administrators-apart");
    }

    [Fact]
    public async Task A_refused_call_is_audited_and_the_audit_administrator_sees_it()
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        (await officer.GetAsync("/api/audit")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        using var auditor = await host.As(Role.AuditAdministrator);
        var trail = await auditor.GetFromJsonAsync<JsonElement>("/api/audit?state=refused&q=access.denied");
        trail.GetProperty("items").EnumerateArray().ShouldContain(r => r.GetProperty("objectId").GetString() == "GET /api/audit");
    }

    private static async Task<string> Code(HttpResponseMessage answer)
    {
        var text = await answer.Content.ReadAsStringAsync();
        var code = text.StartsWith('{') && JsonElement.Parse(text).TryGetProperty("code", out var found) ? found.GetString() : "";
        return $"{(int)answer.StatusCode} {code}";
    }
}

[Trait("run", "quick")]
public sealed class SignInOnSqlite(SqliteHost host) : SignInTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SignInOnPostgres(PostgresHost host) : SignInTests(host), IClassFixture<PostgresHost>;
