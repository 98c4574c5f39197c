using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.Places;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Settings;

/// <summary>Against a mock that answers as 天地图 is reported to; the real service is never called.</summary>
[Trait("run", "full")]
[Drives(typeof(MapSettings))]
public sealed class MapSettingTests(MapSettingTests.WithTiles host) : IClassFixture<MapSettingTests.WithTiles>
{
    private const string Key = "0123456789abcdef0123456789abcdef";
    private static readonly byte[] Tile = [0x89, 0x50, 0x4E, 0x47];

    public sealed class WithTiles() : HostFixture(StorageKind.Embedded)
    {
        public string Service { get; } = $"http://127.0.0.1:{Ports.Free()}";
        public string? Networks { get; set; }

        protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
            Networks is null ? [new("Map:Tianditu", Service)] : [new("Map:Tianditu", Service), new("Map:Networks", Networks)];
    }

    [Fact]
    public async Task A_map_is_tried_before_it_is_taken_and_its_key_stays_on_the_server()
    {
        var asked = new ConcurrentQueue<string>();
        await using var service = await Serve(asked);
        var own = new
        {
            name = "市政务地图",
            address = host.Service + "/own/{z}/{x}/{y}?tk={key}",
            names = "",
            projection = "EPSG:4490",
            firstLevel = 1,
            lastLevel = 17,
            levelShift = 0,
        };
        using (var admin = await host.As(Role.SystemAdministrator))
        {
            (await admin.Set("map", new { kind = "tianditu", key = "太短" }).Code()).ShouldBe("base-map-key");
            (await admin.Set("map", new { kind = "tianditu", key = new string('f', 32) }).Refused()).Problem.ToString().ShouldContain("base-map-untried");
            var tried = await admin
                .PostAsJsonAsync(
                    "/api/settings/map/try",
                    new
                    {
                        version = 0,
                        kind = "tianditu",
                        key = $" {Key}\n",
                    }
                )
                .Done();
            tried.Text("picture").ShouldBe($"data:image/png;base64,{Convert.ToBase64String(Tile)}");
            asked.Last().ShouldContain("TILEMATRIX=3&TILEROW=3&TILECOL=6");
            (await admin.Read("/api/base-maps")).GetArrayLength().ShouldBe(0, "a try stores nothing");

            await admin.Set("map", new { kind = "tianditu", key = Key }).Done();
            await admin.Set("map", new { kind = "tianditu", attribution = "天地图 审图号" }).Done();
            (await admin.Read("/api/base-maps")).EnumerateArray().Select(map => map.Text("attribution")).ShouldBe(["天地图 审图号", "天地图 审图号"]);
            (await admin.GetByteArrayAsync("/api/base-maps/1/1/5/12/25")).ShouldBe(Tile);
            asked.Last().ShouldStartWith("/cia_w/wmts");
            (await host.InDatabase() + (await admin.Read("/api/settings/map"))).ShouldNotContain(Key);

            asked.Clear();
            (await admin.Set("map", new { kind = "own", service = own }).Code()).ShouldBe("base-map-key", "a key does not follow to another address");
            (
                await admin
                    .Set(
                        "map",
                        new
                        {
                            kind = "own",
                            key = Key,
                            service = own,
                        }
                    )
                    .Code()
            ).ShouldBe("base-map-untried");
            await admin
                .Set(
                    "map",
                    new
                    {
                        kind = "own",
                        key = Key,
                        service = own,
                        untried = true,
                    }
                )
                .Done();
            (await admin.GetAsync("/api/base-maps/0/0/1/0/1").Refused()).Status.ShouldBe(502);
            asked.ShouldBeEmpty("the machine itself is called only where the operator has listed it");
        }
        host.Networks = "127.0.0.1";
        await host.Restart();
        using var again = await host.As(Role.SystemAdministrator);
        await again.Set("map", new { kind = "own", service = own }).Done();
        asked.ShouldHaveSingleItem().ShouldBe($"/own/1/1/0?tk={Key}");
        (await again.Read("/api/base-maps")).EnumerateArray().ShouldHaveSingleItem().Text("projection").ShouldBe("EPSG:4490");
    }

    private async Task<WebApplication> Serve(ConcurrentQueue<string> asked)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls(host.Service);
        builder.Services.AddRoutingCore();
        var service = builder.Build();
        service.Run(http =>
        {
            asked.Enqueue($"{http.Request.Path}{http.Request.QueryString}");
            if (http.Request.Query["tk"] == Key)
                return TypedResults.Bytes(Tile, "image/png").ExecuteAsync(http);
            http.Response.StatusCode = StatusCodes.Status403Forbidden;
            return Task.CompletedTask;
        });
        await service.StartAsync();
        return service;
    }
}
