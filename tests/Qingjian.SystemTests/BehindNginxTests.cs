using System.Net;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>The nginx sample of the manual, as it stands there.</summary>
[Trait("run", "long")]
public sealed class BehindNginxTests
{
    [Fact]
    public async Task People_sign_in_write_and_listen_through_the_sample_of_the_manual()
    {
        using var folder = await DemoFolder.Make();
        await using var host = HostProcess.Start(folder.Path, Ports.Free(), ["--Demo:Enabled=true"]);
        await host.Ready();
        await using var nginx = new Nginx(host);
        using var browser = nginx.Browser();

        HttpResponseMessage? opened = null;
        await Patience.Until(
            async () =>
            {
                try
                {
                    opened = await browser.PostAsJsonAsync("/api/session", new { name = "jianguan", password = "Qingjian-Demo-2026" });
                    return true;
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            "nginx answers"
        );
        opened!.StatusCode.ShouldBe(HttpStatusCode.OK, await opened.Content.ReadAsStringAsync());
        opened.Version.ShouldBe(HttpVersion.Version20);
        opened.Headers.GetValues("Set-Cookie").Single().ShouldContain("secure", Case.Insensitive);
        opened.Headers.Contains("Strict-Transport-Security").ShouldBeTrue();

        // An event arrives when it is written, not when a buffer is full.
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(10));
        using var live = await browser.GetAsync("/api/live", HttpCompletionOption.ResponseHeadersRead, limit.Token);
        using var events = new StreamReader(await live.Content.ReadAsStreamAsync(limit.Token));
        (await events.ReadLineAsync(limit.Token)).ShouldNotBeNull().ShouldContain("connected");

        // More than nginx takes by itself.
        using var record = new ByteArrayContent([.. "%PDF-1.7"u8, .. new byte[5 << 20]]);
        using var form = new MultipartFormDataContent { { record, "file", "record.pdf" } };
        var kept = await browser.PostAsync("/api/files", form);
        kept.StatusCode.ShouldBe(HttpStatusCode.OK, await kept.Content.ReadAsStringAsync());
    }
}
