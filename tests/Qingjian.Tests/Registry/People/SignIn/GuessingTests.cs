using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.People.SignIn;

public abstract class GuessingTests(HostFixture host)
{
    /// <summary>R17, P12, T6.</summary>
    [Fact]
    public async Task Of_guesses_from_250_addresses_twenty_are_weighed_all_are_in_the_trail_and_the_owner_gets_in()
    {
        var guesses = Campaign.Size(250, 10_000);
        host.Clock.Advance(TimeSpan.FromDays(2));
        var since = host.Clock.GetUtcNow();
        await Sum();
        var (leader, officer) = (await host.NewAccount(Role.BureauLeader), await host.NewAccount());
        using var desk = await host.SignedIn(leader);
        var phone = await host.SetUpFactor(desk);
        (await host.SignedIn(officer)).Dispose();

        using var guessers = host.Anonymous();
        string[] names = [leader.UserName!, officer.UserName!.ToUpperInvariant(), "nobody"];
        var answers = new string[guesses];
        var guessing = Parallel.ForAsync(0, guesses, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (i, ct) =>
        {
            using var guess = new HttpRequestMessage(HttpMethod.Post, "/api/session")
            {
                Content = JsonContent.Create(new { name = names[i % 3], password = $"guess-{i}" }),
            };
            guess.Headers.Add("X-Forwarded-For", $"198.51.100.{i % 250}");
            var (status, problem) = await guessers.SendAsync(guess, ct).Refused();
            answers[i] = $"{status} {problem.Text("title")}";
        });
        using var atDesk = host.Browser();
        (await atDesk.Enter(officer)).ShouldBe("");
        await guessing;
        answers.Where(answer => !answer.StartsWith("429", StringComparison.Ordinal)).Distinct().ShouldHaveSingleItem();

        using var abroad = host.Browser("203.0.113.9");
        (await atDesk.Enter(officer)).ShouldBe("", "he has signed in from here before");
        (await abroad.Enter(officer)).ShouldBe("sign-in-failed", "the right guess is not weighed either");
        (await abroad.Enter(leader)).ShouldBe("sign-in-failed");
        (await abroad.Enter(leader, "00000")).ShouldBe("sign-in-failed", "nothing tells that the password was right");
        (await abroad.Enter(leader, phone.Next(host))).ShouldBe("");

        await Sum();
        var refused = await host.InScope(scope =>
            scope.GetRequiredService<PlatformDb>().Audit.Where(row => row.At >= since && row.Result == "refused").ToListAsync()
        );
        refused.Count(row => row.ObjectId == leader.Id && row.Reason == "密码不正确").ShouldBe(20);
        refused.Count(row => row.Kind == "account.lock").ShouldBe(2);
        var summed = refused
            .Where(row => row.Kind == "session.failures")
            .Sum(row => int.Parse(Regex.Match(row.Title, "[0-9]+").Value, CultureInfo.InvariantCulture));
        (summed + refused.Count(row => row.Kind == "session.open")).ShouldBe(guesses + 3);
        refused.Count.ShouldBeLessThanOrEqualTo(FailedSignIns.MaxSingleRecords + 5);

        using var security = await host.As(Role.SecurityAdministrator);
        (await security.Box("todo")).Intersect([leader.Id, officer.Id]).Count().ShouldBe(2);
        (await Listed(security, officer)).GetProperty("locked").GetBoolean().ShouldBeTrue();
        await security.PostAsJsonAsync($"/api/accounts/{officer.Id}/unlock", new { reason = "本人来电，已核实" }).Done();
        (await security.Box("todo")).ShouldNotContain(officer.Id);
        (await Listed(security, officer)).GetProperty("locked").GetBoolean().ShouldBeFalse();
        (await abroad.Enter(officer)).ShouldBe("");

        host.Clock.Advance(TimeSpan.FromDays(2));
        await Sum();
        (await host.InScope(scope => scope.GetRequiredService<SignInDb>().Tallies.CountAsync(tally => tally.Kind != TallyKind.Known))).ShouldBe(0);
    }

    [Fact]
    public async Task A_source_waits_twice_as_long_each_time_and_an_address_that_tries_many_names_is_turned_away()
    {
        var (account, colleague) = (await host.NewAccount(), await host.NewAccount());
        using var browser = await host.SignedIn(colleague, "2001:db8::1");
        foreach (var minutes in new[] { 15, 30, 60 })
        {
            for (var i = 0; i < 5; i++)
                (await browser.Enter(account, password: "wrong")).ShouldBe("sign-in-failed");
            host.Clock.Advance(TimeSpan.FromMinutes(minutes - 1));
            (await browser.Enter(account)).ShouldBe("sign-in-failed");
            host.Clock.Advance(TimeSpan.FromMinutes(1));
        }
        host.Clock.Advance(TimeSpan.FromMinutes(10));
        for (var i = 0; i < 30; i++)
        {
            using var neighbour = host.Browser($"2001:db8::{i + 2}");
            (await neighbour.PostAsJsonAsync("/api/session", new { name = $"name\u0001{i}", password = "x" }).Outcome()).ShouldBe("sign-in-failed");
        }
        using var away = await browser.PostAsJsonAsync("/api/session", new { name = account.UserName, password = Visitors.Password });
        ((int)away.StatusCode, away.Headers.RetryAfter?.Delta).ShouldBe((429, TimeSpan.FromMinutes(10)));
        (await browser.Enter(colleague)).ShouldBe("", "he is known there");
        using var security = await host.As(Role.SecurityAdministrator);
        (await security.Box("todo")).ShouldContain("addresses");
        host.Clock.Advance(TimeSpan.FromMinutes(10));
        (await browser.Enter(account)).ShouldBe("");
        await Sum();
    }

    private static async Task<JsonElement> Listed(HttpClient security, Account account) =>
        (await security.GetAsync($"/api/accounts?q={account.UserName}").Done()).GetProperty("items")[0];

    private Task<bool> Sum() =>
        host.InScope(async scope =>
        {
            await scope.GetRequiredService<SumFailedSignIns>().Run(default);
            return true;
        });
}

[Trait("run", "full")]
public sealed class GuessingOnSqlite(SqliteHost host) : GuessingTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class GuessingOnPostgres(PostgresHost host) : GuessingTests(host), IClassFixture<PostgresHost>;
