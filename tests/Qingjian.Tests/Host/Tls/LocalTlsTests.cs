using System.ComponentModel.DataAnnotations;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host.Tls;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Tls;

public sealed class PhoneHost() : HostFixture(StorageKind.Embedded)
{
    public const string Name = "qingjian.test";

    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Https:Enabled", "true"), new("Https:Name", Name), new("Https:Port", "0")];
}

/// <summary>The settings that <c>qingjian setup</c> writes on Enter, as earlier versions did too.</summary>
public sealed class OfficeHost() : HostFixture(StorageKind.Embedded)
{
    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Urls", "http://127.0.0.1:0;http://0.0.0.0:0")];
}

/// <summary>The way of a phone or an office computer. Every connection goes to 127.0.0.1 and no name is looked up; a request counts as coming from
/// the network by the headers of a proxy.</summary>
[Trait("run", "quick")]
public sealed class LocalTlsTests(PhoneHost host, OfficeHost office) : IClassFixture<PhoneHost>, IClassFixture<OfficeHost>
{
    [Fact]
    public async Task A_phone_that_installs_the_certificate_of_the_guide_reaches_the_house_under_its_name_and_no_other()
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        var told = await officer.GetFromJsonAsync<JsonElement>("/api/phone-address");
        var field = new Uri(told.GetProperty("field").GetString()!);
        field.ToString().ShouldBe($"https://{PhoneHost.Name}:{field.Port}/field/");
        new Uri(told.GetProperty("guides")[0].GetString()!).Port.ShouldBe(field.Port);
        using var guide = FromNetwork(field.Port);
        var page = await guide.GetStringAsync("/");
        page.ShouldContain(field.GetLeftPart(UriPartial.Authority));
        var policy = (await guide.GetAsync("/")).Headers.GetValues("Content-Security-Policy").Single();
        policy.ShouldNotContain("unsafe-");
        foreach (var own in new AngleSharp.Html.Parser.HtmlParser().ParseDocument(page).QuerySelectorAll("script, style"))
            policy.ShouldContain(
                $"{own.LocalName}-src 'sha256-{Convert.ToBase64String(SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(own.TextContent)))}'"
            );
        using var authority = X509Certificate2.CreateFromPem(await guide.GetStringAsync("/qingjian-ca.crt"));
        told.GetProperty("fingerprint").GetString()!.Replace(" ", "", StringComparison.Ordinal).ShouldBe(authority.GetCertHashString(HashAlgorithmName.SHA256));

        using var phone = Phone(authority);
        var answer = await phone.GetAsync(new Uri(field, "/api/log/keys"));
        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
        answer.Headers.Contains("Strict-Transport-Security").ShouldBeFalse();
        (await phone.GetAsync(new Uri(field, "/reachable"))).Headers.GetValues("Access-Control-Allow-Origin").ShouldBe(["*"]);
        phone.DefaultRequestHeaders.Add("Origin", field.GetLeftPart(UriPartial.Authority));
        phone.DefaultRequestHeaders.Add("X-Requested-With", "qingjian");
        (await phone.PostAsJsonAsync(new Uri(field, "/api/session"), new { name = "nobody", password = "wrong" }).Code()).ShouldNotBe("foreign-origin");

        await Should.ThrowAsync<HttpRequestException>(() => phone.GetAsync($"https://other.test:{field.Port}/reachable"));
        using var untrusting = Phone(null);
        await Should.ThrowAsync<HttpRequestException>(() => untrusting.GetAsync(new Uri(field, "/reachable")));

        // A year on, the phone is shown another certificate and has nothing to do.
        host.Clock.Advance(TimeSpan.FromDays(370));
        using var later = Phone(authority);
        (await later.GetAsync(new Uri(field, "/reachable"))).StatusCode.ShouldBe(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task A_port_that_was_plain_to_the_network_serves_TLS_for_its_bare_address_and_leads_bookmarks_there()
    {
        office.Clock.Set(host.Clock.GetUtcNow());
        var port = new Uri(office.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Last()).Port;
        using var plain = FromNetwork(port);
        foreach (var bookmark in new[] { "/", "/sign-in", "/cases/1?tab=papers", "/field/" })
            (await plain.GetStringAsync(bookmark)).ShouldContain($"'https://127.0.0.1:{port}' + location.pathname");
        (await plain.PostAsJsonAsync("/api/session", new { name = "nobody", password = "wrong" }).Code()).ShouldBe("https-required");
        (await plain.GetAsync("/API/log/keys").Code()).ShouldBe("https-required");
        (await plain.GetAsync("/health/live")).StatusCode.ShouldBe(HttpStatusCode.OK);

        using var authority = X509Certificate2.CreateFromPem(await plain.GetStringAsync("/qingjian-ca.crt"));
        using var computer = Phone(authority);
        (await computer.GetAsync($"https://127.0.0.1:{port}/api/log/keys")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await computer.GetAsync($"http://127.0.0.1:{port}/api/log/keys")).StatusCode.ShouldBe(HttpStatusCode.OK, "the machine itself needs no TLS");
        using var untrusting = Phone(null);
        await Should.ThrowAsync<HttpRequestException>(() => untrusting.GetAsync($"https://127.0.0.1:{port}/reachable"));
    }

    [Theory]
    [InlineData("http://0.0.0.0:8080", "", true)]
    [InlineData("http://127.0.0.1:8080; http://*:80", "", true)]
    [InlineData("http://192.0.2.5:8080", "", true)]
    [InlineData("http://192.0.2.5:8080", "192.0.2.6", false)]
    [InlineData("http://127.0.0.1:8080;http://localhost:1;http://[::1]:2", "", false)]
    public void The_program_ends_TLS_itself_where_the_network_reaches_it_without_a_proxy(string urls, string proxies, bool wanted) =>
        LocalTls
            .IsWanted(new ConfigurationBuilder().AddInMemoryCollection([new("Urls", urls), new("Proxy:TrustedNetworks", proxies)]).Build())
            .ShouldBe(wanted);

    [Fact]
    public void The_authority_is_kept_for_its_owner_alone_and_vouches_for_one_name_or_address()
    {
        var authority = host.Services.GetRequiredService<LocalAuthorities>().GetAuthority(IPAddress.Loopback);
        var again = new LocalAuthority(PhoneHost.Name, host.Services.GetRequiredService<MainDatabase>(), host.Clock);
        again.Fingerprint.ShouldBe(authority.Fingerprint);
        if (!OperatingSystem.IsWindows())
            File.GetUnixFileMode(Path.Combine(host.Folder, "keys", "tls", $"{PhoneHost.Name}.pem")).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite);
        (authority.Server.NotAfter - authority.Server.NotBefore).TotalDays.ShouldBeLessThan(398);

        Believed(names => names.AddDnsName(PhoneHost.Name)).ShouldBeTrue();
        Believed(names => names.AddDnsName("other.test")).ShouldBeFalse();
        Believed(names => names.AddIpAddress(IPAddress.Loopback)).ShouldBeFalse();

        authority = again = new("192.0.2.5", host.Services.GetRequiredService<MainDatabase>(), host.Clock);
        Believed(names => names.AddIpAddress(IPAddress.Parse("192.0.2.5"))).ShouldBeTrue();
        Believed(names => names.AddIpAddress(IPAddress.Parse("192.0.2.6"))).ShouldBeFalse();
        Believed(names => names.AddIpAddress(IPAddress.IPv6Loopback)).ShouldBeFalse();
        Believed(names => names.AddDnsName(PhoneHost.Name)).ShouldBeFalse();

        bool Believed(Action<SubjectAlternativeNameBuilder> name)
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var (request, names) = (new CertificateRequest("O=Test", key, HashAlgorithmName.SHA256), new SubjectAlternativeNameBuilder());
            name(names);
            request.CertificateExtensions.Add(names.Build());
            using var made = request.Create(again.Authority, host.Clock.GetUtcNow().AddDays(-1), host.Clock.GetUtcNow().AddDays(1), [1]);
            using var chain = new X509Chain { ChainPolicy = Trusting(authority.Authority) };
            return chain.Build(made);
        }
    }

    [Theory]
    [InlineData("192.168")]
    [InlineData("cn")]
    [InlineData("https://qingjian.local")]
    [InlineData("清鉴.local")]
    public void What_is_no_host_name_is_refused_in_words(string name)
    {
        var options = new HttpsOptions { Enabled = true, Name = name };
        options.Validate(new ValidationContext(options)).ShouldHaveSingleItem().ErrorMessage!.ShouldContain("主机名");
    }

    private static HttpClient FromNetwork(int port) =>
        new()
        {
            BaseAddress = new Uri($"http://127.0.0.1:{port}"),
            DefaultRequestHeaders = { { "X-Forwarded-For", "192.0.2.7" }, { "X-Forwarded-Proto", "http" } },
        };

    private X509ChainPolicy Trusting(X509Certificate2? authority)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            VerificationTime = host.Clock.GetUtcNow().UtcDateTime,
        };
        if (authority is not null)
            policy.CustomTrustStore.Add(authority);
        return policy;
    }

    private HttpClient Phone(X509Certificate2? authority) =>
        new(
            new SocketsHttpHandler
            {
                UseProxy = false,
                SslOptions = { CertificateChainPolicy = Trusting(authority), AllowTlsResume = false },
                ConnectCallback = async (asked, ct) =>
                {
                    var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                    await socket.ConnectAsync(IPAddress.Loopback, asked.DnsEndPoint.Port, ct);
                    return new NetworkStream(socket, ownsSocket: true);
                },
            }
        );
}
