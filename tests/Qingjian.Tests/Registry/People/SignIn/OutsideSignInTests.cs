using System.Net;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Outside;
using Qingjian.Registry.People.SignIn.Policy;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.People.SignIn;

[Trait("run", "full")]
[Drives(typeof(SignInFromOutside), typeof(BindIdentity))]
public sealed class OutsideSignInTests(OutsideSignInTests.House host) : IClassFixture<OutsideSignInTests.House>
{
    private const string Path = "/api/session/outside";

    public sealed class House() : HostFixture(StorageKind.Embedded), IDisposable
    {
        internal CityIdentity City { get; } = new();

        protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
            [
                new("SignIn:Oidc:Authority", City.Issuer),
                new("SignIn:Oidc:ClientId", CityIdentity.Client),
                new("SignIn:Oidc:ClientSecret", CityIdentity.Secret),
                new("SignIn:Oidc:Seconds", Campaign.IsLong ? "10" : "60"),
            ];

        protected override async Task<string?> Furnish()
        {
            // The client drops cookies by the real clock.
            Clock.Set(TimeProvider.System.GetUtcNow().AddDays(1));
            await City.Start();
            return await base.Furnish();
        }

        public void Dispose() => City.Dispose();
    }

    /// <summary>Goes to the service and back, and says with what the sign-in page is opened.</summary>
    internal static async Task<string> Visit(HttpClient browser)
    {
        using var page = await browser.GetAsync($"{Path}/start?then=/tasks");
        page.RequestMessage!.RequestUri!.AbsolutePath.ShouldBe("/sign-in");
        return page.RequestMessage.RequestUri.Query;
    }

    internal static Task<string> Finish(HttpClient browser, string? code = null) => browser.PostAsJsonAsync(Path, new { code }).Outcome();

    [Fact]
    public async Task An_identity_opens_only_the_account_that_it_is_bound_to()
    {
        var account = await host.NewAccount();
        host.City.Subject = NewId.Make();
        using var browser = host.Browser();
        (await browser.GetAsync(Path).Done()).Text("name").ShouldBe("统一身份认证");
        (await Finish(browser)).ShouldBe("outside-lapsed");
        (await Visit(browser)).ShouldBe("?outside=back&then=%2Ftasks");
        (await Finish(browser)).ShouldBe("outside-unbound", "the same name proves nothing");
        (await browser.Enter(account)).ShouldBe("");
        await browser.PostAsync($"{Path}/bind", null).Done();

        // The first sign-in after a change of keys works, and its ticket works once.
        host.City.ChangeKey();
        var (jar, copy) = (new CookieContainer(), new CookieContainer());
        using var next = With(jar);
        using var copied = With(copy);
        await Visit(next);
        copy.Add(jar.GetAllCookies().Select(cookie => new Cookie(cookie.Name, cookie.Value, cookie.Path, cookie.Domain)).Single());
        (await Finish(next), await Finish(copied)).ShouldBe(("", "outside-lapsed"));
        (await next.GetAsync("/api/session").Done()).GetProperty("post").Text("role").ShouldBe("enforcementOfficer");

        (await next.PostAsJsonAsync("/api/session/factor", new { ticket = "", code = "" }).Outcome()).ShouldBe("confirm-wanted");
        await next.PostAsJsonAsync("/api/session/confirm", new { secret = Visitors.Password }).Done();
        var phone = await host.SetUpFactor(next);
        await Visit(next);
        (await Finish(next), await Finish(next, "00000"), await Finish(next, phone.Next(host))).ShouldBe(("code-wanted", "code-wrong", ""));

        using var security = await host.As(Role.SecurityAdministrator);
        (await security.PutAsJsonAsync(IdentitySettings.Address, new { version = 0, service = (object?)null }).Outcome()).ShouldBe("setting-fixed");
        var other = await host.NewAccount();
        (await Bind(other, host.City.Subject)).ShouldBe("outside-taken");
        (await Bind(account, "")).ShouldBe("");
        (await next.GetAsync("/api/session").Outcome()).ShouldBe("signed-out");
        (await Bind(other, host.City.Subject)).ShouldBe("");
        await security.PostAsJsonAsync($"/api/accounts/{other.Id}/disabled", new { disabled = true, reason = "调离" }).Done();
        await Visit(next);
        (await Finish(next)).ShouldBe("outside-barred");
        host.Clock.Advance(TimeSpan.FromMinutes(11));
        (await Finish(next)).ShouldBe("outside-lapsed");

        Task<string> Bind(Account whose, string subject) => security.PostAsJsonAsync($"/api/accounts/{whose.Id}/outside", new { subject }).Outcome();

        HttpClient With(CookieContainer cookies) =>
            new(new HttpClientHandler { CookieContainer = cookies })
            {
                BaseAddress = host.Address,
                DefaultRequestHeaders = { { "X-Requested-With", "qingjian" } },
            };
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task Request_and_secret_go_the_way_that_the_service_describes(bool pushed, bool inForm)
    {
        var city = host.City;
        using var browser = host.Browser();
        try
        {
            (city.Subject, city.WantsPush, city.SecretInForm) = (NewId.Make(), pushed, inForm);
            (await Visit(browser)).ShouldBe("?outside=back&then=%2Ftasks");
            city.Fault = "unknown-client";
            (await Visit(browser)).ShouldBe($"?outside={(pushed ? "away" : "failed")}&then=%2Ftasks");
        }
        finally
        {
            (city.Fault, city.WantsPush, city.SecretInForm) = (null, false, false);
        }
    }

    [Theory]
    [InlineData("https://id.example.test/token", true)]
    [InlineData("http://id.example.test/token", false)]
    public void No_secret_goes_to_an_address_without_TLS(string token, bool taken) =>
        (
            IdentityDiscovery.CheckConfiguration("https://id.example.test", new() { Issuer = "https://id.example.test/", TokenEndpoint = token }) is null
        ).ShouldBe(taken);

    [Fact]
    public async Task A_service_that_is_down_or_answers_wrongly_lets_nobody_in_and_passwords_go_on_working()
    {
        var (city, now) = (host.City, TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());
        city.Subject = NewId.Make();
        using var browser = host.Browser();
        try
        {
            foreach (
                var (claim, value) in new (string, object)[]
                {
                    ("iss", $"{city.Issuer}/other"),
                    ("aud", "other"),
                    ("aud", new List<string> { CityIdentity.Client, "other" }),
                    ("azp", "other"),
                    ("nonce", "other"),
                    ("exp", now - 400),
                    ("sub", ""),
                }
            )
            {
                city.Claims[claim] = value;
                (await Visit(browser)).ShouldBe("?outside=failed&then=%2Ftasks", claim);
                city.Claims.Clear();
            }
            foreach (var fault in new[] { "denied", "unsigned", "forged" })
            {
                city.Fault = fault;
                (await Visit(browser)).ShouldBe("?outside=failed&then=%2Ftasks", fault);
            }
            for (var time = 0; time < SignInPolicy.Initial.TriesOfAddress; time++)
            {
                using var unasked = await browser.GetAsync($"{Path}/back?code=1&state=1");
                unasked.RequestMessage!.RequestUri!.Query.ShouldBe("?outside=failed");
            }
            (await Finish(browser)).ShouldBe("outside-lapsed");

            (city.Fault, city.Claims["iss"]) = ("renamed", $"{city.Issuer}/other");
            (await Visit(browser)).ShouldBe("?outside=away&then=%2Ftasks", "it calls itself otherwise than the settings do");
            city.Claims.Clear();

            (city.Claims["aud"], city.Claims["azp"]) = (new List<string> { CityIdentity.Client, "other" }, CityIdentity.Client);
            (city.Fault, city.Claims["nbf"]) = (null, now + 240);
            (await Visit(browser)).ShouldStartWith("?outside=back", customMessage: "its clock is four minutes ahead");
            city.Fault = Campaign.IsLong ? "slow" : "away";
            (await Visit(browser)).ShouldStartWith("?outside=away");
            (await browser.Enter(await host.NewAccount(Role.SystemAdministrator))).ShouldBe("");
        }
        finally
        {
            city.Fault = null;
            city.Claims.Clear();
        }
    }
}
