using System.Net;
using System.Text;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Qingjian.Registry;
using Qingjian.Registry.Places;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Places;

/// <summary>Base maps against a small tile service of their own on this machine.</summary>
public sealed class FetchTilesTests : IDisposable
{
    private static readonly byte[] Picture = [0x89, 0x50, 0x4E, 0x47, 1, 2, 3];

    private readonly HttpListener service = new();
    private readonly Log log = new();
    private readonly List<string> asked = [];
    private readonly string address = $"http://127.0.0.1:{Ports.Free()}/";
    private readonly SettableClock clock = new(new DateTimeOffset(2026, 11, 18, 2, 0, 0, TimeSpan.Zero));
    private volatile bool down;

    public FetchTilesTests()
    {
        service.Prefixes.Add(address);
        service.Start();
        _ = Serve();
    }

    [Fact]
    public async Task A_tile_is_asked_with_key_and_place_and_comes_as_it_is()
    {
        var map = Map("good?LAYER=vec&TILEMATRIX={z}&TILEROW={y}&TILECOL={x}&tk={key}");
        map.LevelShift = -2;
        using var tiles = Tiles(map);
        (await tiles.GetTile(map, map.Address, 9, 412, 205, default)).Picture.ShouldBe(Picture);
        asked.ShouldHaveSingleItem().ShouldBe("/good?LAYER=vec&TILEMATRIX=7&TILEROW=205&TILECOL=412&tk=a%26b");
    }

    [Theory]
    [InlineData("none", false)]
    [InlineData("empty", false)]
    [InlineData("refuses", true)]
    [InlineData("says-no-in-words", true)]
    [InlineData("elsewhere", true)]
    [InlineData("slow", true)]
    public async Task What_is_no_picture_is_a_gap_and_never_an_exception(string kind, bool failed)
    {
        var map = Map(kind + "?{z}{x}{y}");
        using var tiles = Tiles(map);
        var tile = await tiles.GetTile(map, map.Address, 1, 0, 0, default);
        (tile.Picture, tile.Failed).ShouldBe((null, failed));
    }

    [Fact]
    public async Task A_service_that_keeps_failing_is_left_alone_for_half_a_minute()
    {
        var map = Map("refuses?{z}{x}{y}");
        using var tiles = Tiles(map);
        for (var time = 0; time < 8; time++)
            (await tiles.GetTile(map, map.Address, 1, 0, 0, default)).Failed.ShouldBeTrue();
        asked.Count.ShouldBe(5);
        clock.Advance(TimeSpan.FromSeconds(31));
        await tiles.GetTile(map, map.Address, 1, 0, 0, default);
        asked.Count.ShouldBe(6);
    }

    [Fact]
    public async Task A_map_fails_alone_and_with_the_reason_of_its_service()
    {
        var (refused, imagery) = (Map("refuses?{z}{x}{y}"), Map("imagery?{z}{x}{y}"));
        using var tiles = Tiles(refused);
        for (var time = 0; time < 8; time++)
            (await tiles.GetTile(refused, refused.Address, 1, 0, 0, default)).Why.ShouldEndWith("对方答复：301012 权限类型错误 请更换 …");
        (await tiles.GetTile(imagery, imagery.Address, 1, 0, 0, default)).Type.ShouldBe("image/jpeg");
        tiles.FindLastFault(imagery).ShouldBeNull();
        log.Lines.ShouldHaveSingleItem().ShouldEndWith(tiles.FindLastFault(refused).ShouldNotBeNull());
    }

    [Theory]
    [InlineData(418, "<html><title>访问被拦截</title></html>", "对方答复：访问被拦截")]
    [InlineData(400, "<ows:Exception><ows:ExceptionText>No such layer</ows:ExceptionText></ows:Exception>", "对方答复：No such layer")]
    [InlineData(403, "bad token pasted-key", "对方答复：bad token …")]
    [InlineData(500, "{broken", "请稍后再试。")]
    public void The_reason_is_read_from_any_form_and_never_shows_a_key(int status, string body, string end)
    {
        foreach (var encoding in new[] { Encoding.UTF8, Qingjian.Vocabulary.EncodedText.Gb18030 })
            TileAnswer.Read((HttpStatusCode)status, encoding.GetBytes(body), new($"{address}1?tk=pasted-key"), "").Why.ShouldEndWith(end);
    }

    [Fact]
    public async Task A_tile_is_fetched_once_a_week_and_outlasts_its_service()
    {
        var map = Map("good?{z}{x}{y}");
        using var tiles = Tiles(map);
        await Task.WhenAll(One(), One());
        await One();
        asked.Count.ShouldBe(1);
        clock.Advance(TimeSpan.FromDays(8));
        await One();
        asked.Count.ShouldBe(2);
        clock.Advance(TimeSpan.FromDays(8));
        down = true;
        (await One()).Picture.ShouldBe(Picture);
        tiles.FindLastFault(map).ShouldNotBeNull();

        Task<FetchTiles.Tile> One() => tiles.GetTile(map, map.Address, 1, 0, 0, default);
    }

    [Fact]
    public async Task The_cache_keeps_to_its_size()
    {
        var map = Map("imagery?{z}{x}{y}");
        using var tiles = Tiles(map, megabytes: 1);
        for (var column = 0; column < 10; column++)
            (await tiles.GetTile(map, map.Address, 5, column, 0, default)).Picture.ShouldNotBeNull();
        down = true;
        var again = await Task.WhenAll(Enumerable.Range(0, 10).Select(column => tiles.GetTile(map, map.Address, 5, column, 0, default)));
        again.Count(tile => tile.Picture is not null).ShouldBeLessThanOrEqualTo(3);
    }

    public void Dispose() => service.Close();

    private BaseMapOptions Map(string path) =>
        new()
        {
            Name = "测试底图",
            Address = address + path,
            Key = "a&b",
        };

    private FetchTiles Tiles(BaseMapOptions map, int megabytes = 64)
    {
        map.CheckSettings().ShouldBeNull();
        return new(
            Options.Create(
                new MapOptions { Patience = TimeSpan.FromSeconds(map.Address.Contains("slow", StringComparison.Ordinal) ? 2 : 60), CacheMegabytes = megabytes }
            ),
            clock,
            log
        );
    }

    private sealed class Log : ILogger<FetchTiles>
    {
        public List<string> Lines { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        void ILogger.Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Lines.Add(formatter(state, exception));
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
            _ = Answer(call);
        }
    }

    private async Task Answer(HttpListenerContext call)
    {
        var answer = call.Response;
        byte[] body = [];
        switch (down ? "/refuses" : call.Request.Url!.AbsolutePath)
        {
            case "/good":
                (answer.ContentType, body) = ("image/png", Picture);
                break;
            case "/empty":
                answer.ContentType = "image/png";
                break;
            case "/none":
                answer.StatusCode = 404;
                break;
            case "/refuses":
                (answer.StatusCode, body) = (403, Encoding.UTF8.GetBytes("""{"msg":"权限类型错误","resolve":"请更换 a&b","code":301012}"""));
                break;
            case "/imagery" when call.Request.UserAgent == "Qingjian":
                (answer.ContentType, body) = ("image/jpg", [0xFF, 0xD8, 0xFF, .. new byte[300_000]]);
                break;
            case "/says-no-in-words":
                (answer.ContentType, body) = ("image/png", Encoding.UTF8.GetBytes("权限类型错误"));
                break;
            case "/elsewhere":
                answer.Redirect("/good");
                break;
            default:
                await Task.Delay(TimeSpan.FromSeconds(4));
                break;
        }
        try
        {
            answer.ContentLength64 = body.Length;
            await answer.OutputStream.WriteAsync(body);
            answer.Close();
        }
        catch (Exception gone) when (gone is HttpListenerException or ObjectDisposedException or IOException) { }
    }
}
