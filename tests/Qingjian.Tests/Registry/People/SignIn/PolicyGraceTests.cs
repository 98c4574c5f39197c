using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Policy;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.People.SignIn;

public abstract class PolicyGraceTests(HostFixture host)
{
    private const string Path = "/api/sign-in-policy",
        Weak = "Huanbao@2026",
        Strong = "Tongzi-ban9-Qiao";

    [Fact]
    public async Task An_upgraded_installation_is_at_level_three_thirty_days_after_the_first_sign_in_and_everybody_still_gets_in()
    {
        host.Clock.SetBeijing(2027, 3, 1);
        var (head, officer) = (await host.NewAccount(Role.BureauLeader), await host.NewAccount());
        // The row that the migration leaves where there are accounts.
        await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<SignInDb>();
            db.Grace.Add(new());
            await db.Commit(new AuditRecord("test.upgrade", "sign-in-policy", "test", "测试"), default);
            return true;
        });
        using var before = await host.SignedIn(officer);
        await before.PostAsJsonAsync("/api/session/password", new { current = Visitors.Password, password = Weak }).Done();
        (await before.Box("todo")).ShouldBeEmpty();

        host.Clock.SetBeijing(2027, 3, 30);
        using var told = await host.SignedIn(head);
        (await told.Box("todo")).ShouldContain("second-factor");
        using var security = await host.As(Role.SecurityAdministrator);
        (await security.Box("todo")).ShouldContain("level-three");
        (await security.Read(Path)).Text("levelThreeOn").ShouldBe("2027-03-31");

        host.Clock.SetBeijing(2027, 3, 31);
        // A program keeps the policy for five real seconds.
        await host.InScope(scope => scope.GetRequiredService<Policies>().Reload(default));
        using var leader = await host.SignedIn(head);
        (await leader.GetAsync("/api/inbox?box=todo").Code()).ShouldBe("factor-due");
        await host.SetUpFactor(leader);
        (await leader.Box("todo")).ShouldNotContain("second-factor");
        using var after = host.Browser();
        (await after.Enter(officer, password: Weak)).ShouldBe("");
        (await after.GetAsync("/api/inbox?box=todo").Code()).ShouldBe("password-due");
        await after.PostAsJsonAsync("/api/session/password", new { current = Weak, password = Strong }).Done();
        (await after.Box("todo")).ShouldBeEmpty();

        using var guard = await host.SignedIn(await host.NewAccount(Role.SecurityAdministrator));
        await host.SetUpFactor(guard);
        var policy = (await guard.Read(Path)).GetProperty("policy").Deserialize<SignInPolicy>(StoredJson.Options)!;
        (await Save(policy with { RefusesWeak = false })).ShouldBe("policy-lowered");
        (await Save(policy with { FactorOutside = false })).ShouldBe("policy-lowered");
        (await Save(policy with { FactorRoles = [Role.BureauLeader] })).ShouldBe("policy-lowered");
        (await Save(policy with { ExportsPerHour = 50 })).ShouldBe("");
        (await guard.Read(Path)).GetProperty("policy").GetProperty("exportsPerHour").GetInt32().ShouldBe(50);

        Task<string> Save(SignInPolicy wanted) => guard.PutAsJsonAsync(Path, new { policy = wanted, version = 0 }, StoredJson.Options).Outcome();
    }

    [Fact]
    public async Task A_command_resets_the_second_factor_of_a_security_administrator_and_of_nobody_else()
    {
        var (guard, head) = (await host.NewAccount(Role.SecurityAdministrator), await host.NewAccount(Role.BureauLeader));
        foreach (var (account, exitCode, signIn) in new[] { (guard, 0, ""), (head, 1, "code-wanted") })
        {
            using var browser = await host.SignedIn(account);
            await host.SetUpFactor(browser);
            (await Qingjian.Host.CommandLine.Run(["reset-factor", account.UserName!, .. host.CommandSettings])).ShouldBe(exitCode);
            using var later = host.Browser();
            (await later.Enter(account)).ShouldBe(signIn);
        }
        (await host.Trail(guard.Id)).ShouldContain(row => row.Reason == "在服务器上执行命令");
    }
}

[Trait("run", "full")]
public sealed class PolicyGraceOnSqlite(SqliteHost host) : PolicyGraceTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PolicyGraceOnPostgres(PostgresHost host) : PolicyGraceTests(host), IClassFixture<PostgresHost>;
