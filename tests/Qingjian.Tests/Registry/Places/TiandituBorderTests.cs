using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Home;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Places;

/// <summary>An installation whose 天地图 is a mock on this machine.</summary>
public sealed class TiandituHost() : HostFixture(StorageKind.Embedded)
{
    public string Service { get; } = $"http://127.0.0.1:{Ports.Free()}/";

    protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
        [
            new("Map:Base:0:Name", "天地图"),
            new("Map:Base:0:Key", "our-key"),
            new("Map:Base:0:Address", Service + "{z}/{x}/{y}"),
            new("Map:Borders:Address", Service + "v2/administrative"),
            new("Map:Borders:Networks", "127.0.0.1"),
        ];
}

/// <summary>The mock answers as the service is described; the service itself was not tried.</summary>
[Trait("run", "full")]
public sealed class TiandituBorderTests : IClassFixture<TiandituHost>, IDisposable
{
    private readonly TiandituHost host;
    private readonly HttpListener service = new();
    private readonly List<string> asked = [];
    private Func<string, (int Status, string Body)> answer = District;

    public TiandituBorderTests(TiandituHost host)
    {
        this.host = host;
        service.Prefixes.Add(host.Service);
        service.Start();
        _ = Serve();
    }

    [Fact]
    public async Task Each_county_is_asked_for_and_what_the_service_lacks_or_refuses_is_said()
    {
        using var admin = await host.As(Role.SecurityAdministrator, "000000");
        await admin.PutAsJsonAsync("/api/place", new { division = "640200" }).Done();
        Task<HttpResponseMessage> Load() => admin.PostAsync("/api/place/borders/tianditu", null);

        var preview = await Load().Done();
        asked[0].ShouldBe("/v2/administrative?keyword=156640202&childLevel=0&extensions=true&tk=our-key");
        preview.Each("shapes", "division").ShouldBe(["640202", "640205"]);
        (preview.GetProperty("asksDatum").GetBoolean(), preview.GetProperty("notes")[0].GetString()).ShouldBe(
            (false, "天地图未返回平罗县的边界，可以另用文件导入。")
        );
        await OwnBorderTests.Store(admin, ("640202", preview.GetProperty("shapes")[0])).Done();
        host.Services.GetRequiredService<IDivisions>().Locate(106.4, 39.01).ShouldBe("640202");

        foreach (
            var (status, body, code) in new[]
            {
                (403, """{"code":301013,"msg":"权限类型错误"}""", "tianditu-key-kind"),
                (200, """{"code":301001,"msg":"非法key"}""", "tianditu-key"),
                (418, "<html>", "tianditu-key"),
                (429, "", "tianditu-quota"),
                (200, "<html>", "tianditu-unreadable"),
                (200, """{"status":200,"data":{"district":[]}}""", "tianditu-empty"),
            }
        )
        {
            answer = _ => (status, body);
            var (_, problem) = await Load().Refused();
            problem.Text("code").ShouldBe(code);
            problem.ToString().ShouldNotContain("our-key");
        }

        // Without a key, and where the mock's address is not listed, nothing is called.
        asked.Clear();
        Division[] wanted = [new("640202", "大武口区", "640200", "county")];
        var unlisted = Options.Create(new BorderServiceOptions { Address = host.Service });
        (await new TiandituBorders(Options.Create(new MapOptions()), unlisted).Fetch(wanted, default)).Try(out _, out var why).ShouldBeFalse();
        why.Code.ShouldBe("tianditu-no-key");
        (await new TiandituBorders(host.Services.GetRequiredService<IOptions<MapOptions>>(), unlisted).Fetch(wanted, default))
            .Try(out _, out why)
            .ShouldBeFalse();
        why.Message.ShouldContain("不在允许连接的范围内");
        asked.ShouldBeEmpty();
    }

    public void Dispose() => service.Close();

    private static (int, string) District(string gb)
    {
        var boundary = gb == "156640221" ? "" : "MULTIPOLYGON(((106.2 39,106.5 39,106.5 39.2,106.2 39)))";
        return (
            200,
            JsonSerializer.Serialize(
                new
                {
                    status = 200,
                    message = "成功",
                    data = new
                    {
                        district = new[]
                        {
                            new
                            {
                                gb,
                                boundary,
                                level = 2,
                            },
                        },
                    },
                }
            )
        );
    }

    private async Task Serve()
    {
        while (service.IsListening)
        {
            HttpListenerContext call;
            try
            {
                call = await service.GetContextAsync();
            }
            catch (Exception closed) when (closed is HttpListenerException or ObjectDisposedException)
            {
                return;
            }
            asked.Add(call.Request.RawUrl!);
            (call.Response.StatusCode, var body) = answer(call.Request.QueryString["keyword"]!);
            call.Response.Close(Encoding.UTF8.GetBytes(body), willBlock: true);
        }
    }
}
