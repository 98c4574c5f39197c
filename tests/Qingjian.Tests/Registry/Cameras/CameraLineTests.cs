using System.Net;
using Microsoft.Extensions.Options;
using Qingjian.Registry.Cameras;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Cameras;

public sealed class CameraLineTests
{
    private const string Rtsp = "RTSP/1.0 200 OK\r\nCSeq: 1\r\nPublic: OPTIONS, DESCRIBE\r\n\r\n",
        Closed = "HTTP/1.1 401 Unauthorized\r\nContent-Length: 0\r\nConnection: close\r\n\r\n",
        Elsewhere = "HTTP/1.1 302 Found\r\nLocation: /other\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    [Fact]
    public async Task Whoever_answers_is_there_and_silence_is_cut_short()
    {
        var line = Line("127.0.0.1");
        using var film = new MockCamera(Rtsp);
        using var page = new MockCamera(Closed);
        (await line.CheckReachable($"rtsp://{film.Address}/live", default)).ShouldBe("");
        (await line.CheckReachable($"http://{page.Address}/live", default)).ShouldBe("");
        (await line.CheckReachable($"rtsp://{page.Address}/live", default)).ShouldBe("对方不是视频服务");
        (await line.CheckReachable($"https://{page.Address}/live", default)).ShouldStartWith("无法建立加密连接");
        film.Silent = true;
        (await line.CheckReachable($"rtsp://{film.Address}/live", default)).ShouldBe("3秒内未应答");
        page.Dispose();
        (await line.CheckReachable($"http://{page.Address}/live", default)).ShouldBe("无法连接");
    }

    [Fact]
    public async Task Only_a_picture_of_sensible_size_is_taken()
    {
        var line = Line("127.0.0.1");
        using var page = MockCamera.Web("<html>登录</html>"u8.ToArray());
        using var nothing = MockCamera.Web([]);
        using var giant = MockCamera.Web([0xFF, 0xD8, 0xFF, .. new byte[6 << 20]]);
        foreach (var camera in new[] { page, nothing, giant })
            (await line.FetchPicture($"http://{camera.Address}/now.jpg", null, default)).Fault.ShouldContain("不是图片");
        using var closed = new MockCamera(Closed);
        (await line.FetchPicture($"http://{closed.Address}/now.jpg", null, default)).Fault.ShouldBe("需要账号");
        // A redirect is not followed.
        using var elsewhere = new MockCamera(Elsewhere);
        (await line.FetchPicture($"http://{elsewhere.Address}/now.jpg", null, default)).Fault.ShouldBe("对方拒绝（302）");
        elsewhere.Calls.ShouldBe(1);
    }

    // The example of RFC 7616, 3.9.1.
    [Theory]
    [InlineData("MD5", "8ca523f5e9506fed4657c9700eebdbec")]
    [InlineData("SHA-256", "753927fa0e85d155564e2e272a28d1802ca10daf4496794697cf8db5856cb6c1")]
    public void Digest_gives_the_response_of_the_standard(string algorithm, string response) =>
        new CameraLogin("1", "Mufasa", "Circle of Life", false)
            .AnswerDigest(
                $"Digest realm=\"http-auth@example.org\", qop=\"auth, auth-int\", algorithm={algorithm}, "
                    + "nonce=\"7ypf/xlj9XXwfDPEoM4URrv/xwf94BcCAzFZH4GiTo0v\"",
                "GET",
                "/dir/index.html",
                "f2/wE4q74E6zIJEtWaHKaf5wv/H5QzzpXusqGemxURZJ"
            )
            .ShouldNotBeNull()
            .ShouldContain($"response=\"{response}\"");

    [Fact]
    public async Task A_password_goes_in_plain_text_only_where_that_was_allowed()
    {
        var line = Line("127.0.0.1");
        using var camera = MockCamera.Rtsp("H264", "secret");
        camera.OnlyBasic = true;
        (await line.Probe($"rtsp://{camera.Address}/live", new("1", "admin", "secret", false), default)).Fault.ShouldContain("明文");
        camera.Logins.ShouldBeEmpty();
        (await line.Probe($"rtsp://{camera.Address}/live", new("2", "admin", "secret", true), default)).ShouldBe(new("", "H264"));
        new CameraLogin("3", "admin", "secret", false).Answer(["Basic realm=x"], "GET", "/", encrypted: true).ShouldStartWith("Basic ");
    }

    [Fact]
    public async Task A_rejected_password_is_tried_once_in_half_an_hour()
    {
        var clock = new SettableClock(DateTimeOffset.UnixEpoch);
        var line = Line("127.0.0.1", clock);
        using var camera = MockCamera.Rtsp("H264", "secret");
        for (var look = 0; look < 12; look++, clock.Advance(TimeSpan.FromMinutes(5)))
            (await line.Probe($"rtsp://{camera.Address}/live", new("1", "admin", "wrong", false), default)).Fault.ShouldBe("需要账号：账号或密码不正确");
        camera.Logins.Count.ShouldBe(2);
    }

    [Theory]
    [InlineData("")]
    [InlineData("192.0.2.0/24")]
    [InlineData("64.0.0.0/2")]
    public async Task An_address_that_nobody_allowed_is_not_called(string networks)
    {
        var line = Line(networks);
        using var camera = new MockCamera(Closed);
        foreach (var scheme in new[] { "rtsp", "http" })
            (await line.CheckReachable($"{scheme}://{camera.Address}/live", default)).ShouldBeNull();
        (await line.FetchPicture($"http://{camera.Address}/now.jpg", null, default)).Fault.ShouldContain("网段");
        (await line.Probe($"rtsp://{camera.Address}/live", null, default)).Fault.ShouldContain("网段");
        (await line.Source($"rtsp://{camera.Address}/live", null, default)).ShouldBeNull();
        camera.Calls.ShouldBe(0);
    }

    [Theory]
    [InlineData("10.20.0.0/16, 10.5.0.7", "10.20.3.4", true)]
    [InlineData("10.20.0.0/16, 10.5.0.7", "10.5.0.8", false)]
    [InlineData("127.0.0.1", "127.0.0.1", true)]
    [InlineData("127.0.0.1", "127.0.0.2", false)]
    [InlineData("0.0.0.0/1", "127.0.0.1", false)]
    [InlineData("::/1", "::1", false)]
    public void The_machine_itself_must_be_allowed_by_name(string networks, string address, bool allowed) =>
        new CameraOptions { Networks = networks }
            .Allows(IPAddress.Parse(address))
            .ShouldBe(allowed);

    private static CameraLine Line(string networks, TimeProvider? clock = null) =>
        new(Options.Create(new CameraOptions { Networks = networks, AnswerSeconds = 3 }), clock ?? TimeProvider.System);
}
