using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Registry.People.SignIn.Keys;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.People.SignIn;

[Drives(typeof(IssueApiKey), typeof(DrawApiKey), typeof(LimitApiKey), typeof(RenewApiKey), typeof(RotateApiKey))]
public abstract class ApiKeyTests(HostFixture host)
{
    private DateOnly Today => BeijingTime.DayOf(host.Clock.GetUtcNow());

    private Task<HttpResponseMessage> Issue(HttpClient security, string[] duties, string division = "611002", int days = 90) =>
        security.PostAsJsonAsync(
            "/api/api-keys",
            new
            {
                name = "市大数据平台",
                contact = "刘工",
                duties,
                division,
                lastDay = Today.AddDays(days),
            }
        );

    private async Task<JsonElement> Draw(JsonElement issued)
    {
        using var admin = await host.As(Role.SystemAdministrator);
        return await admin.Take($"/api/api-keys/{issued.Id()}", "draw", new { receiver = "刘工" }).Done();
    }

    private HttpClient Holding(JsonElement issued, string address = Visitors.Office)
    {
        var system = new HttpClient { BaseAddress = host.Address };
        system.DefaultRequestHeaders.Authorization = new("Bearer", issued.Text("secret"));
        system.DefaultRequestHeaders.Add("X-Forwarded-For", address);
        return system;
    }

    [Fact]
    public async Task Neither_administrator_gets_a_secret_by_himself()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        using var admin = await host.As(Role.SystemAdministrator);
        var issued = await Issue(security, ["readCases"]).Done();
        var (key, to, atOnce) = ($"/api/api-keys/{issued.Id()}", new { receiver = "刘工" }, new { hours = 0 });
        (await Issue(admin, ["readCases"]).Outcome(), await security.Take(key, "draw", to).Outcome()).ShouldBe(("no-duty", "no-duty"));
        (await admin.Box("todo")).ShouldContain(issued.Id());

        using var system = Holding(await Draw(issued));

        (await admin.Box("todo")).ShouldNotContain(issued.Id());
        (await admin.Take(key, "draw", to).Outcome(), await admin.Take(key, "rotate", atOnce).Outcome()).ShouldBe(("key-drawn", "no-duty"));
        $"{issued}{await security.Take(key, "rotate", atOnce).Done()}".ShouldNotContain(ApiKey.Prefix);
        (await security.Take(key, "rotate", new { hours = 2 }).Outcome()).ShouldBe("key-undrawn");
        (await system.GetAsync("/api/cases").Outcome()).ShouldBe("key-ended");
    }

    [Fact]
    public async Task A_key_reads_and_delivers_within_its_area_under_its_own_name()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        using var engineer = await host.Engineer();
        var (near, far) = (await engineer.NewEnterprise("本县的厂"), await engineer.NewEnterprise("邻县的厂", "611021"));
        (await Issue(security, ["readSources", "decideCases"]).Outcome()).ShouldBe("key-duty");
        (await Issue(security, ["readSources"], division: "610100").Outcome()).ShouldBe("key-area");
        (await Issue(security, ["readSources"], days: 800).Outcome()).ShouldBe("key-days");
        var (reading, writing) = (
            await Draw(await Issue(security, ["readSources"]).Done()),
            await Draw(await Issue(security, ["editSources", "registerClues"]).Done())
        );

        using var reader = Holding(reading);
        (await reader.GetAsync("/api/sources").Done()).Each("items", "id").ShouldBe([near]);
        (await reader.GetAsync($"/api/sources/{far}").Outcome()).ShouldBe("not-found");
        foreach (var path in new[] { "/api/cases", "/api/session", "/api/tokens", "/api/api-keys", "/api/files/1" })
            (await reader.GetAsync(path).Outcome()).ShouldBe("key-scope", path);
        (await reader.PostAsync($"/api/sources/{near}/contact", null).Outcome()).ShouldBe("key-scope");

        using var writer = Holding(writing);
        var made = await writer.NewEnterprise("对方登记的厂");
        (await host.Trail(made)).Select(row => (row.PersonId, row.PersonName, row.Post)).First().ShouldBe((writing.Id(), "市大数据平台", "接口密钥"));
        (await writer.PostAsJsonAsync($"/api/sources/{near}/merge", new { }).Outcome()).ShouldBe("key-scope");
        var clue = new
        {
            sourceCode = "routine_inspection",
            sourceSubcode = "grid",
            foundAt = host.Clock.GetUtcNow(),
            enterpriseId = near,
            element = "air",
            content = "夜间排口有异味",
        };
        await writer.PostAsJsonAsync("/api/clues", clue).Done();

        var file = await security.GetStringAsync($"/api/api-keys/{reading.Id()}");
        file.ShouldContain("\"readOnly\":true");
        (file + await security.GetStringAsync("/api/api-keys/export?format=csv") + JsonSerializer.Serialize(await host.Trail(reading.Id()))).ShouldNotContain(
            reading.Text("secret")
        );
    }

    [Fact]
    public void With_every_duty_a_key_changes_nothing_but_what_is_named_and_no_state_of_anything()
    {
        var key = new ApiKey
        {
            Id = "",
            Division = "",
            Name = "",
            Contact = "",
            Duties = KeyRights.Offered,
        };
        var calls = (
            from endpoint in host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? []
            let call = ActObserver.NameOf(method, endpoint)
            where KeyRights.FindPermissions(key, call, endpoint.Metadata.GetMetadata<AccessRule>()?.Permission) is not null
            select (Call: call, Reads: method == "GET", Moves: endpoint.Metadata.GetMetadata<DeclaredAction>() is not null)
        ).ToList();
        KeyRights.NamedCalls.Except(calls.Select(each => each.Call)).ShouldBeEmpty();
        calls.Where(each => each.Moves || !(each.Reads || KeyRights.NamedCalls.Contains(each.Call))).ShouldBeEmpty();
    }

    [Fact]
    public async Task Quotas_networks_rotation_and_the_end_hold_and_the_use_is_counted()
    {
        host.Clock.Advance(TimeSpan.FromSeconds(75 - host.Clock.GetUtcNow().Second));
        using var security = await host.As(Role.SecurityAdministrator);
        var first = await Draw(await Issue(security, ["readSources"], days: 10).Done());
        var key = $"/api/api-keys/{first.Id()}";
        await security
            .Take(
                key,
                "limit",
                new
                {
                    perMinute = 2,
                    perDay = 3,
                    networks = "10.1.0.0/16",
                }
            )
            .Done();
        using var system = Holding(first);
        using var thief = Holding(first, "203.0.113.5");
        (await Call(thief), await Call(system), await Call(system)).ShouldBe(("key-network", "", ""));
        (await Wait()).ShouldBe(TimeSpan.FromSeconds(45));
        host.Clock.Advance(TimeSpan.FromSeconds(45));
        (await Call(system)).ShouldBe("");
        (await Wait()).ShouldBe(BeijingTime.StartOf(Today.AddDays(1)) - host.Clock.GetUtcNow());
        var today = (await security.GetAsync($"{key}/use").Done()).GetProperty("days")[29];
        (today.GetProperty("served").GetInt32(), today.GetProperty("refused").GetInt32()).ShouldBe((3, 3));
        (await host.Trail(first.Id())).Count(row => row.Result == "refused").ShouldBe(3);
        await security.Take(key, "limit", new { perMinute = 100, perDay = 1000 }).Done();

        foreach (var hours in new[] { 24, 2 })
            await security.Take(key, "rotate", new { hours }).Done();
        using var changed = Holding(await Draw(first));
        (await Call(system), await Call(changed)).ShouldBe(("", ""));
        host.Clock.Advance(TimeSpan.FromHours(2));
        (await Call(system), await Call(changed)).ShouldBe(("key-ended", ""));

        (await security.Box("todo")).ShouldContain(first.Id());
        await security.Take(key, "renew", new { lastDay = Today.AddDays(30) }).Done();
        (await security.Box("todo")).ShouldNotContain(first.Id());
        var other = await Draw(await Issue(security, ["readSources"]).Done());
        using var revoked = Holding(other);
        await security.Take($"/api/api-keys/{other.Id()}", "revoke", new { reason = "合作结束" }).Done();
        host.Clock.Advance(TimeSpan.FromDays(31));
        (await Call(changed), await Call(revoked)).ShouldBe(("key-ended", "key-ended"));
        await host.InScope(async scope =>
        {
            await scope.GetRequiredService<ExpireApiKeys>().Run(default);
            return true;
        });
        (await security.GetAsync(key).Done()).GetProperty("thing").Text("state").ShouldBe("expired");

        static Task<string> Call(HttpClient who) => who.GetAsync("/api/divisions/tree").Outcome();

        async Task<TimeSpan?> Wait()
        {
            using var answer = await system.GetAsync("/api/divisions/tree");
            answer.StatusCode.ShouldBe(HttpStatusCode.TooManyRequests);
            return answer.Headers.RetryAfter?.Delta;
        }
    }

    [Fact]
    public async Task Three_programs_together_serve_the_quota_and_no_more_with_few_writes()
    {
        var key = new ApiKey
        {
            Id = NewId.Make(),
            Division = "",
            Name = "",
            Contact = "",
            Duties = [],
            PerMinute = 410,
            PerDay = 100_000,
        };
        var now = host.Clock.GetUtcNow();
        (await Serve(new(), 1)).ShouldBe(1);
        // One write drew twenty calls.
        (
            await host.InScope(scope => scope.GetRequiredService<SignInDb>().Tallies.Where(tally => tally.Subject == key.Id).MinAsync(tally => tally.Count))
        ).ShouldBe(20);
        var served = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => Task.Run(() => Serve(new(), 300))));
        served.Sum().ShouldBe(410 - 20, "the first program holds the rest of its share");

        Task<int> Serve(KeyQuotas program, int calls) =>
            host.InScope(async scope =>
            {
                var taken = 0;
                for (var i = 0; i < calls; i++)
                    taken += await program.ConsumeCall(key, scope.GetRequiredService<Tallies>(), now) is null ? 1 : 0;
                return taken;
            });
    }
}

[Trait("run", "quick")]
public sealed class ApiKeyOnSqlite(SqliteHost host) : ApiKeyTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class ApiKeyOnPostgres(PostgresHost host) : ApiKeyTests(host), IClassFixture<PostgresHost>;
