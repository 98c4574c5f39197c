using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.Media;

namespace Qingjian.Tests.Fixtures;

/// <summary>A mock of the HTTP interfaces of MediaMTX, which the host uses until it is disposed of. It carries no pictures.</summary>
internal sealed class MediaStandIn(HostFixture host) : IAsyncDisposable
{
    private WebApplication app = null!;

    internal sealed record Session(string Id, string Path, string Query, bool Sends, string Offer);

    public static byte[] Film { get; } = File.ReadAllBytes(Path.Combine(HostFixture.Repository, "tests/Qingjian.Tests/Platform/Files/testdata/h264.mp4"));
    public ConcurrentDictionary<string, Session> Sessions { get; } = new();

    /// <summary>What it claims to have recorded of any path; each span yields <see cref="Film"/>.</summary>
    public List<RecordedSpan> Recorded { get; } = [];

    /// <summary>The source of each path that it was told to fetch.</summary>
    public ConcurrentDictionary<string, string> Pulled { get; } = new();
    public bool Down { get; set; }

    /// <summary>Its global settings.</summary>
    public object Global { get; set; } = new
    {
        api = true,
        apiAddress = ":9995",
        moq = false,
        moqQUICAddress = ":8893",
    };

    /// <summary>Asked for recordings that start before this, it names a length that no date can hold.</summary>
    public DateTimeOffset? GarbledBefore { get; set; }

    private MediaOptions Options => host.Services.GetRequiredService<IOptions<MediaOptions>>().Value;

    public static async Task<MediaStandIn> Start(HostFixture host)
    {
        var (mock, port) = (new MediaStandIn(host), Ports.Free(3));
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls([.. Enumerable.Range(port, 3).Select(each => $"http://127.0.0.1:{each}")]);
        mock.app = builder.Build();
        mock.app.Run(async http => await (await mock.Answer(http)).ExecuteAsync(http));
        await mock.app.StartAsync();
        await mock.Switch(true);
        mock.Options.ControlPort = port;
        return mock;
    }

    public async ValueTask DisposeAsync()
    {
        await Switch(false);
        await app.DisposeAsync();
    }

    private async Task Switch(bool enabled)
    {
        using var admin = await host.As(Role.SystemAdministrator);
        var version = (await admin.Read("/api/settings/media")).GetProperty("state").GetProperty("version").GetInt64();
        await admin
            .PutAsJsonAsync(
                "/api/settings/media",
                new
                {
                    version,
                    enabled,
                    port = 8189,
                    hosts = "",
                }
            )
            .Done();
    }

    private async Task<IResult> Answer(HttpContext http)
    {
        if (Down)
            return Results.StatusCode(500);
        if (http.Request.Headers.Authorization != $"Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes($"qingjian:{Options.Password}"))}")
            return Results.StatusCode(401);
        var senders = Sessions.Values.Where(session => session.Sends).ToList();
        return ((MediaPort)(http.Connection.LocalPort - Options.ControlPort), http.Request.Path.Value![1..].Split('/')) switch
        {
            (MediaPort.Control, ["v3", "info"]) => Results.Ok(),
            (MediaPort.Control, ["v3", "config", "global", "get"]) => Results.Json(Global),
            (MediaPort.Control, ["v3", "paths", "list"]) => Results.Json(new { items = senders.Select(each => new MediaStream(each.Path, true, ["H264"], 1)) }),
            (MediaPort.Control, ["v3", "paths", "get", var path]) when Pulled.ContainsKey(path) => Results.Ok(),
            (MediaPort.Control, ["v3", "config", "paths", "list"]) => Results.Json(
                new { items = Pulled.Select(each => new { name = each.Key, source = each.Value }) }
            ),
            (MediaPort.Control, ["v3", "config", "paths", "replace", var path]) => Results.Ok(
                Pulled[path] = (await http.Request.ReadFromJsonAsync<PulledStream>())!.Source
            ),
            (MediaPort.Control, ["v3", "config", "paths", "delete", var path]) when Pulled.TryRemove(path, out _) => Results.Ok(),
            (MediaPort.Control, ["v3", "webrtcsessions", "list"]) => Results.Json(new { items = Sessions.Values }),
            (MediaPort.Control, ["v3", "webrtcsessions", "kick", var id]) when Sessions.TryRemove(id, out _) => Results.Ok(),
            (MediaPort.Playback, ["list"]) when DateTimeOffset.Parse(http.Request.Query["start"].ToString(), CultureInfo.InvariantCulture) < GarbledBefore =>
                Results.Json(new[] { new { start = GarbledBefore, duration = 1e18 } }),
            (MediaPort.Playback, ["list"]) when Recorded.Count > 0 => Results.Json(
                Recorded.Select(span => new { start = span.From, duration = (span.To - span.From).TotalSeconds })
            ),
            (MediaPort.Playback, ["get"]) => Results.Bytes(Film, "video/mp4"),
            (MediaPort.Signalling, [var path, "whip"]) => await Open(http, path, sends: true),
            (MediaPort.Signalling, [var path, "whep"]) when Pulled.ContainsKey(path) || senders.Exists(each => each.Path == path) => await Open(
                http,
                path,
                sends: false
            ),
            _ => Results.NotFound(),
        };
    }

    private async Task<IResult> Open(HttpContext http, string path, bool sends)
    {
        using var offer = new StreamReader(http.Request.Body);
        var session = new Session(Guid.NewGuid().ToString(), path, http.Request.QueryString.Value![1..], sends, await offer.ReadToEndAsync());
        (Sessions[session.Id], http.Response.Headers["ID"]) = (session, session.Id);
        return Results.Text("v=0\r\n", "application/sdp", statusCode: 201);
    }
}
