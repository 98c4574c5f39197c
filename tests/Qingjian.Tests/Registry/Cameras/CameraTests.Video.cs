using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using ImageMagick;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Monitoring.Supervision.DutyDesk;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Cameras;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Cameras;

// Accounts, live pictures and clips, against mocks of the camera and of the media server.
[Drives(typeof(SetUpCameras), typeof(PlayCamera), typeof(ClipEndpoints), typeof(CameraSettings))]
public abstract partial class CameraTests
{
    private const string Password = "p@ss#1 密";

    [Fact]
    public Task A_password_is_sealed_and_never_follows_a_changed_address() =>
        Allowed(async scope =>
        {
            using var camera = MockCamera.Web(Frame, Password);
            using var other = MockCamera.Web(Frame, Password);
            using var engineer = await host.Engineer();
            var firm = await engineer.NewEnterprise("视频三厂");
            var id = await engineer.NewCamera(firm, "球机", null, $"http://{camera.Address}/now.jpg");
            var row = await Check(engineer, firm, id);
            (row.Text("condition"), row.Text("detail")).ShouldBe(("needsAccount", "需要账号"));
            (await engineer.SetPassword([row], "wrong").Code()).ShouldBe("camera-login");
            await engineer.SetPassword([row], Password).Done();
            (row = await Check(engineer, firm, id)).Text("condition").ShouldBe("answering");
            (await engineer.PostAsync($"/api/cameras/{id}/picture", null).Done()).Text("picture").ShouldEndWith(Convert.ToBase64String(Frame));
            (await scope.GetRequiredService<RegistryDb>().CameraSetups.SingleAsync(setup => setup.Id == id)).SealedPassword!.ShouldNotContain("p@ss");
            row.GetRawText().ShouldNotContain("p@ss");

            camera.Logins.Clear();
            foreach (var (at, snapshot) in new[] { $"http://{other.Address}/now.jpg", $"http://{camera.Address}/other.jpg" }.Index())
            {
                await engineer
                    .PutAsJsonAsync(
                        $"/api/entries/{id}",
                        new
                        {
                            kind = "camera",
                            answers = new { name = "球机", snapshot },
                            version = at + 1,
                        }
                    )
                    .Done();
                (await Check(engineer, firm, id)).Text("detail").ShouldStartWith("地址已修改");
                (await engineer.PostAsync($"/api/cameras/{id}/picture", null).Code()).ShouldBe("camera-needs-account");
                (await engineer.SetPassword([row], Password).Code()).ShouldBe("camera-changed");
            }
            camera.Logins.Concat(other.Logins).ShouldBeEmpty();
        });

    [Fact]
    public Task A_certificate_of_its_own_counts_for_one_camera_once_somebody_has_trusted_it() =>
        Allowed(async scope =>
        {
            scope.GetRequiredService<IOptions<CameraOptions>>().Value.AnswerSeconds = 30;
            using var camera = MockCamera.Web(Frame, Password);
            using var engineer = await host.Engineer();
            using var elsewhere = await host.As(Role.MonitoringEngineer, "610100");
            var (firm, first) = (await engineer.NewEnterprise("视频证书厂"), new UntrustedCertificate(camera.Address, camera.NewCertificate()));
            var id = await engineer.NewCamera(firm, "球机", null, $"https://{camera.Address}/1.jpg");
            var other = await engineer.NewCamera(firm, "枪机", null, $"https://{camera.Address}/2.jpg");
            await engineer.SetPassword([await Check(engineer, firm, id)], Password).Done();
            (await Detail(id)).ShouldEndWith("请点击“信任证书”");
            (await Shown()).ShouldBe([first]);
            camera.Logins.ShouldBeEmpty();
            (await Trust(elsewhere, first).Code(), await elsewhere.GetAsync($"/api/cameras/{id}/certificates").Code()).ShouldBe(("not-found", "not-found"));
            foreach (var wrong in new[] { first with { Host = "camera.test" }, first with { Fingerprint = "" } })
                (await Trust(engineer, wrong).Code()).ShouldBe("camera-certificate");

            await Trust(engineer, first).Done();
            (await Check(engineer, firm, id)).Text("condition").ShouldBe("answering");
            (await Picture().Done()).Text("picture").ShouldEndWith(Convert.ToBase64String(Frame));
            (await Shown()).ShouldBeEmpty();
            (await Detail(other)).ShouldStartWith("对方的证书不受信任");

            camera.NewCertificate();
            camera.Logins.Clear();
            (await Picture().Refused()).Problem.Text("title").ShouldStartWith("对方已更换证书");
            camera.Logins.ShouldBeEmpty();
            await Trust(engineer, await Shown()).Done();
            await Picture().Done();
            await Trust(engineer).Done();
            (await Detail(id)).ShouldStartWith("对方的证书不受信任");

            async Task<string> Detail(string of) => (await Check(engineer, firm, of)).Text("detail");
            async Task<UntrustedCertificate[]> Shown() => (await engineer.GetFromJsonAsync<UntrustedCertificate[]>($"/api/cameras/{id}/certificates"))!;
            Task<HttpResponseMessage> Picture() => engineer.PostAsync($"/api/cameras/{id}/picture", null);
            Task<HttpResponseMessage> Trust(HttpClient who, params UntrustedCertificate[] certificates) =>
                who.PostAsJsonAsync("/api/cameras/certificates", new SetUpCameras.Trust([id], certificates));
        });

    [Fact]
    public Task The_channels_of_a_platform_are_imported_and_set_up_together() =>
        Allowed(async _ =>
        {
            using var platform = MockCamera.Rtsp("H264", Password);
            using var engineer = await host.Engineer();
            var firm = await engineer.NewEnterprise("视频平台厂");
            var count = Environment.GetEnvironmentVariable("QINGJIAN_LONG") == "1" ? 200 : 5;
            var lines = Enumerable
                .Range(1, count)
                .Select(n => $"视频平台厂,通道{n},rtsp://{platform.Address}/rtp/61100200001180000001_6110020000131{n:0000000}\n");
            await engineer.TakeIn(await Lists.AsPage(engineer, "entry-camera", "企业,点位名称,播放地址\n" + string.Concat(lines)));
            List<JsonElement> rows = [.. await engineer.CamerasOf(firm), .. count > 100 ? await engineer.CamerasOf(firm, 2) : []];
            (await engineer.SetPassword(rows, "wrong").Code()).ShouldBe("camera-login");
            platform.Logins.Count.ShouldBe(1);
            (await engineer.Read($"/api/cameras?enterpriseId={firm}")).GetProperty("counts").GetProperty("all").GetInt32().ShouldBe(count);
            (await engineer.SetPassword(rows, Password).Done()).GetProperty("count").GetInt32().ShouldBe(count);
            (await Check(engineer, firm, rows[3].Id())).Text("detail").ShouldStartWith("画面未检查：服务器未安装 ffmpeg");
        });

    [Fact]
    public Task A_camera_that_is_dark_by_day_is_told_once_and_the_night_is_not() =>
        Allowed(async scope =>
        {
            using var black = new MagickImage(MagickColors.Black, 96, 54);
            using var scene = new MagickImage("gradient:", 96, 54);
            using var camera = MockCamera.Web(black.ToByteArray(MagickFormat.Jpeg));
            using var engineer = await host.As(Role.MonitoringEngineer, "611021");
            var firm = await engineer.NewEnterprise("视频四厂", "611021");
            var id = await engineer.NewCamera(firm, "球机", null, $"http://{camera.Address}/now.jpg");
            foreach (var hour in new[] { 1, 5, 11 })
                (await At(hour)).Text("condition").ShouldBe("answering");
            (await engineer.Box("todo")).ShouldNotContain("cameras");
            (await At(13)).Text("detail").ShouldStartWith("画面全黑");
            (await At(14)).Text("condition").ShouldBe("badPicture");
            (await engineer.Box("todo")).ShouldContain("cameras");
            (
                await scope.GetRequiredService<PlatformDb>().Outbox.CountAsync(row => row.Content.Contains("camera.fault") && row.Content.Contains("611021"))
            ).ShouldBe(1);
            await engineer.PostAsJsonAsync("/api/cameras/note", new { ids = new[] { id }, note = "已通知运维单位" }).Done();
            (await engineer.Box("todo")).ShouldNotContain("cameras");
            camera.Show(scene.ToByteArray(MagickFormat.Jpeg));
            var mended = await At(15);
            (mended.Text("condition"), mended.Text("note") is null).ShouldBe(("answering", true));

            Task<JsonElement> At(int hour)
            {
                host.Clock.SetBeijing(2026, 11, 18, hour);
                return Check(engineer, firm, id);
            }
        });

    [Fact]
    public async Task Officers_of_the_area_watch_and_read_why_a_camera_does_not_play()
    {
        using var camera = MockCamera.Rtsp("H264", Password);
        using var modern = MockCamera.Rtsp("H265");
        using var engineer = await host.Engineer();
        var firm = await engineer.NewEnterprise("视频五厂", "611002");
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        using var neighbour = await host.As(Role.EnforcementOfficer, "611021");
        using var enterprise = await host.As(Role.Enterprise, "611002", enterpriseId: firm);
        var id = await engineer.NewCamera(firm, "球机", $"rtsp://{camera.Address}/live");
        (await officer.WatchCamera(id).Code()).ShouldBe("media-missing");
        await using var media = await MediaStandIn.Start(host);
        (await officer.WatchCamera(id).Code()).ShouldBe("camera-foreign");
        await Allowed(async _ =>
        {
            (await officer.WatchCamera(id).Code()).ShouldBe("camera-needs-account");
            await engineer.SetPassword(await engineer.CamerasOf(firm), Password).Done();
            (await officer.WatchCamera(id).Done()).Text("session").ShouldNotBeEmpty();
            media.Pulled[$"camera-{id}"].ShouldBe($"rtsp://admin:{Uri.EscapeDataString(Password)}@{camera.Address}/live");
            (await neighbour.WatchCamera(id)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
            (await enterprise.WatchCamera(id)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
            (await officer.WatchCamera(await engineer.NewCamera(firm, "新机", $"rtsp://{modern.Address}/live")).Code()).ShouldBe("camera-codec");
            (await officer.WatchCamera(await engineer.NewCamera(firm, "网页", $"http://{modern.Address}/a.flv")).Code()).ShouldBe("camera-no-stream");
        });
        // The media server must not go on trying a password that the camera no longer takes.
        camera.Password = "changed";
        await Allowed(scope => scope.GetRequiredService<RecordCameras>().Run(default));
        media.Pulled.ShouldBeEmpty();
    }

    [Fact]
    public async Task An_exceedance_and_a_mark_keep_clips_of_the_time_before_they_were_known()
    {
        using var camera = MockCamera.Rtsp("H264");
        var kiln = await SupervisionScene.Kiln(host);
        using var engineer = await host.Engineer();
        using var enterprise = await kiln.Enterprise();
        using var neighbour = await kiln.Officer("611021");
        await using var media = await MediaStandIn.Start(host);
        var id = await engineer.NewCamera(kiln.EnterpriseId, "窑尾", $"rtsp://{camera.Address}/live");
        host.Clock.Set(At(1, 0));
        await engineer.StartRecording(id);
        host.Clock.Set(At(10, 0));
        foreach (var (minute, dust) in new[] { (0, 60), (10, 150), (20, 70) })
            kiln.Store(PeriodKind.Minute, At(8, minute).DateTime, $"a34013:Avg={dust},ZsAvg={dust}");
        // A calibration reads higher, but is not the moment of the exceedance.
        kiln.Store(PeriodKind.Minute, At(8, 40).DateTime, "a34013:Avg=180,ZsAvg=180", flag: 'C');
        kiln.Dust(8, 90);
        await kiln.Judge();
        media.Down = true;
        var clip = (await Clips()).ShouldHaveSingleItem();
        clip.GetProperty("fromAt").GetDateTimeOffset().ShouldBeInRange(At(8, 9), At(8, 19));
        clip.Text("remark").ShouldStartWith("尚未截取");

        media.Down = false;
        media.Recorded.Add(new(At(8, 14), At(8, 15)));
        clip = (await Clips()).ShouldHaveSingleItem();
        clip.Text("remark").ShouldContain("不完整");
        var (file, hash) = ($"/api/files/{clip.Text("fileId")}", clip.Text("sha256"));
        Convert.ToHexStringLower(SHA256.HashData(await engineer.GetByteArrayAsync(file))).ShouldBe(hash);
        (
            await host.InScope(all => all.GetRequiredService<PlatformDb>().Evidence.AnyAsync(e => e.ObjectType == "camera-clip" && e.Sha256 == hash))
        ).ShouldBeTrue();
        foreach (var stranger in new[] { neighbour, enterprise })
            (await stranger.GetAsync(file)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await engineer.Read($"/api/cameras/clips?outletId={kiln.OutletId}&since=2026-11-18T00:00:00Z&until=2026-11-18T01:00:00Z"))
            .Each("items", "id")
            .ShouldBe([clip.Id()]);

        // Seven hours over the limit keep six clips; a mark and an officer's choice count apart.
        for (var hour = 1; hour <= 6; hour++)
            kiln.Dust(hour, 90);
        await kiln.Judge();
        await enterprise
            .PostAsJsonAsync(
                "/api/marks",
                new
                {
                    outletId = kiln.OutletId,
                    kind = "calibration",
                    from = At(9, 0),
                    to = At(9, 30),
                    reason = "例行校准仪器",
                }
            )
            .Done();
        (await Keep(At(9, 0).AddDays(-2)).Code()).ShouldBe("clip-time");
        await Keep(At(9, 0)).Done();
        (await Keep(At(9, 0)).Code()).ShouldBe("clip-known");
        (await Clips())
            .CountBy(each => each.Text("fileId") is not null ? each.Text("cause") : "none")
            .Select(each => $"{each.Key} {each.Value}")
            .ShouldBe(["exceedance 6", "none 1", "mark 3", "chosen 1"], ignoreOrder: true);

        // A chosen clip can be asked for again until it has a file.
        media.Recorded.Clear();
        await Keep(At(7, 0)).Done();
        var failed = (await Clips()).Single(each => each.Text("cause") == "chosen" && each.Text("fileId") is null).Id();
        media.Recorded.Add(new(At(7, 0), At(7, 2)));
        await Keep(At(7, 0)).Done();
        (await Clips()).Single(each => each.Id() == failed).Text("fileId").ShouldNotBeNull();
        (await Keep(At(7, 0)).Code()).ShouldBe("clip-known");

        // A logger's mark adds its beginning to the three clips above, and its middle and end once it has stopped growing.
        var began = At(9, 40);
        foreach (var (now, end, count) in new[] { (At(10, 0), At(10, 0), 4), (At(11, 0), At(11, 0), 4), (At(14, 0), At(11, 0), 6) })
        {
            host.Clock.Set(now);
            await host.InScope(all =>
                all.GetRequiredService<MonitoringDb>()
                    .Marks.Where(m => m.OutletId == kiln.OutletId)
                    .ExecuteUpdateAsync(set =>
                        set.SetProperty(m => m.MadeBy, MarkReportedStates.Maker).SetProperty(m => m.FromAt, began).SetProperty(m => m.ToAt, end)
                    )
            );
            (await Clips()).Count(each => each.Text("cause") == "mark").ShouldBe(count);
        }

        // Another address is recorded only when the bureau has switched it on.
        var answers = new
        {
            name = "窑尾",
            outlet = "DA001",
            address = $"rtsp://{camera.Address}/other?channel=2",
        };
        await engineer
            .PutAsJsonAsync(
                $"/api/entries/{id}",
                new
                {
                    kind = "camera",
                    answers,
                    version = 1,
                }
            )
            .Done();
        (await engineer.CamerasOf(kiln.EnterpriseId)).Single().Text("recording").ShouldStartWith("地址已修改");
        (await Keep(At(14, 0)).Code()).ShouldBe("camera-not-recorded");
        await engineer.StartRecording(id);
        await Keep(At(14, 0)).Done();
        media.Recorded[0] = new(At(14, 0), At(14, 2));
        host.Clock.Set(At(14, 3));
        var last = (await Clips()).Single(each => each.GetProperty("fromAt").GetDateTimeOffset() == At(14, 0)).Id();
        var entries = await host.InScope(all =>
            all.GetRequiredService<PlatformDb>().Evidence.Where(e => e.ObjectId == last && e.Content != null).ToListAsync()
        );
        entries.ShouldContain(entry => entry.Content!.Contains($"\"{camera.Address}/other\"", StringComparison.Ordinal));

        static DateTimeOffset At(int hour, int minute) => new(2026, 11, 18, hour, minute, 0, TimeSpan.FromHours(8));

        Task<HttpResponseMessage> Keep(DateTimeOffset from) =>
            engineer.PostAsJsonAsync(
                $"/api/cameras/{id}/clips",
                new
                {
                    from,
                    minutes = 2,
                    reason = "黑烟",
                }
            );

        async Task<List<JsonElement>> Clips()
        {
            await kiln.Run<ClipEvents>();
            await kiln.Run<CutClips>();
            return await engineer.ClipsAt(kiln.OutletId);
        }
    }

    [Fact]
    public async Task The_networks_are_set_on_a_page_which_cannot_open_the_machine_itself()
    {
        using var admin = await host.As(Role.SystemAdministrator);
        admin.DefaultRequestHeaders.Remove("X-Forwarded-For");
        admin.DefaultRequestHeaders.Add("X-Forwarded-For", "198.51.100.7");
        foreach (var wrong in new[] { "127.0.0.1", "0.0.0.0/0", "video.example.test", "198.51.100.0/24" })
            (await Set(0, wrong).Code()).ShouldBe("camera-networks");
        await Set(0, "192.0.2.0/28，192.0.2.77").Done();
        (await admin.Read("/api/settings/cameras")).Text("networks").ShouldBe("192.0.2.0/28,192.0.2.77");
        await Set(1, "").Done();

        Task<HttpResponseMessage> Set(int version, string networks) =>
            admin.PutAsJsonAsync(
                "/api/settings/cameras",
                new
                {
                    version,
                    networks,
                    bufferHours = 36,
                    bufferGigabytes = 50,
                    clipGigabytes = 5,
                }
            );
    }

    private static async Task<JsonElement> Check(HttpClient engineer, string firm, string id)
    {
        await engineer.PostAsync($"/api/cameras/{id}/check", null).Done();
        return (await engineer.CamerasOf(firm)).Single(row => row.Id() == id);
    }
}
