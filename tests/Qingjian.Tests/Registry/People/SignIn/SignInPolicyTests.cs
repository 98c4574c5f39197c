using System.Net;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn.Policy;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.People.SignIn;

[Trait("run", "quick")]
[Drives(typeof(ChangePolicy))]
public sealed class SignInPolicyTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Path = "/api/sign-in-policy";

    [Fact]
    public async Task One_step_raises_what_falls_short_of_level_three_and_the_trail_says_what_changed()
    {
        var version = (await host.Rule(SignInPolicy.Initial with { IdleMinutes = 10 })).Version;
        using var security = await host.As(Role.SecurityAdministrator);
        using var county = await host.As(Role.SecurityAdministrator, "611002");
        var before = await security.GetAsync(Path).Done();
        Short(before)
            .ShouldBe([
                "refusesWeak",
                "factorRoles",
                "factorOutside",
                "asksAgain",
                "idleMinutesOfAdministrators",
                "callsPerMinute",
                "callsOfStrangers",
                "exportsPerHour",
            ]);
        var raised = before.GetProperty("levelThree").Deserialize<SignInPolicy>(StoredJson.Options)!;
        raised.IdleMinutes.ShouldBe(10, "what is stricter stays");
        (await Save(county, raised, version)).ShouldBe("policy-of-superior");
        (await Save(security, raised with { LeastLength = 6 }, version)).ShouldBe("policy-range");
        (await Save(security, raised with { Profile = PasswordProfile.Asvs }, version)).ShouldBe("policy-range");
        (await Save(security, raised with { OfficeNetworks = "0.0.0.0/0" }, version)).ShouldBe("networks");
        (await Save(security, raised, version - 1)).ShouldBe("changed-by-other");
        (await Save(security, raised with { OfficeNetworks = "10.1.0.0/16，１０.２.０.５" }, version)).ShouldBe("");

        var after = await security.GetAsync(Path).Done();
        Short(after).ShouldBeEmpty();
        after.GetProperty("policy").Text("officeNetworks").ShouldBe("10.1.0.0/16,10.2.0.5");
        (await host.Trail(KeptPolicy.Key)).Single().Reason!.ShouldContain("管理员无操作退出：30分钟 → 15分钟");
        (await Save(security, SignInPolicy.Initial, version + 1)).ShouldBe("confirm-wanted");

        static IEnumerable<string> Short(JsonElement view) =>
            view.GetProperty("checks")
                .EnumerateArray()
                .Where(check => !check.GetProperty("met").GetBoolean())
                .Select(check => check.GetProperty("field").GetString())
                .OfType<string>();

        static Task<string> Save(HttpClient who, SignInPolicy policy, long version) =>
            who.PutAsJsonAsync(Path, new { policy, version }, StoredJson.Options).Outcome();
    }

    [Theory]
    [InlineData(Role.BureauLeader, "/api/cases/none/decide")]
    [InlineData(Role.BureauLeader, "/api/cases/none/change-decision")]
    [InlineData(Role.BureauLeader, "/api/cases/none/revoke-decision")]
    [InlineData(Role.SystemAdministrator, "/api/evidence/keys")]
    public async Task A_browser_left_open_decides_nothing_and_changes_no_key(Role role, string call)
    {
        await host.Rule(SignInPolicy.Initial with { AsksAgain = true });
        using var browser = await host.SignedIn(await host.NewAccount(role));
        host.Clock.Advance(TimeSpan.FromMinutes(6));
        (await browser.PostAsJsonAsync(call, new { }).Outcome()).ShouldBe("confirm-wanted");
        await browser.PostAsJsonAsync("/api/session/confirm", new { secret = Visitors.Password }).Done();
        (await browser.PostAsJsonAsync(call, new { }).Outcome()).ShouldNotBe("confirm-wanted");
    }

    [Fact]
    public async Task A_browser_left_open_neither_takes_a_sheet_of_people_nor_takes_it_back()
    {
        await host.Rule(SignInPolicy.Initial with { AsksAgain = true });
        using var browser = await host.SignedIn(await host.NewAccount(Role.SecurityAdministrator));
        var batch = $"/api/imports/batches/{(await Imports.Lists.Upload(browser, "people", "姓名,单位\n王芳,没有的单位\n")).Id()}";
        host.Clock.Advance(TimeSpan.FromMinutes(6));
        (await browser.PostAsync($"{batch}/take", null).Outcome()).ShouldBe("confirm-wanted");
        (await browser.PostAsJsonAsync($"{batch}/undo", new { reason = "传错了" }).Outcome()).ShouldBe("confirm-wanted");
        await browser.PostAsJsonAsync("/api/session/confirm", new { secret = Visitors.Password }).Done();
        (await browser.PostAsync($"{batch}/take", null).Outcome()).ShouldBe("people-none-good");
    }

    [Fact]
    public async Task Sessions_end_and_rights_are_given_as_the_policy_says()
    {
        await host.Rule(SignInPolicy.Initial with { IdleMinutes = 45, IdleMinutesOfAdministrators = 15, SessionHours = 1, MostSessions = 1, AsksAgain = true });
        var (guard, officer) = (await host.NewAccount(Role.SecurityAdministrator), await host.NewAccount());
        using var first = await host.SignedIn(officer);
        using var second = await host.SignedIn(officer);
        using var security = await host.SignedIn(guard);
        (await Here(first)).ShouldBeFalse();

        host.Clock.Advance(TimeSpan.FromMinutes(6));
        var post = new
        {
            title = "负责人",
            role = "enforcementLead",
            organisation = "演示市生态环境局",
            division = "611000",
            divisionName = "演示市",
        };
        (await security.PostAsJsonAsync($"/api/accounts/{officer.Id}/posts", post).Refused()).Status.ShouldBe(428);
        (await security.PostAsJsonAsync("/api/api-keys", new { }).Outcome()).ShouldBe("confirm-wanted");
        (await second.PostAsJsonAsync("/api/api-keys", new { }).Outcome()).ShouldBe("no-duty");
        await security.PostAsJsonAsync("/api/session/confirm", new { secret = Visitors.Password }).Done();
        await security.PostAsJsonAsync($"/api/accounts/{officer.Id}/posts", post).Done();

        host.Clock.Advance(TimeSpan.FromMinutes(34));
        (await Here(security), await Here(second)).ShouldBe((false, true));
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        (await Here(second)).ShouldBeFalse();

        static async Task<bool> Here(HttpClient browser) => await browser.GetAsync("/api/session").Outcome() == "";
    }

    [Fact]
    public async Task Under_asvs_a_long_password_of_one_kind_does_and_never_ages()
    {
        await host.Rule(SignInPolicy.Initial with { Profile = PasswordProfile.Asvs, LeastLength = 12, Remembered = 0 });
        var account = await host.NewAccount();
        host.Clock.Advance(TimeSpan.FromDays(400));
        using var browser = await host.SignedIn(account);
        var session = await browser.GetAsync("/api/session").Done();
        (session.GetProperty("passwordDue").GetBoolean(), session.Text("passwordRule")).ShouldBe((false, "密码至少 12 个字符。"));
        (await Change(Visitors.Password, "Huanbao@20261118")).ShouldBe("weak-password");
        (await Change(Visitors.Password, "teapotonshelf")).ShouldBe("");
        (await Change("teapotonshelf", Visitors.Password)).ShouldBe("");

        Task<string> Change(string current, string password) => browser.PostAsJsonAsync("/api/session/password", new { current, password }).Outcome();
    }

    [Fact]
    public void Weak_passwords_are_known_by_what_they_are_made_of()
    {
        string[] weak =
        [
            "Zhif@#2026!!",
            "Sthjj@123456",
            "Asdf7890&*()",
            "2wsx#EDC4rfv",
            "Kx9!Kx9!Kx9!Kx9!",
            "Zzzzzzzzz7#",
            "Zhao1985-03-12",
            "Li#13900001111",
            "绿水青山就是金山银山2026",
        ];
        weak.Where(password => WeakPasswords.DescribeWeakParts(password) is null).ShouldBeEmpty();
        WeakPasswords.DescribeWeakParts("Zhao1985-03-12").ShouldBe("年份、日期或手机号");
        WeakPasswords.DescribeWeakParts("午饭吃了两碗面条还加蛋").ShouldBeNull();
        var (random, signs) = (new Random(9), Enumerable.Range('!', 94).Select(code => (char)code).ToArray());
        Enumerable
            .Range(0, 200)
            .Select(_ => new string(random.GetItems(signs, 12)))
            .Where(password => WeakPasswords.DescribeWeakParts(password) is not null)
            .ShouldBeEmpty();
    }

    /// <summary>L20.</summary>
    [Fact]
    public async Task Calls_beyond_the_rate_are_told_when_to_come_again()
    {
        await host.Rule(SignInPolicy.Initial with { CallsPerMinute = 3, CallsOfStrangers = 1, ExportsPerHour = 1 });
        host.Clock.Advance(TimeSpan.FromSeconds(80 - host.Clock.GetUtcNow().Second));
        using var security = await host.As(Role.SecurityAdministrator);
        using var stranger = host.Browser("203.0.113.1");
        using var other = host.Browser("203.0.113.2");
        string[] outcomes =
        [
            await security.GetAsync("/api/accounts/export?format=csv").Outcome(),
            await security.GetAsync("/api/accounts/export?format=csv").Outcome(),
            await security.GetAsync("/api/tokens").Outcome(),
            await stranger.GetAsync("/api/tokens").Outcome(),
            await stranger.GetAsync("/api/tokens").Outcome(),
            await other.GetAsync("/api/tokens").Outcome(),
        ];
        outcomes.ShouldBe(["", "too-many-exports", "", "signed-out", "too-many", "signed-out"]);
        using var late = await security.GetAsync("/api/tokens");
        (late.StatusCode, late.Headers.RetryAfter?.Delta).ShouldBe((HttpStatusCode.TooManyRequests, TimeSpan.FromSeconds(40)));
        host.Clock.Advance(TimeSpan.FromSeconds(40));
        (await security.GetAsync("/api/tokens").Outcome()).ShouldBe("");
    }
}
