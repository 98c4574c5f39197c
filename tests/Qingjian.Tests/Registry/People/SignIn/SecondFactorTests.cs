using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using OtpNet;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Policy;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.People.SignIn;

[Drives(typeof(KeepOwnFactor), typeof(RestoreAccess), typeof(ConfirmIdentity))]
public abstract class SecondFactorTests(HostFixture host)
{
    [Fact]
    public async Task Each_code_opens_one_session_and_the_secret_lies_sealed()
    {
        await host.Rule(SignInPolicy.Initial);
        var account = await host.NewAccount();
        using var earlier = await host.SignedIn(account);
        using var browser = await host.SignedIn(account);
        var offer = await browser.GetAsync("/api/session/factor/offer").Done();
        offer.Text("picture").ShouldStartWith("data:image/png;base64,iVBOR");
        (await browser.PostAsJsonAsync("/api/session/factor", new { ticket = offer.Text("ticket"), code = "12345" }).Outcome()).ShouldBe("factor-code");
        (await earlier.PostAsJsonAsync("/api/session/factor", new { ticket = offer.Text("ticket"), code = "12345" }).Outcome()).ShouldBe("factor-offer");
        var phone = await host.SetUpFactor(browser);
        (await earlier.GetAsync("/api/session").Outcome()).ShouldBe("signed-out");

        using var again = host.Browser();
        (await again.Enter(account)).ShouldBe("code-wanted");
        (await again.Enter(account, OneTimeCodes.ComputeCode(phone.Secret, phone.Hash, host.Clock.GetUtcNow()))).ShouldBe(
            "code-wrong",
            "it was spent on setting up"
        );
        var code = phone.Next(host);
        (await again.Enter(account, code, password: "wrong")).ShouldBe("sign-in-failed");
        // Scopes of their own share nothing but the database, as programs do.
        var spent = await Task.WhenAll(
            Enumerable.Range(0, 6).Select(_ => Task.Run(() => host.InScope(scope => scope.GetRequiredService<SecondFactors>().ConsumeCode(account, code))))
        );
        spent.OfType<string>().ShouldHaveSingleItem();
        var (old, late) = (phone.Next(host), phone.Next(host));
        host.Clock.Advance(TimeSpan.FromSeconds(30));
        (await again.Enter(account, old)).ShouldBe("code-wrong");
        (await again.Enter(account, string.Concat(late.Select(digit => (char)(digit - '0' + '０'))).Insert(3, " "))).ShouldBe("");

        phone.Recovery.Distinct().Count().ShouldBe(10);
        (await again.Enter(account, phone.Recovery[0].ToLowerInvariant())).ShouldBe("");
        (await again.Enter(account, phone.Recovery[0])).ShouldBe("code-wrong");
        (await again.GetAsync("/api/session/factor").Done()).GetProperty("recoveryCodes").GetInt32().ShouldBe(9);
        await again.PostAsync("/api/session/factor/recovery-codes", null).Done();
        (await again.Enter(account, phone.Recovery[1])).ShouldBe("code-wrong");

        var trail = await host.Trail(account.Id);
        trail.Select(row => row.Title).ShouldContain("登录（密码和恢复码）");
        var kept = await host.InScope(scope => scope.GetRequiredService<SignInDb>().Factors.SingleAsync(factor => factor.AccountId == account.Id));
        JsonSerializer.Serialize(new { kept, trail }).ShouldNotContain(Base32Encoding.ToString(phone.Secret));

        // A browser that was left open cannot take it off.
        host.Clock.Advance(TimeSpan.FromMinutes(6));
        (await again.DeleteAsync("/api/session/factor").Outcome()).ShouldBe("confirm-wanted");
        (await again.PostAsJsonAsync("/api/session/confirm", new { secret = "wrong-password" }).Outcome()).ShouldBe("password-current");
        await again.PostAsJsonAsync("/api/session/confirm", new { secret = phone.Next(host) }).Done();
        await again.DeleteAsync("/api/session/factor").Done();
        (await again.Enter(account)).ShouldBe("");
    }

    [Fact]
    public async Task A_token_neither_touches_the_factor_nor_switches_to_a_post_that_needs_one()
    {
        await host.Rule(SignInPolicy.Initial with { FactorRoles = [Role.BureauLeader] });
        var account = await host.NewAccount();
        using var browser = await host.SignedIn(account);
        using var script = host.Anonymous();
        var made = await browser.PostAsJsonAsync("/api/tokens", new { name = "脚本", days = 3 }).Done();
        script.DefaultRequestHeaders.Authorization = new("Bearer", made.Text("token"));
        var leading = new Post
        {
            Id = NewId.Make(),
            PersonId = account.PersonId,
            Title = "局长",
            Role = Role.BureauLeader,
            OrganisationName = "演示市生态环境局",
            Division = "611000",
            DivisionName = "演示市",
            Since = new DateOnly(2021, 1, 1),
        };
        await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<SignInDb>();
            db.Posts.Add(leading);
            await db.Commit(new AuditRecord("test.post", "post", leading.Id, "测试"), default);
            return leading;
        });
        (await script.PostAsJsonAsync("/api/session/post", new { postId = leading.Id }).Outcome()).ShouldBe("factor-due");

        await host.SetUpFactor(browser);
        (await script.PostAsync("/api/session/factor/recovery-codes", null).Outcome()).ShouldBe("browser-only");
        (await script.DeleteAsync("/api/session/factor").Outcome()).ShouldBe("browser-only");
    }

    [Fact]
    public async Task The_policy_says_who_must_have_one_and_the_security_administrator_resets_it()
    {
        await host.Rule(
            SignInPolicy.Initial with
            {
                FactorRoles = [Role.BureauLeader],
                FactorOutside = true,
                OfficeNetworks = "10.1.0.0/16",
                CodeHash = CodeHash.Sm3,
            }
        );
        var (leader, officer) = (await host.NewAccount(Role.BureauLeader), await host.NewAccount());
        using var atDesk = await host.SignedIn(officer);
        using var atHome = await host.SignedIn(officer, "10.2.0.1");
        (await atDesk.GetAsync("/api/inbox/counts").Outcome()).ShouldBe("");
        (await atHome.GetAsync("/api/inbox/counts").Outcome()).ShouldBe("factor-due");

        using var browser = await host.SignedIn(leader);
        (await browser.GetAsync("/api/session").Done()).GetProperty("factorDue").GetBoolean().ShouldBeTrue();
        (await browser.PostAsJsonAsync("/api/tokens", new { name = "脚本", days = 3 }).Outcome()).ShouldBe("factor-due");
        var phone = await host.SetUpFactor(browser);
        (phone.Hash, phone.Secret.Length).ShouldBe((CodeHash.Sm3, 32));
        (await browser.GetAsync("/api/inbox/counts").Outcome()).ShouldBe("");

        // T6: whoever has the password gets five codes to try, from however many addresses.
        for (var i = 0; i < 6; i++)
        {
            using var thief = host.Browser($"203.0.113.{i}");
            (await thief.Enter(leader, i < 5 ? "00000" : phone.Next(host))).ShouldBe("code-wrong");
        }
        using var security = await host.As(Role.SecurityAdministrator);
        (await security.Box("todo")).ShouldContain(leader.Id);
        using var foreign = await host.As(Role.SecurityAdministrator, "610100");
        (await foreign.PostAsJsonAsync($"/api/accounts/{leader.Id}/factor/reset", new { reason = "丢了" }).Outcome()).ShouldBe("not-found");
        await security.PostAsJsonAsync($"/api/accounts/{leader.Id}/factor/reset", new { reason = "手机丢失，已当面核实" }).Done();
        (await browser.GetAsync("/api/session").Outcome()).ShouldBe("signed-out");
        (await browser.Enter(leader)).ShouldBe("");
        (await browser.GetAsync("/api/inbox/counts").Outcome()).ShouldBe("factor-due");
    }
}

[Trait("run", "full")]
public sealed class SecondFactorOnSqlite(SqliteHost host) : SecondFactorTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class SecondFactorOnPostgres(PostgresHost host) : SecondFactorTests(host), IClassFixture<PostgresHost>;

public sealed class OneTimeCodeTests
{
    /// <summary>The last six digits of RFC 6238, appendix B. Those of SM3 were worked out with OpenSSL's HMAC.</summary>
    [Theory]
    [InlineData(59L, "287082", "119246", "614758")]
    [InlineData(1111111109L, "081804", "084774", "578389")]
    [InlineData(1111111111L, "050471", "062674", "739145")]
    [InlineData(1234567890L, "005924", "819424", "982201")]
    [InlineData(2000000000L, "279037", "698825", "639624")]
    [InlineData(20000000000L, "353130", "737706", "363153")]
    public void Codes_are_those_of_the_standard(long seconds, string sha1, string sha256, string sm3)
    {
        var (key, at) = (Encoding.ASCII.GetBytes("12345678901234567890123456789012"), DateTimeOffset.FromUnixTimeSeconds(seconds));
        OneTimeCodes.ComputeCode(key[..20], CodeHash.Sha1, at).ShouldBe(sha1);
        OneTimeCodes.ComputeCode(key, CodeHash.Sha256, at).ShouldBe(sha256);
        OneTimeCodes.ComputeCode(key[..20], CodeHash.Sm3, at).ShouldBe(sm3);
    }
}
