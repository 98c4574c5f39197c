using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Http;

/// <summary>An installation behind a proxy that terminates TLS. The test plays the proxy: it calls from the same machine.</summary>
[Trait("run", "quick")]
public sealed class ProxyTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task Behind_a_proxy_that_ends_TLS_people_sign_in_with_their_own_address()
    {
        var name = await Account();
        using var browser = Through("203.0.113.7", "https");
        var opened = await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" });
        opened.StatusCode.ShouldBe(HttpStatusCode.OK, await opened.Content.ReadAsStringAsync());
        opened.Headers.GetValues("Set-Cookie").Single().ShouldContain("secure", Case.Insensitive);
        opened.Headers.Contains("Strict-Transport-Security").ShouldBeTrue();
        (await Addresses(name)).ShouldBe(["203.0.113.7"]);
    }

    [Theory]
    [InlineData("203.0.113.8")]
    [InlineData("127.0.0.2")]
    public async Task An_address_that_the_client_made_up_is_not_believed(string real)
    {
        var name = await Account();
        // What nginx hands on when the client itself sent a header: its words first, then the address it really has.
        using var browser = Through($"198.51.100.1, {real}", "https");
        (await browser.PostAsJsonAsync("/api/session", new { name, password = "Right-Pass-2026" })).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await Addresses(name)).ShouldBe([real]);
    }

    [Fact]
    public async Task A_foreign_page_is_still_refused()
    {
        using var browser = Through("127.0.0.9", "http");
        (await browser.PostAsJsonAsync("/api/session", new { name = "a", password = "b" }).Code()).ShouldBe("foreign-origin");
    }

    [Fact]
    public async Task A_proxy_without_TLS_gets_nothing_but_the_health_checks()
    {
        using var browser = Through("203.0.113.9", "http");
        (await browser.GetAsync("/sign-in").Code()).ShouldBe("https-required");
        (await browser.PostAsJsonAsync("/api/session", new { name = await Account(), password = "Right-Pass-2026" }).Code()).ShouldBe("https-required");
        (await browser.GetAsync("/health/live")).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Theory]
    [InlineData("10.0.0.5", "https", false)]
    [InlineData("10.0.0.5", "http", true)]
    [InlineData("::ffff:10.0.0.5", null, false)]
    [InlineData("10.0.0.6", null, true)]
    [InlineData("10.0.0.6", "https", true)]
    public async Task Only_a_named_proxy_can_vouch_for_the_encryption(string from, string? scheme, bool unencrypted)
    {
        var app = new ApplicationBuilder(new ServiceCollection().AddLogging().AddSingleton<IConfiguration>(Configuration("10.0.0.5")).BuildServiceProvider());
        app.UseForwarded();
        var http = new DefaultHttpContext { Request = { Scheme = "http" }, Connection = { RemoteIpAddress = IPAddress.Parse(from) } };
        (http.Request.Headers["X-Forwarded-For"], http.Request.Headers["X-Forwarded-Proto"]) = ("203.0.113.7", scheme);
        await app.Build()(http);
        Proxies.CameUnencrypted(http).ShouldBe(unencrypted);
    }

    [Theory]
    [InlineData("10.0.0.5", "https 203.0.113.7")]
    [InlineData("::ffff:10.0.0.5", "https 203.0.113.7")]
    [InlineData("10.0.0.6", "http 10.0.0.6")]
    public async Task Only_a_named_proxy_is_believed_from_another_machine(string from, string seen)
    {
        var app = new ApplicationBuilder(new ServiceCollection().AddLogging().AddSingleton<IConfiguration>(Configuration("10.0.0.5")).BuildServiceProvider());
        app.UseForwarded();
        app.Run(http => http.Response.WriteAsync($"{http.Request.Scheme} {http.Connection.RemoteIpAddress}"));
        var seenBy = new MemoryStream();
        var http = new DefaultHttpContext { Request = { Scheme = "http" }, Response = { Body = seenBy } };
        http.Connection.RemoteIpAddress = IPAddress.Parse(from);
        (http.Request.Headers["X-Forwarded-For"], http.Request.Headers["X-Forwarded-Proto"]) = ("203.0.113.7", "https");
        await app.Build()(http);
        System.Text.Encoding.UTF8.GetString(seenBy.ToArray()).ShouldBe(seen);
    }

    [Theory]
    [InlineData("10.0.0.5", "10.0.0.5/32")]
    [InlineData("10.0.0.5/24, fd00::/8", "10.0.0.0/24 fd00::/8")]
    [InlineData("", "")]
    public void Proxies_are_addresses_or_networks(string text, string networks) =>
        string.Join(' ', Proxies.ReadTrustedNetworks(Setting(text))).ShouldBe(networks);

    [Theory]
    [InlineData("proxy.example.gov.cn")]
    [InlineData("10.5")]
    [InlineData("0.0.0.0/0")]
    public void What_is_no_proxy_is_refused_with_what_to_write(string text) =>
        Should
            .Throw<OptionsValidationException>(() => Proxies.ReadTrustedNetworks(Setting(text)))
            .Failures.ShouldHaveSingleItem()
            .ShouldContain($"“{text}”无效。请填写代理服务器的地址");

    private static IConfigurationSection Setting(string text) => Configuration(text).GetSection("Proxy:TrustedNetworks");

    private static IConfiguration Configuration(string text) => new ConfigurationBuilder().AddInMemoryCollection([new("Proxy:TrustedNetworks", text)]).Build();

    private HttpClient Through(string addresses, string scheme)
    {
        var client = host.Anonymous();
        client.DefaultRequestHeaders.Add("Origin", $"https://{host.Address.Authority}");
        client.DefaultRequestHeaders.Add("X-Forwarded-For", addresses);
        client.DefaultRequestHeaders.Add("X-Forwarded-Proto", scheme);
        return client;
    }

    private async Task<string> Account()
    {
        var name = "u" + NewId.Make()[..8];
        await host.InScope(async scope =>
        {
            var person = NewId.Make();
            var accounts = scope.GetRequiredService<Accounts>();
            (await accounts.Create(name, "Right-Pass-2026", person, "王某")).Try(out var account, out var why).ShouldBeTrue(why?.Message);
            (
                await accounts.GivePost(
                    new Post
                    {
                        Id = NewId.Make(),
                        PersonId = person,
                        Title = "执法人员",
                        Role = Role.EnforcementOfficer,
                        OrganisationName = "演示市生态环境局",
                        Division = "611000",
                        DivisionName = "演示市",
                        Since = new DateOnly(2020, 1, 1),
                    },
                    default
                )
            ).Try(out _, out why).ShouldBeTrue(why?.Message);
            await scope.GetRequiredService<SignInDb>().Commit(new AuditRecord("test.account", "account", account.Id, "测试"), default);
            return account;
        });
        return name;
    }

    // As the audit administrator sees them.
    private async Task<List<string?>> Addresses(string name)
    {
        var id = await host.InScope(scope => Task.FromResult(scope.GetRequiredService<SignInDb>().Accounts.Single(a => a.UserName == name).Id));
        using var auditor = await host.As(Role.AuditAdministrator);
        var trail = await auditor.GetFromJsonAsync<JsonElement>("/api/audit?q=session.open&size=100");
        return
        [
            .. trail
                .GetProperty("items")
                .EnumerateArray()
                .Where(row => row.GetProperty("objectId").GetString() == id)
                .Select(row => row.GetProperty("address").GetString()),
        ];
    }
}
