using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Registry;
using Qingjian.Registry.Cameras;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Cameras;

public abstract partial class CameraTests(HostFixture host) : IAsyncLifetime
{
    private static readonly byte[] Frame = [0xFF, 0xD8, 0xFF, 0xE0, 0, 16, .. "JFIF"u8, 0, 1, 1, 0, 0, 1, 0, 1, 0, 0, 0xFF, 0xD9];

    [Fact]
    public async Task The_file_and_the_list_say_since_when_a_camera_is_silent()
    {
        using var camera = MockCamera.Web(Frame);
        host.Clock.SetBeijing(2026, 11, 20, 10);
        using var engineer = await host.Engineer();
        var firm = await engineer.NewEnterprise("视频一厂");
        await Register(
            engineer,
            firm,
            new
            {
                name = "总排口球机",
                outlet = "DA001",
                address = $"http://{camera.Address}/live",
            }
        );
        (await engineer.GetAsync($"/api/sources/{firm}/cameras").Done()).GetArrayLength().ShouldBe(0);

        (await Look(firm)).ShouldBe(("", "2026-11-20"));
        camera.Silent = true;
        host.Clock.SetBeijing(2026, 11, 22, 10);
        (await Look(firm)).ShouldBe(("3秒内未应答", "2026-11-22"));
        camera.Dispose();
        host.Clock.SetBeijing(2026, 11, 23, 10);
        (await Look(firm)).ShouldBe(("无法连接", "2026-11-22"));

        using var reader = await host.Engineer();
        var silent = await reader.GetAsync($"/api/entries?state=silent&enterpriseId={firm}").Done();
        silent.GetProperty("items").EnumerateArray().Single().Text("summary").ShouldStartWith("自2026年11月22日10:00起未应答（无法连接）");
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task What_happens_at_an_outlet_keeps_pictures_of_the_cameras_there_and_at_its_treatment()
    {
        using var camera = MockCamera.Web(Frame);
        using var page = MockCamera.Web("<html>"u8.ToArray());
        using var engineer = await host.Engineer();
        var firm = await engineer.NewEnterprise("视频二厂");
        var outlet = (await engineer.PostAsJsonAsync($"/api/sources/{firm}/outlets", RegistryHosts.Outlet("DA001")).Done()).Id();
        await Register(
            engineer,
            firm,
            new
            {
                code = "TA001",
                name = "脱硫塔",
                outlet = "DA001",
            },
            "treatment"
        );
        await Register(
            engineer,
            firm,
            new
            {
                name = "1排放口",
                outlet = "DA001",
                snapshot = $"http://{camera.Address}/now.jpg",
            }
        );
        await Register(
            engineer,
            firm,
            new
            {
                name = "2脱硫塔",
                treatment = "TA001",
                snapshot = $"http://{page.Address}/now.jpg",
            }
        );
        await Register(
            engineer,
            firm,
            new
            {
                name = "3大门",
                place = "厂界",
                snapshot = $"http://{camera.Address}/gate.jpg",
            }
        );

        List<JsonElement> kept = [];
        await Allowed(async scope =>
        {
            await scope.GetRequiredService<ICameras>().RequestPictures("alarm-1", outlet, default);
            // The program itself may have begun taking a picture already.
            for (var left = 600; left > 0 && !kept.Exists(picture => picture.Text("fileId").Length > 0); left--)
            {
                await scope.GetRequiredService<TakePictures>().Run(default);
                kept = [.. (await engineer.GetAsync("/api/cameras/pictures/alarm-1").Done()).EnumerateArray()];
                await Task.Delay(100);
            }
        });
        kept.ConvertAll(picture => (picture.Text("camera"), picture.Text("fault").Length > 0)).ShouldBe([("1排放口", false), ("2脱硫塔", true)]);
        (await engineer.GetByteArrayAsync($"/api/files/{kept[0].Text("fileId")}")).ShouldBe(Frame);
        camera.Calls.ShouldBe(1);
    }

    private static async Task Register(HttpClient engineer, string firm, object answers, string kind = "camera") =>
        await engineer.PostAsJsonAsync($"/api/sources/{firm}/entries", new { kind, answers }).Done();

    private async Task<(string, string)> Look(string firm)
    {
        await Allowed(scope => scope.GetRequiredService<WatchCameras>().Run(default));
        using var reader = await host.Engineer();
        var state = (await reader.GetAsync($"/api/sources/{firm}/cameras").Done()).EnumerateArray().Single();
        return (state.Text("fault"), state.GetProperty("since").GetDateTimeOffset().ToOffset(TimeSpan.FromHours(8)).ToString("yyyy-MM-dd"));
    }

    // The program may call this machine only while a test is watching.
    private async Task Allowed(Func<IServiceProvider, Task> work)
    {
        var options = host.Services.GetRequiredService<IOptions<CameraOptions>>().Value;
        (options.Networks, options.AnswerSeconds, options.Ffmpeg) = ("127.0.0.1", 3, "ffmpeg-is-not-installed");
        try
        {
            await host.InScope(async scope =>
            {
                await work(scope);
                return true;
            });
        }
        finally
        {
            options.Networks = "";
        }
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    // The port of a mock that is gone may belong to another test by now, so no later test calls its camera.
    public async ValueTask DisposeAsync() =>
        await host.InScope(all => all.GetRequiredService<RegistryDb>().Entries.Where(entry => entry.Kind == "camera").ExecuteDeleteAsync());
}

[Trait("run", "full")]
public sealed class CameraOnSqlite(SqliteHost host) : CameraTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CameraOnPostgres(PostgresHost host) : CameraTests(host), IClassFixture<PostgresHost>;
