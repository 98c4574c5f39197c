using System.Diagnostics;
using System.Text.Json;
using ImageMagick;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files;
using Qingjian.Platform.Files.Media;
using Qingjian.Registry;
using Qingjian.Registry.Cameras;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Cameras;

/// <summary>The real media server and the real ffmpeg. The cameras are ffmpeg behind a second MediaMTX that demands Digest.</summary>
[Trait("run", "long")]
public sealed class RealStreamTests(RealStreamTests.VideoHost host) : IClassFixture<RealStreamTests.VideoHost>, IDisposable
{
    private const string Password = "p@ss#1+$";
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();
    private readonly List<Process> programs = [];

    [FactWithPrograms("mediamtx", "ffmpeg")]
    public async Task Streams_are_inspected_recorded_and_clipped()
    {
        var kiln = await SupervisionScene.Kiln(host);
        using var engineer = await host.Engineer();
        var (port, line, media) = (Ports.Free(1), host.Services.GetRequiredService<CameraLine>(), host.Services.GetRequiredService<MediaServer>());
        await File.WriteAllTextAsync(
            Path.Combine(folder.FullName, "cameras.yml"),
            $$"""
            {logLevel: error, rtspAddress: '127.0.0.1:{{port}}', rtspTransports: [tcp], rtspAuthMethods: [digest], rtmp: false, hls: false, webrtc: false,
             srt: false, paths: {all_others: {} }, authInternalUsers: [{user: admin, pass: '{{Password}}', permissions: [{action: read}, {action: publish}]}]}
            """
        );
        Start("mediamtx", "cameras.yml");
        await Until(async () => await line.CheckReachable($"rtsp://127.0.0.1:{port}/", default) == "" && await media.CheckAvailable(default) is null);
        (string Name, string Source, string Codec, string Detail)[] cameras =
        [
            ("good", "life", "libx264", "^$"),
            ("dark", "color", "libx264", "^画面全黑"),
            ("frozen", "smptebars", "libx264 -qp 20", "^画面静止"),
            ("hevc", "life", "libx265 -x265-params log-level=none", "^视频编码是 H.265"),
            ("reordered", "life", "libx264 -bf 2 -b_strategy 0", "B 帧"),
        ];
        var (ids, login) = (new Dictionary<string, string>(), new CameraLogin("1", "admin", Password, false));
        foreach (var (name, source, codec, _) in cameras)
        {
            var address = $"rtsp://127.0.0.1:{port}/{name}";
            Start(
                "ffmpeg",
                $"-nostdin -v fatal -re -f lavfi -i {source}=s=96x64:r=4 -t 900 -g 4 -pix_fmt yuv420p -preset ultrafast -tune zerolatency -c:v {codec} "
                    + $"-f rtsp -rtsp_transport tcp {await line.Source(address, login, default)}"
            );
            await Until(async () => (await line.Probe(address, login, default)).Fault == "");
            ids[name] = await engineer.NewCamera(kiln.EnterpriseId, name, address);
        }
        await kiln.Run<WatchCameras>();
        var rows = await engineer.CamerasOf(kiln.EnterpriseId);
        rows.ShouldAllBe(row => row.Text("detail") == "需要账号");
        (await engineer.SetPassword(rows, "wrong").Code()).ShouldBe("camera-login");
        await engineer.SetPassword(rows, Password).Done();
        await engineer.StartRecording(ids["good"], ids["hevc"]);
        await kiln.Run<RecordCameras>();
        foreach (var hour in new[] { 10, 11, 13 })
        {
            host.Clock.SetBeijing(2026, 11, 18, hour);
            await kiln.Run<WatchCameras>();
        }
        foreach (var row in await engineer.CamerasOf(kiln.EnterpriseId))
            row.Text("detail").ShouldMatch(cameras.Single(camera => camera.Name == row.Text("name")).Detail, row.Text("name"));
        (await engineer.WatchCamera(ids["reordered"]).Code()).ShouldBe("camera-codec");

        // The media server dates its recordings by the clock of the machine.
        var from = TimeProvider.System.GetUtcNow();
        host.Clock.Set(from.AddMinutes(11));
        foreach (var id in new[] { ids["good"], ids["hevc"] })
        {
            await Until(async () =>
                (await media.ListRecordedSpans($"camera-{id}", from, from.AddMinutes(10), default)).Any(span => (span.To - span.From).TotalSeconds > 3)
            );
            await engineer
                .PostAsJsonAsync(
                    $"/api/cameras/{id}/clips",
                    new
                    {
                        from,
                        minutes = 10,
                        reason = "黑烟",
                    }
                )
                .Done();
        }
        await kiln.Run<CutClips>();
        var kept = (await engineer.ClipsAt(kiln.OutletId)).ConvertAll(clip => clip.Text("fileId"));
        var films = await host.InScope(async all =>
        {
            var files = all.GetRequiredService<FileStore>();
            return (await files.FindNamed(kept, default)).Select(file => files.Examine(file).Try(out var facts, out _) ? facts : MediaFacts.None).ToList();
        });
        films.Select(film => (film.Codec, film.Length > TimeSpan.FromSeconds(2))).ShouldBe([("H.264", true), ("HEVC", true)], ignoreOrder: true);
    }

    [FactWithPrograms("mediamtx", "ffmpeg")]
    public async Task A_camera_that_asks_for_SHA_256_is_not_faulty_and_the_page_says_what_to_change()
    {
        using var engineer = await host.Engineer();
        using var image = new MagickImage(MagickColors.Gray, 96, 54);
        using var camera = MockCamera.Rtsp("H264", Password);
        using var stills = MockCamera.Web(image.ToByteArray(MagickFormat.Jpeg));
        var (firm, media) = (await engineer.NewEnterprise("摘要算法厂"), host.Services.GetRequiredService<MediaServer>());
        var bare = await engineer.NewCamera(firm, "球机", $"rtsp://{camera.Address}/1");
        var withStills = await engineer.NewCamera(firm, "枪机", $"rtsp://{camera.Address}/2", $"http://{stills.Address}/now.jpg");
        await engineer.SetPassword(await engineer.CamerasOf(firm), Password).Done();
        await Until(async () => await media.CheckAvailable(default) is null);
        try
        {
            foreach (var algorithms in new[] { "MD5 SHA-256", "SHA-256" })
            {
                camera.Algorithms = algorithms.Split(' ');
                (await Check(bare)).ShouldBe(("answering", $"画面未检查：{StreamFrames.NoLogin}"));
                (await Check(withStills)).ShouldBe(("answering", ""));
            }
            camera.Logins.Count.ShouldBe(camera.Admitted.Count, "a wrong login would lock the account");

            await engineer.StartRecording(bare);
            await host.InScope(async all =>
            {
                await all.GetRequiredService<RecordCameras>().Run(default);
                return true;
            });
            await Until(() => Task.FromResult(camera.Admitted.Contains("User-Agent: gortsplib")));

            camera.Algorithms = ["MD5"];
            await Check(bare);
            camera.Admitted.ShouldContain(agent => agent.Contains("Lavf", StringComparison.Ordinal));
        }
        finally
        {
            // The ports of the mocks may soon belong to others.
            await media.Drop($"camera-{bare}", default);
            await host.InScope(all => all.GetRequiredService<RegistryDb>().Entries.Where(entry => entry.EnterpriseId == firm).ExecuteDeleteAsync());
        }

        async Task<(string, string)> Check(string id)
        {
            await engineer.PostAsync($"/api/cameras/{id}/check", null).Done();
            var row = (await engineer.CamerasOf(firm)).Single(each => each.Id() == id);
            return (row.Text("condition"), row.Text("detail"));
        }
    }

    [FactWithPrograms("mediamtx", "ffmpeg")]
    public async Task The_media_server_serves_no_protocol_that_is_not_used()
    {
        await Until(async () => await host.Services.GetRequiredService<MediaServer>().CheckAvailable(default) is null);
        using var answer = await host
            .Services.GetRequiredService<MediaConnection>()
            .Send(MediaPort.Control, HttpMethod.Get, "v3/config/global/get", null, default);
        var running = await MediaConnection.Read<Dictionary<string, JsonElement>>(answer, default);
        MediaConfiguration.ListUnwantedServers(running).ShouldBeEmpty();
        running["srt"] = running["api"];
        MediaConfiguration.ListUnwantedServers(running).ShouldContain("srt :8890");
    }

    public void Dispose()
    {
        foreach (var program in programs)
            using (program)
                program.Kill();
        folder.Delete(recursive: true);
    }

    private void Start(string program, string arguments) =>
        programs.Add(Process.Start(new ProcessStartInfo(program, arguments.Split(' ')) { WorkingDirectory = folder.FullName })!);

    private static async Task Until(Func<Task<bool>> holds)
    {
        for (var left = 400; !await holds(); left--)
        {
            left.ShouldBePositive();
            await Task.Delay(300);
        }
    }

    public sealed class VideoHost() : HostFixture(StorageKind.Embedded)
    {
        private readonly int port = Ports.Free(4);

        protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
            [
                new("Media:Enabled", "true"),
                new("Media:Program", "mediamtx"),
                new("Media:Listen", "127.0.0.1"),
                new("Media:Port", $"{port}"),
                new("Media:ControlPort", $"{port + 1}"),
                new("Cameras:Networks", "127.0.0.1"),
                new("Cameras:AnswerSeconds", "30"),
                new("Cameras:StreamSeconds", "60"),
            ];
    }
}
