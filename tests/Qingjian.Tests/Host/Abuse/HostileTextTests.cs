using System.Text.Json;
using System.Xml.Linq;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>An installation with pages, whose displays two sites may embed.</summary>
public sealed class PagesHost() : HostFixture(StorageKind.Embedded)
{
    protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
        [new("Web:Root", Path.Combine(Folder, "pages")), new("Site:EmbeddedBy", "https://www.example.test/, https://*.city.test:8443")];

    protected override async Task<string?> Furnish()
    {
        Directory.CreateDirectory(Path.Combine(Folder, "pages", "assets"));
        foreach (var page in "index.html public.html field.html sign-in.html assets/main.js".Split(' '))
            await File.WriteAllTextAsync(Path.Combine(Folder, "pages", page), "页");
        return await base.Furnish();
    }
}

/// <summary>What keeps text text and other sites out. That markup stays text in a real browser is walked by <c>hostile-text.walk.mjs</c>.</summary>
[Trait("run", "full")]
public sealed class HostileTextTests(PagesHost host, ITestOutputHelper output) : IClassFixture<PagesHost>
{
    // The hosts of a run share their endpoints, and with them the first one's folder of pages, which may be missing.
    private const int Page = 0;

    [Fact]
    public async Task Every_changing_endpoint_refuses_a_cookie_that_comes_from_another_site()
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        using var browser = new HttpClient(new HttpClientHandler { UseCookies = false }) { BaseAddress = host.Address };
        browser.DefaultRequestHeaders.Add("Cookie", $"{Sessions.Cookie}={officer.DefaultRequestHeaders.Authorization!.Parameter}");
        var own = host.Address.GetLeftPart(UriPartial.Authority);
        (await Sent(Door.All(host).Single(door => $"{door}" == "POST /api/clues"), own, marked: true)).Status.ShouldBe(
            400,
            "from our own page the cookie gets as far as the body"
        );

        var doors = Door.All(host).Where(door => door.Writes).ToLookup(door => door.Endpoint.Metadata.GetMetadata<FromOutside>() is not null);
        // A gateway's receipts come without a cookie, under a key in their address.
        doors[true].Select(door => door.Shelf).ShouldBe(["/api/messages/receipts"]);
        string[] others = ["https://other.test", "null", $"{own}.other.test", $"https://{host.Address.Authority}", $"http://{host.Address.Host}"];
        var surprises = new List<string>();
        foreach (var (at, door) in doors[false].Index())
        foreach (var (origin, marked) in new[] { (others[at % others.Length], true), (null, false) })
            if (await Sent(door, origin, marked) is var answer && !Refused(answer))
                surprises.Add($"{door} from {origin ?? "a form"}: {answer}");
        output.WriteLine($"{doors[false].Count()} endpoints");
        surprises.ShouldBeNone();
        doors[false].Count().ShouldBeGreaterThan(800);

        // The cookie holds a token, which a few steps refuse before the origin is asked.
        static bool Refused(Answer answer) =>
            answer.Text.Contains("foreign-origin", StringComparison.Ordinal) || answer.Text.Contains("browser-only", StringComparison.Ordinal);

        async Task<Answer> Sent(Door door, string? origin, bool marked)
        {
            using var request = new HttpRequestMessage(new HttpMethod(door.Method), door.Path());
            request.Content = door.TakesFile ? new MultipartFormDataContent { { new StringContent("x"), "name" } } : JsonContent.Create(new { });
            if (origin is not null)
                request.Headers.Add("Origin", origin);
            if (marked)
                request.Headers.Add("X-Requested-With", "qingjian");
            using var answer = await browser.SendAsync(request);
            return new((int)answer.StatusCode, await answer.Content.ReadAsStringAsync(), null);
        }
    }

    [Fact]
    public async Task Every_kind_of_answer_bears_the_headers()
    {
        using var engineer = await host.Engineer();
        using var nobody = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false }) { BaseAddress = host.Address };
        using var form = new MultipartFormDataContent { { new StringContent("字"), "file", "字.txt" } };
        var file = (await engineer.PostAsync("/api/files", form).Done()).Id();
        (HttpClient Who, string Method, string Path, int Status)[] kinds =
        [
            (nobody, "GET", "/", 302),
            (nobody, "GET", "/sign-in.html", 200),
            (nobody, "GET", "/public/decisions", Page),
            (nobody, "GET", "/field/", Page),
            (nobody, "GET", "/assets/main.js", 200),
            (nobody, "GET", "/assets/none.js", 404),
            (nobody, "GET", "/health/live", 200),
            (nobody, "GET", "/api/sources", 401),
            (nobody, "POST", "/api/clues", 403),
            (engineer, "GET", "/sources", Page),
            (engineer, "GET", "/api/sources", 200),
            (engineer, "GET", "/api/sources/export", 200),
            (engineer, "GET", "/api/log/keys", 200),
            (engineer, "GET", $"/api/files/{file}", 200),
            (engineer, "GET", "/api/live", 200),
            (engineer, "GET", "/api/audit", 403),
            (engineer, "GET", "/api/nothing", 404),
            (engineer, "POST", "/api/sources", 400),
        ];
        foreach (var (who, method, path, status) in kinds)
        {
            using var request = new HttpRequestMessage(new HttpMethod(method), path) { Headers = { { "X-Forwarded-Proto", "https" } } };
            request.Content = method == "POST" ? JsonContent.Create(new { }) : null;
            using var answer = await who.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            ((int)answer.StatusCode).ShouldBeOneOf(status == Page ? [200, 503] : [status], path);
            var policy = Header(answer, "Content-Security-Policy").ShouldNotBeNull(path);
            policy.ShouldStartWith("default-src 'none';", customMessage: path);
            policy.ShouldContain("frame-ancestors 'none'", customMessage: path);
            policy.ShouldNotMatch(@"unsafe-|\*|https?:", path);
            policy.ShouldMatch("; sandbox$|script-src 'self'; style-src 'self';.* base-uri 'none';.* require-trusted-types-for 'script'$", path);
            Header(answer, "Strict-Transport-Security").ShouldBe("max-age=31536000; includeSubDomains", path);
            Header(answer, "X-Content-Type-Options").ShouldBe("nosniff", path);
            Header(answer, "Referrer-Policy").ShouldBe("no-referrer", path);
            Header(answer, "Cross-Origin-Opener-Policy").ShouldBe("same-origin", path);
            Header(answer, "Cross-Origin-Resource-Policy").ShouldBe("same-origin", path);
            Header(answer, "Permissions-Policy").ShouldBe("geolocation=(self), camera=(self), microphone=(self)", path);
            (Header(answer, "Server") ?? Header(answer, "Access-Control-Allow-Origin")).ShouldBeNull(path);
            if (path.StartsWith("/api/", StringComparison.Ordinal))
                answer.Headers.CacheControl.ShouldNotBeNull(path).NoStore.ShouldBeTrue(path);
        }
    }

    [Fact]
    public async Task Only_the_named_sites_may_embed_a_display()
    {
        using var nobody = host.Anonymous();
        using var display = await nobody.GetAsync("/public/embed/incineration/1");
        Header(display, "Content-Security-Policy")!.ShouldContain("; frame-ancestors https://www.example.test https://*.city.test:8443; ");
        Header(display, "Cross-Origin-Resource-Policy").ShouldBe("cross-origin");

        Sites(null).ShouldBe("*");
        Sites("none").ShouldBe("'none'");
        foreach (var wrong in new[] { "example.test", "https://example.test/page", "https://a.test; script-src *", "*, https://a.test" })
            Should.Throw<OptionsValidationException>(() => Sites(wrong)).Message.ShouldContain("无效");

        static string Sites(string? setting) =>
            EmbeddingSites.Read(new ConfigurationBuilder().AddInMemoryCollection([new("sites", setting)]).Build().GetSection("sites"));
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Markup_in_a_name_is_the_same_text_in_answers_tables_and_papers()
    {
        using var engineer = await host.Engineer();
        List<string> names =
        [
            .. from opening in new[] { "", "\">", "]]>", "</t></is></c>", "</w:t></w:r>" }
            from markup in new[] { "<b>粗</b>", "<!--", "&lt;&#0;&x;", "{{文号}}${1}" }
            select $"厂{opening}{markup}",
        ];
        foreach (var name in names)
        {
            var id = await engineer.NewEnterprise(name);
            var paper = Packages.Parts(await engineer.GetByteArrayAsync($"/api/sources/{id}/dossier"))["word/document.xml"];
            XDocument.Load(new MemoryStream(paper)).Root!.Value.ShouldContain(name);
        }
        (await engineer.GetFromJsonAsync<JsonElement>("/api/sources?size=200")).Each("items", "name").ShouldBe(names, ignoreOrder: true);
        foreach (var format in new[] { "xlsx", "csv" })
        {
            SheetReader
                .Read(new MemoryStream(await engineer.GetByteArrayAsync($"/api/sources/export?format={format}")))
                .Try(out var rows, out _)
                .ShouldBeTrue();
            names.Except(rows!.SelectMany(row => row.Cells)).ShouldBeEmpty(format);
        }
    }

    private static string? Header(HttpResponseMessage answer, string name) => answer.Headers.TryGetValues(name, out var values) ? values.Single() : null;
}
