using System.Text;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn.Outside;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Settings;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Registry.People.SignIn.OutsideSignInTests;

namespace Qingjian.Tests.Registry.People.SignIn;

/// <summary>Identity services that are set up on the page, against mocks.</summary>
[Trait("run", "quick")]
[Drives(typeof(IdentitySettings))]
public sealed class IdentitySettingTests(IdentitySettingTests.WithServices host) : IClassFixture<IdentitySettingTests.WithServices>
{
    private const string Path = IdentitySettings.Address,
        Wang = "<authenticationSuccess><user>wang</user><attributes><cn>王执法</cn><attribute name='no' value='007'/></attributes></authenticationSuccess>";

    public sealed class WithServices() : HostFixture(StorageKind.Embedded), IDisposable
    {
        internal CodeService Codes { get; } = new();
        internal CityIdentity City { get; } = new();

        protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
            [new("SignIn:Outside:Networks", "127.0.0.1"), new("SignIn:Outside:Seconds", "60")];

        protected override async Task<string?> Furnish()
        {
            // The client drops cookies by the real clock.
            Clock.Set(TimeProvider.System.GetUtcNow().AddDays(1));
            await Task.WhenAll(Codes.Start(), City.Start());
            return await base.Furnish();
        }

        public void Dispose()
        {
            Codes.Dispose();
            City.Dispose();
        }
    }

    private IdentityProvider Cas => new(IdentityProtocol.Cas3, "政务账号", $" {host.Codes.Address}/cas3/login ", true, $"{host.Address}", NameField: "cn");

    [Fact]
    public async Task A_service_is_tried_enabled_and_replaced_without_a_restart()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        using var browser = host.Browser();
        host.Codes.Says = Wang;
        await Set(security, Cas with { Enabled = false }).Done();
        (await Try(security)).Text("name").ShouldBe("王执法");
        (await browser.GetAsync("/api/session/outside/start").Outcome()).ShouldBe("not-found");
        await Set(security, Cas).Done();
        (await Finish(security)).ShouldBe("outside-lapsed", "a trial gives no ticket");

        (await Visit(browser)).ShouldBe("?outside=back&then=%2Ftasks");
        (await Finish(browser)).ShouldBe("outside-unbound");
        (await browser.Enter(await host.NewAccount())).ShouldBe("");
        await browser.PostAsync("/api/session/outside/bind", null).Done();
        using var next = host.Browser();
        await Visit(next);
        (await Finish(next)).ShouldBe("");

        await Visit(next);
        var other = Cas with { Protocol = IdentityProtocol.Oidc, Address = host.City.Issuer, ClientId = CityIdentity.Client };
        (await Set(security, other, rebind: false).Code()).ShouldBe("identity-rebind");
        await Set(security, other, CityIdentity.Secret).Done();
        (await Finish(next)).ShouldBe("outside-lapsed", "the ticket is of the former service");
        host.City.Subject = "wang";
        await Visit(next);
        (await Finish(next)).ShouldBe("outside-unbound", "the wang of another service is another person");

        await Set(security, null).Done();
        (await browser.Read("/api/session/outside")).GetProperty("name").GetString().ShouldBeNull();
        await Set(security, Cas).Done();
        await Visit(next);
        (await Finish(next)).ShouldBe("", "a slip is undone by the former settings");
    }

    [Fact]
    public async Task An_answer_counts_only_in_the_browser_that_asked()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        await Set(security, Cas).Done();
        host.Codes.Says = Wang;
        using var first = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false }) { BaseAddress = host.Address };
        using var started = await first.GetAsync("/api/session/outside/start");
        using var second = host.Browser();
        using var ended = await second.GetAsync(started.Headers.Location);
        ended.RequestMessage!.RequestUri!.Query.ShouldBe("?outside=failed");
    }

    [Theory]
    [InlineData(Wang, "", "subject", "wang")]
    [InlineData(Wang, "no", "subject", "007")]
    [InlineData(Wang, "uid", "fault", "字段有：cas:user、cn、no")]
    [InlineData("<authenticationFailure code='INVALID_SERVICE'>未登记</authenticationFailure>", "", "fault", "INVALID_SERVICE 未登记")]
    [InlineData("<authenticationFailure/>" + Wang, "", "fault", "不符合协议")]
    [InlineData("<br>", "", "fault", "不符合协议")]
    public async Task The_answer_of_CAS_names_one_person_or_says_why_not(string says, string field, string part, string shown)
    {
        using var security = await host.As(Role.SecurityAdministrator);
        await Set(security, Cas with { Protocol = IdentityProtocol.Cas2, Address = $"{host.Codes.Address}/cas2", SubjectField = field }).Done();
        host.Codes.Says = says;
        (await Try(security)).Text(part).ShouldContain(shown);
    }

    [Theory]
    [InlineData("form", "header")]
    [InlineData("basic", "form")]
    [InlineData("json", "query")]
    [InlineData("query", "header")]
    [InlineData("get", "query")]
    public async Task OAuth_is_spoken_the_way_that_the_service_wants(string exchange, string place)
    {
        using var security = await host.As(Role.SecurityAdministrator);
        await Set(security, Oauth(exchange, place), CodeService.Secret).Done();
        host.Codes.Says = """{"code":200,"data":{"id":1234567890123456789,"name":["王执法"]}}""";
        var seen = await Try(security);
        (seen.Text("subject"), seen.Text("name")).ShouldBe(("1234567890123456789", "王执法"));
    }

    [Theory]
    [InlineData("""{"code":10008,"msg":"granted已失效","data":null}""", "10008 …已失效")]
    [InlineData("""{"data":{"id":"138****0000"}}""", "不能区分用户")]
    [InlineData("""{"data":{"id":0}}""", "不能区分用户")]
    [InlineData("""{"data":[{"id":1},{"id":2}]}""", "多个值")]
    [InlineData("<html>", "用户信息地址未给出结果")]
    public async Task User_info_that_names_no_single_person_lets_nobody_in(string says, string fault)
    {
        using var security = await host.As(Role.SecurityAdministrator);
        await Set(security, Oauth(), CodeService.Secret).Done();
        host.Codes.Says = says;
        (await Try(security)).Text("fault").ShouldContain(fault);
        using var browser = host.Browser();
        (await Visit(browser)).ShouldBe("?outside=failed&then=%2Ftasks");
    }

    // In GBK, 郑伟 is valid UTF-8, and 誠 ends in the byte of a backslash.
    [Theory]
    [InlineData(true, "text/plain; charset=GBK", "郑伟")]
    [InlineData(true, "text/plain", "王誠")]
    [InlineData(true, "text/plain; charset=ISO-8859-1", "王执法")]
    [InlineData(false, "text/plain; charset=gb2312", "王明")]
    [InlineData(false, "text/plain; charset=utf8", "王执法")]
    public async Task An_answer_is_read_in_either_encoding_whatever_it_claims(bool gbk, string type, string name)
    {
        using var security = await host.As(Role.SecurityAdministrator);
        host.Codes.Writes = (gbk ? EncodedText.Gb18030 : Encoding.UTF8, type);
        try
        {
            await Set(security, Cas).Done();
            host.Codes.Says = Wang.Replace("王执法", name, StringComparison.Ordinal);
            (await Try(security)).Text("name").ShouldBe(name);
            await Set(security, Oauth(), CodeService.Secret).Done();
            host.Codes.Says = $$"""{"data":{"id":7,"name":"{{name}}"} }""";
            (await Try(security)).Text("name").ShouldBe(name);
        }
        finally
        {
            host.Codes.Writes = null;
        }
    }

    [Fact]
    public async Task The_secret_is_never_shown_and_does_not_follow_to_another_address()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        await Set(security, Oauth(), "mistyped-secret").Done();
        await Set(security, Oauth() with { Name = "省政务" }).Done();
        (await Try(security)).Text("fault").ShouldContain("10002 密钥…不对");
        (await host.InDatabase() + await security.Read(Path)).ShouldNotContain("mistyped-secret");
        (await Set(security, Oauth("get")).Code()).ShouldBe("identity-secret");
        (await Set(security, Oauth() with { SubjectField = "code" }).Code()).ShouldBe("identity-service");
    }

    [Fact]
    public void An_address_without_TLS_has_to_be_allowed()
    {
        var plain = Cas with { Address = "http://id.example.test/cas" };
        plain.Validate().ShouldNotBeNull().Message.ShouldContain("不加密");
        (plain with { PlainHttp = true }).Validate().ShouldBeNull();
    }

    private IdentityProvider Oauth(string exchange = "form", string place = "header") =>
        Cas with
        {
            Protocol = IdentityProtocol.Oauth,
            Address = $"{host.Codes.Address}/authorize",
            TokenAddress = $"{host.Codes.Address}/token/{exchange}",
            UserAddress = $"{host.Codes.Address}/user/{place}{(place == "query" ? "?openid={openid}" : "")}",
            Exchange = Enum.Parse<TokenExchange>(exchange, ignoreCase: true),
            TokenPlace = Enum.Parse<TokenPlace>(place, ignoreCase: true),
            ClientId = "qingjian",
            ClientIdParameter = "appid",
            SecretParameter = "secret",
            SubjectField = "data.id",
            NameField = "data.name",
        };

    private static async Task<HttpResponseMessage> Set(HttpClient who, IdentityProvider? service, string? secret = null, bool rebind = true)
    {
        var version = (await who.Read(Path)).GetProperty("state").GetProperty("version").GetInt64();
        return await who.PutAsJsonAsync(Path, new IdentitySettings.Choice(version, service, secret, rebind), StoredJson.Options);
    }

    private static async Task<JsonElement> Try(HttpClient who)
    {
        using var page = await who.GetAsync($"{Path}/trial");
        page.RequestMessage!.RequestUri!.PathAndQuery.ShouldBe("/sign-in?outside=tried&then=%2Fidentity-service");
        return (await who.Read(Path)).GetProperty("trial");
    }
}
