using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Calls;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.Media;
using Qingjian.Platform.Operations.Health;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Tracks;

// Video calls, against a mock of the media server. The browser test video-call uses the real one.
public abstract partial class OutingTests
{
    private static readonly MediaOffer Offer = new("v=0\r\na=candidate:1 1 udp 1 192.0.2.1 9 typ host\r\na=mid:0\r\n");

    private string Calls => $"{At}/video-calls";

    [Fact]
    public async Task Without_the_media_server_officer_and_administrator_are_told_what_is_missing()
    {
        (await wang.Read("/api/media")).Text("missing").ShouldContain("系统设置 › 视频服务");
        (await wang.PostAsJsonAsync(Calls, new { }).Code()).ShouldBe("media-missing");
        (await Health()).ShouldBeEmpty();
        using var admin = await host.As(Role.SystemAdministrator);
        foreach (var (port, hosts) in new[] { (80, ""), (8189, "https://video.example"), (8189, "a']\nrtsp:true") })
            (await admin.PutAsJsonAsync("/api/settings/media", new MediaSettings.Request(0, true, port, hosts)).Code()).ShouldBe("media-setting");

        await using var media = await MediaStandIn.Start(host);
        (await Health()).Single().State.ShouldBe(HealthLevel.Sound);
        media.Global = new { later = true, laterQUICAddress = ":8899" };
        (await Health()).Single().Advice.ShouldNotBeNull().ShouldContain("不需要的端口（later :8899）");
        media.Down = true;
        (await Health()).Single().State.ShouldBe(HealthLevel.Faulty);
        (await admin.Read("/api/settings/media")).Text("advice").ShouldContain("未安装 MediaMTX");

        Task<IReadOnlyList<HealthPart>> Health() => host.InScope(scope => scope.GetRequiredService<MediaHealth>().CheckHealth(default));
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Only_the_officer_starts_a_call_and_only_who_answers_it_sees_him()
    {
        await using var media = await MediaStandIn.Start(host);
        using var leader = await host.As(Role.BureauLeader, name: "赵局长");
        using var offShift = await host.As(Role.MonitoringEngineer);
        (await lead.PostAsJsonAsync(Calls, new { })).IsSuccessStatusCode.ShouldBeFalse();
        var call = await Call();
        (await Incoming(lead)).Single().GetProperty("rings").GetBoolean().ShouldBeTrue();
        (await Incoming(offShift)).ShouldBeEmpty();
        (await Incoming(wang)).ShouldBeEmpty();
        (await offShift.PostAsJsonAsync($"{call}/answer", new { }).Code()).ShouldBe("not-found");
        (await wang.PostAsJsonAsync($"{call}/answer", new { }).Code()).ShouldBe("call-own");
        (await lead.PostAsJsonAsync($"{call}/receive", Offer).Code()).ShouldBe("call-of-others");

        await lead.PostAsJsonAsync($"{call}/answer", new { }).Done();
        (await lead.PostAsJsonAsync($"{call}/receive", Offer).Code()).ShouldBe("media-waiting");
        (await wang.PostAsJsonAsync($"{call}/send", new { }).Code()).ShouldBe("media-offer");
        var sent = (await wang.PostAsJsonAsync($"{call}/send", Offer).Done()).Text("session");
        media.Sessions[sent].Offer.ShouldBe("v=0\r\na=mid:0\r\n");
        var seen = (await lead.PostAsJsonAsync($"{call}/receive", Offer).Done()).Text("session");
        var spoken = (await lead.PostAsJsonAsync($"{call}/send", Offer).Done()).Text("session");
        media.Sessions[spoken].Path.ShouldEndWith("-desk");

        (await leader.PostAsJsonAsync($"{call}/answer", new { }).Code()).ShouldBe("call-answered");
        await leader.PostAsJsonAsync($"{call}/answer", new { takeOver = true }).Done();
        media.Sessions.Keys.ShouldBe([sent]);

        // Nobody renews this session, so the sweeps end it.
        await leader.PostAsJsonAsync($"{call}/receive", Offer).Done();
        for (var sweep = 0; sweep < MediaSessions.SweepsAllowed; sweep++)
        {
            await wang.PostAsJsonAsync($"{call}/send", new { session = sent }).Done();
            (await lead.PostAsJsonAsync($"{call}/receive", new { session = seen }).Code()).ShouldBe("call-of-others");
            (await leader.PostAsJsonAsync($"{call}/receive", new { session = sent }).Code()).ShouldBe("media-interrupted");
            await host.Services.GetRequiredService<MediaSessions>().Sweep(default);
        }
        media.Sessions.Keys.ShouldBe([sent]);

        await leader.PostAsync($"{call}/end", null).Done();
        await wang.PostAsync($"{call}/end", null).Done();
        media.Sessions.ShouldBeEmpty();
        (await wang.PostAsJsonAsync($"{call}/send", Offer).Code()).ShouldBe("call-ended");
        (await Lines()).ShouldContain("视频连线结束：赵局长挂断");
        (await Incoming(lead)).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_call_outlasts_a_short_loss_of_the_network_and_shows_as_missed_after_a_long_one()
    {
        await using var media = await MediaStandIn.Start(host);
        var call = await Call();
        await After(2);
        (await Is("rings"), await Is("silent"), await Is("missed")).ShouldBe((false, true, false));
        await wang.PostAsJsonAsync($"{call}/send", Offer).Done();
        await After(5);
        (await Is("silent"), await Is("missed")).ShouldBe((false, false));
        (await Call()).ShouldBe(call);
        (await Is("rings")).ShouldBeTrue();

        media.Sessions.Clear();
        await After(1);
        await After(5);
        (await Is("missed")).ShouldBeTrue();
        (await Lines()).ShouldContain("视频连线结束：信号中断超过5分钟，无人接听");

        await wang.PostAsJsonAsync($"{await Call()}/send", Offer).Done();
        (await Is("missed")).ShouldBeFalse();
        await After(120);
        media.Sessions.ShouldBeEmpty("a forgotten camera is switched off");

        async Task<bool> Is(string what) => (await Incoming(lead)).Single().GetProperty(what).GetBoolean();
        Task After(int minutes)
        {
            host.Clock.Advance(TimeSpan.FromMinutes(minutes));
            return Run<WatchCalls>();
        }
    }

    [Fact]
    public async Task The_clip_around_a_mark_waits_for_the_media_server_and_goes_into_the_bundle_of_the_record()
    {
        await using var media = await MediaStandIn.Start(host);
        var (record, call) = (await scene.Arrived(wang, id), await Call());
        var mark = (await wang.PostAsync($"{call}/marks", null).Done()).Id();
        (await wang.PostAsync($"{call}/marks", null).Done()).Id().ShouldBe(mark);
        media.Recorded.AddRange([new(Now.AddSeconds(-30), Now.AddSeconds(-20)), new(Now.AddSeconds(-5), Now.AddSeconds(15))]);
        (await Cut(10)).GetProperty("waits").GetBoolean().ShouldBeTrue("its end is not recorded yet");
        media.Down = true;
        (await Cut(60)).GetProperty("waits").GetBoolean().ShouldBeTrue();
        media.Down = false;
        await Cut(30);
        var kept = await Cut(30);
        (kept.Text("fault"), kept.GetProperty("clips").GetArrayLength()).ShouldBe(("录像不连续，分为2段。", 2));
        var file = $"/api/files/{kept.Each("clips", "fileId")[0]}";
        using var reviewer = await host.As(Role.LegalReviewer);
        using var elsewhere = await host.As(Role.EnforcementLead, "611026");
        (await reviewer.GetByteArrayAsync(file)).ShouldBe(MediaStandIn.Film);
        (await elsewhere.GetAsync(file).Code()).ShouldBe("not-found");

        var said = new DescribeCallMark.Request(kept.GetProperty("version").GetInt64(), "雨水口", "拍的是邻厂");
        (await reviewer.PutAsJsonAsync($"{Calls}/marks/{mark}", said).Code()).ShouldBe("call-of-others");
        await lead.PutAsJsonAsync($"{Calls}/marks/{mark}", said).Done();
        (await wang.PutAsJsonAsync($"{Calls}/marks/{mark}", said).Code()).ShouldBe("changed-by-other");
        (await Cut(0)).Text("withdrawnFor").ShouldBe("拍的是邻厂");
        using var bundle = new ZipArchive(new MemoryStream(await lead.GetByteArrayAsync($"/api/evidence/inspection/{record}/bundle")));
        bundle.Entries.Select(entry => Convert.ToHexStringLower(SHA256.HashData(entry.Open()))).ShouldContain(kept.Each("clips", "sha256")[0]);

        media.Recorded.Clear();
        await wang.PostAsync($"{call}/marks", null).Done();
        await wang.PostAsync($"{call}/end", null).Done();
        (await Cut(30)).Text("fault").ShouldContain("未录到");

        async Task<JsonElement> Cut(int secondsLater)
        {
            host.Clock.Advance(TimeSpan.FromSeconds(secondsLater));
            await Run<KeepCallClips>();
            return (await lead.Read(Calls)).GetProperty("calls")[0].GetProperty("marks").EnumerateArray().Last();
        }
    }

    [Fact]
    public async Task A_mark_whose_clip_fails_does_not_hold_up_later_ones()
    {
        await using var media = await MediaStandIn.Start(host);
        var call = await Call();
        var faulty = (await wang.PostAsync($"{call}/marks", null).Done()).Id();
        media.GarbledBefore = Now;
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        await wang.PostAsync($"{call}/marks", null).Done();
        await wang.PostAsync($"{call}/end", null).Done();
        media.Recorded.Add(new(Now.AddSeconds(-30), Now.AddSeconds(15)));
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        await Should.ThrowAsync<ArgumentOutOfRangeException>(() => Run<KeepCallClips>());
        (await WithoutClip()).ShouldBe([faulty]);

        media.GarbledBefore = null;
        await Run<KeepCallClips>();
        (await WithoutClip()).ShouldBeEmpty();

        async Task<List<string>> WithoutClip()
        {
            var marks = (await lead.Read(Calls)).GetProperty("calls")[0].GetProperty("marks");
            marks.GetArrayLength().ShouldBe(2);
            return [.. marks.EnumerateArray().Where(mark => mark.GetProperty("clips").GetArrayLength() == 0).Select(mark => mark.Id())];
        }
    }

    [Fact]
    public async Task The_recording_of_a_call_is_deleted_after_a_day_although_video_was_switched_off()
    {
        var recordings = Directory.CreateDirectory(Path.Combine(host.Folder, "media/recordings"));
        foreach (var (path, hours) in new[] { ("call-1-field", 25), ("call-2-field", 23), ("camera-1", 25) })
            recordings.CreateSubdirectory(path).LastWriteTimeUtc = Now.AddHours(-hours).UtcDateTime;
        await Run<EraseCallRecordings>();
        recordings.GetDirectories().Select(each => each.Name).ShouldBe(["call-2-field", "camera-1"], ignoreOrder: true);
    }

    private async Task<string> Call() => $"{Calls}/{(await wang.PostAsJsonAsync(Calls, new StartCall.Request(109.9, 33.8)).Done()).Id()}";

    private async Task<List<JsonElement>> Incoming(HttpClient who) =>
        [.. (await who.Read("/api/video-calls")).GetProperty("calls").EnumerateArray().Where(call => call.Text("taskId") == id)];
}
