using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using OtpNet;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Policy;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Registry.People.SignIn;

/// <summary>People who come by the sign-in page. The test stands for the proxy, and so says from which address.</summary>
internal static class Visitors
{
    public const string Password = "Right-Pass-2026",
        Office = "10.1.1.1";

    /// <summary>An authenticator that was set up, with the recovery codes that came with it.</summary>
    internal sealed record Phone(byte[] Secret, CodeHash Hash, List<string> Recovery)
    {
        /// <summary>Waits for the next code.</summary>
        public string Next(HostFixture host)
        {
            host.Clock.Advance(TimeSpan.FromSeconds(30));
            return OneTimeCodes.ComputeCode(Secret, Hash, host.Clock.GetUtcNow());
        }
    }

    public static Task<Account> NewAccount(this HostFixture host, Role role = Role.EnforcementOfficer) =>
        host.InScope(async scope =>
        {
            var (db, accounts) = (scope.GetRequiredService<SignInDb>(), scope.GetRequiredService<Accounts>());
            (await accounts.Create("u" + NewId.Make()[..8], Password, NewId.Make(), "王某")).Try(out var account, out var why).ShouldBeTrue(why?.Message);
            account.PasswordSince = db.Now;
            db.Posts.Add(
                new Post
                {
                    Id = NewId.Make(),
                    PersonId = account.PersonId,
                    Title = role.ToString(),
                    Role = role,
                    OrganisationName = "演示市生态环境局",
                    Division = "611000",
                    DivisionName = "演示市",
                    Since = new DateOnly(2020, 1, 1),
                }
            );
            await db.Commit(new AuditRecord("test.account", "account", account.Id, "测试"), default);
            return account;
        });

    public static HttpClient Browser(this HostFixture host, string address = Office)
    {
        var browser = host.Anonymous();
        browser.DefaultRequestHeaders.Add("X-Forwarded-For", address);
        return browser;
    }

    /// <summary>Empty when he got in; else the code of the refusal.</summary>
    public static Task<string> Enter(this HttpClient browser, Account account, string? code = null, string password = Password) =>
        browser
            .PostAsJsonAsync(
                "/api/session",
                new
                {
                    name = account.UserName,
                    password,
                    code,
                }
            )
            .Outcome();

    public static async Task<HttpClient> SignedIn(this HostFixture host, Account account, string address = Office)
    {
        var browser = host.Browser(address);
        (await browser.Enter(account)).ShouldBe("");
        return browser;
    }

    public static async Task<Phone> SetUpFactor(this HostFixture host, HttpClient browser)
    {
        var offer = await browser.GetAsync("/api/session/factor/offer").Done();
        var phone = new Phone(Base32Encoding.ToBytes(offer.Text("secret")), Enum.Parse<CodeHash>(offer.Text("hash"), ignoreCase: true), []);
        var made = await browser.PostAsJsonAsync("/api/session/factor", new { ticket = offer.Text("ticket"), code = phone.Next(host) }).Done();
        return phone with { Recovery = made.GetProperty("codes").Deserialize<List<string>>()! };
    }

    /// <summary>Puts a policy in force past the page, which might ask again.</summary>
    public static Task<KeptPolicy> Rule(this HostFixture host, SignInPolicy policy) =>
        host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<SignInDb>();
            (await db.Policies.SingleOrDefaultAsync() ?? db.Policies.Add(new()).Entity).Rules = policy;
            await db.Commit(new AuditRecord("test.policy", "sign-in-policy", "test", "测试"), default);
            return await scope.GetRequiredService<Policies>().Reload(default);
        });

    public static Task<List<AuditRow>> Trail(this HostFixture host, string objectId) =>
        host.InScope(scope => scope.GetRequiredService<PlatformDb>().Audit.Where(row => row.ObjectId == objectId).OrderBy(row => row.Position).ToListAsync());

    /// <summary>Empty for a success; else the code of the refusal.</summary>
    public static async Task<string> Outcome(this Task<HttpResponseMessage> call)
    {
        using var answer = await call;
        return answer.IsSuccessStatusCode ? "" : (await answer.Content.ReadFromJsonAsync<JsonElement>()).Text("code");
    }
}
