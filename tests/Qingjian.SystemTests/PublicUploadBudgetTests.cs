using System.Net;
using System.Text.Json.Nodes;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>P13: strangers exhaust neither memory nor disk, and on a full disk people still sign in and are told.</summary>
[Trait("run", "full")]
public sealed class PublicUploadBudgetTests(ITestOutputHelper output)
{
    private const string Complaints = "/api/public/complaints";
    private static readonly byte[] Png = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A];

    [Fact]
    public async Task What_is_past_the_budget_is_refused_under_a_cap_on_memory()
    {
        using var folder = await DemoFolder.Make();
        string[] settings = ["--Schedule:Enabled=false", "--PublicUploads:AddressMegabytes=10"];
        // 384 MB, half of what is sent at once below.
        await using var host = HostProcess.Start(
            folder.Path,
            Ports.Free(),
            settings,
            below: ["env", "DOTNET_GCHeapHardLimit=0x18000000", "sh", "-c", "\"$@\"; exit $?", "sh"]
        );
        await host.Ready();
        using var stranger = Stranger(host);
        var code = await Complain(stranger);
        (await Upload(stranger, code, Picture(6 << 20))).Status.ShouldBe(HttpStatusCode.OK);

        var (large, name) = (Picture(64 << 20), new byte[31 << 20]);
        Array.Fill(name, (byte)' ');
        var uploads = Enumerable.Range(0, 8).Select(_ => Upload(stranger, code, large, Asking)).ToList();
        var signIns = Enumerable
            .Range(0, 8)
            .Select(_ => Post(stranger, "/api/session", new ByteArrayContent(name) { Headers = { ContentType = new("application/json") } }, Asking))
            .ToList();
        (await Task.WhenAll(uploads)).ShouldAllBe(answer => answer.Code == "upload-budget");
        (await Task.WhenAll(signIns)).ShouldAllBe(answer => answer.Code == "too-large");
        // A browser does not ask before it sends, and reads the refusal all the same.
        (await Upload(stranger, code, Picture(6 << 20))).Code.ShouldBe("upload-budget");

        await Complain(stranger);
        using var officer = await Desk.Of("zhifa1", host);
        Directory
            .EnumerateFiles(Path.Combine(folder.Path, "files"), "*", SearchOption.AllDirectories)
            .Count(file => new FileInfo(file).Length > 5 << 20)
            .ShouldBe(1);
        host.Said.ShouldNotContain("OutOfMemory");
    }

    [Fact]
    [Trait("run", "long")]
    public async Task Within_the_reserve_nothing_grows_and_people_sign_in_and_are_told()
    {
        using var disk = new SmallDisk();
        using var folder = await DemoFolder.Make(disk.Path);
        // Where no small disk can be mounted, the reserve is made larger than the disk.
        await using var host = HostProcess.Start(
            folder.Path,
            Ports.Free(),
            disk.IsMounted ? ["--Storage:ReserveMegabytes=24"] : ["--Storage:ReserveMegabytes=2000000000"]
        );
        await host.Ready();
        if (disk.IsMounted)
        {
            disk.Fill();
            await Patience.Until(() => host.Said.Contains("are given up", StringComparison.Ordinal), "the ballast is given up", () => host.Said);
        }
        else
            output.WriteLine("Mounting is forbidden here: the disk is not full, and the ballast is not tried.");

        using var stranger = Stranger(host);
        (await Upload(stranger, await Complain(stranger), Picture(1000))).Code.ShouldBe("disk-full");
        using var officer = await Desk.Of("zhifa1", host);
        (await Should.ThrowAsync<Exception>(() => officer.Upload("a.png", Picture(1000)))).Message.ShouldContain("disk-full");
        using var administrator = await Desk.Of("xitong", host);
        var parts = (await administrator.Get("/api/system-health"))["programs"]![0]!["parts"]!.AsArray();
        parts.Single(part => $"{part!["name"]}" == "磁盘")!["detail"]!.ToString().ShouldContain("只剩保留空间");
        await administrator.Await("/api/system-alarms", alarm => $"{alarm["part"]}" == "磁盘", "the alarm");
    }

    private static void Asking(HttpRequestMessage request) => request.Headers.ExpectContinue = true;

    private static byte[] Picture(int bytes)
    {
        var picture = new byte[bytes];
        Png.CopyTo(picture, 0);
        return picture;
    }

    private static HttpClient Stranger(HostProcess host) =>
        new(new SocketsHttpHandler { Expect100ContinueTimeout = Patience.Limit })
        {
            BaseAddress = new Uri($"http://127.0.0.1:{host.HttpPort}"),
            Timeout = Patience.Limit,
            DefaultRequestHeaders = { { "X-Requested-With", "qingjian" } },
        };

    private static async Task<string> Complain(HttpClient stranger)
    {
        using var answer = await stranger.PostAsJsonAsync(
            Complaints,
            new
            {
                kind = "smell",
                division = "611002",
                place = "河边",
                text = "夜里有味",
            }
        );
        return $"{(await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!["code"]}";
    }

    private static Task<(HttpStatusCode Status, string? Code)> Upload(HttpClient who, string code, byte[] bytes, Action<HttpRequestMessage>? more = null) =>
        Post(
            who,
            $"{Complaints}/{code}/files",
            new MultipartFormDataContent
            {
                {
                    new ByteArrayContent(bytes) { Headers = { ContentType = new("image/png") } },
                    "file",
                    "a.png"
                },
            },
            more
        );

    private static async Task<(HttpStatusCode Status, string? Code)> Post(HttpClient who, string path, HttpContent body, Action<HttpRequestMessage>? more)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = body };
        more?.Invoke(request);
        using var answer = await who.SendAsync(request);
        return (answer.StatusCode, (await answer.Content.ReadFromJsonAsync<JsonNode>() as JsonObject)?["code"]?.ToString());
    }
}
