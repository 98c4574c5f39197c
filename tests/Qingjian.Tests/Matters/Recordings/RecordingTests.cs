using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Qingjian.Matters.Recordings;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Tampering;
using Qingjian.Tests.Platform.Files;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Recordings;

[Drives(typeof(SendRecordingPart), typeof(AddRecording), typeof(DescribeRecording), typeof(WithdrawRecording), typeof(ExplainRecording))]
public abstract class RecordingTests(HostFixture host)
{
    [Fact]
    public async Task A_film_comes_in_parts_beside_a_sealed_record_is_compared_counted_and_handed_out()
    {
        var (scene, wang, record) = await SealedVisit(28);
        var beside = $"/api/inspections/{record}/recordings";
        var sealedAs = (await wang.GetFromJsonAsync<JsonElement>($"/api/inspections/{record}")).GetProperty("sha256").GetString();
        (await wang.GetStringAsync("/api/inbox?box=todo")).ShouldContain("上传录像或说明原因");
        (await Share(wang, 28)).ShouldBe((0, 1, 0, 0, 1));

        var film = SomeMedia.Named("fragments.mp4");
        var (sha256, parts) = (Digest(film), film.Chunk(3000).ToList());
        var whole = new
        {
            sha256,
            name = "DSJ-A7_000123_20261228092000.mp4",
            parts = parts.Count,
            kind = "bodyCamera",
        };
        await wang.PutAsync($"{beside}/parts/{sha256}/2", new ByteArrayContent(parts[2])).Done();
        (await MattersScene.CodeOf(await wang.PostAsJsonAsync(beside, whole))).ShouldBe("recording-incomplete");
        (await wang.GetFromJsonAsync<JsonElement>($"{beside}/parts/{sha256}")).GetProperty("have").GetRawText().ShouldBe("[2]");
        foreach (var index in new[] { 0, 1, 1 })
            await wang.PutAsync($"{beside}/parts/{sha256}/{index}", new ByteArrayContent(parts[index])).Done();
        var id = (await MattersScene.Post(wang, beside, whole)).GetProperty("id").GetString();
        (await MattersScene.Post(wang, beside, whole)).GetProperty("id").GetString().ShouldBe(id);

        var view = await wang.GetFromJsonAsync<JsonElement>(beside);
        var file = view.GetProperty("files").EnumerateArray().ShouldHaveSingleItem();
        Words(file, "form", "codec", "startFrom", "device").ShouldBe("film H.264 fileName DSJ-A7");
        Mismatches(view).ShouldBe(["lateStart", "earlyEnd"]);
        (await wang.GetFromJsonAsync<JsonElement>($"/api/inspections/{record}")).GetProperty("sha256").GetString().ShouldBe(sealedAs);
        (await wang.GetStringAsync("/api/inbox?box=todo")).ShouldNotContain("上传录像或说明原因");
        (await Share(wang, 28)).ShouldBe((100, 1, 1, 0, 0));

        using var lead = await scene.Lead();
        using var bundle = new ZipArchive(new MemoryStream(await lead.GetByteArrayAsync($"/api/evidence/inspection/{record}/bundle")));
        bundle.Entries.Select(entry => Convert.ToHexStringLower(SHA256.HashData(entry.Open()))).ShouldContain(sha256);

        await MattersScene.Post(wang, $"{beside}/{id}/withdraw", new { version = 1, reason = "是另一次检查的" });
        (await Share(wang, 28)).ShouldBe((0, 1, 0, 0, 1));
        // A film of another day is kept, and is none of this visit.
        await Send(wang, beside, SomeMedia.Named("live.webm"), "DSJ-A7_000123_20260328092000.webm").Done();
        (await Share(wang, 28)).ShouldBe((0, 1, 0, 0, 1));
        (await wang.GetFromJsonAsync<JsonElement>(beside)).GetProperty("state").GetString().ShouldBe("missing");
        (await wang.PostAsJsonAsync($"{beside}/notes", new { reason = " " })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        await MattersScene.Post(wang, $"{beside}/notes", new { reason = "防爆区域禁止使用记录仪" });
        (await Share(wang, 28)).ShouldBe((0, 1, 0, 1, 0));
        await EveryColumn.IsWatched(host, "matters_recording", "matters_recording_note");
    }

    [Fact]
    public async Task Only_the_crew_adds_only_what_opens_and_types_only_what_the_file_does_not_say()
    {
        var (scene, wang, record) = await SealedVisit(29);
        var beside = $"/api/inspections/{record}/recordings";
        var film = SomeMedia.Named("live.webm");
        (await MattersScene.CodeOf(await Send(wang, beside, film[..^9], "a.webm"))).ShouldBe("file-cut");
        (await MattersScene.CodeOf(await Send(wang, beside, SomeMedia.Named("notice.ofd"), "a.ofd"))).ShouldBe("recording-kind");
        (await MattersScene.CodeOf(await Send(wang, beside, film[..^9], "a.webm", Digest(film)))).ShouldBe("file-digest");
        (await MattersScene.CodeOf(await wang.PutAsync($"{beside}/parts/{Digest(film)}/1024", new ByteArrayContent(film)))).ShouldBe("recording-part");
        using var other = await scene.Officer(scene.Expired, "赵过期");
        (await MattersScene.CodeOf(await other.PutAsync($"{beside}/parts/{Digest(film)}/0", new ByteArrayContent(film)))).ShouldBe("not-of-crew");
        using var stranger = await host.As(Role.EnforcementOfficer, "611021");
        (await stranger.GetAsync(beside)).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        var silent = (await Send(wang, beside, film, "0001.webm").Done()).GetProperty("id").GetString();
        Mismatches(await wang.GetFromJsonAsync<JsonElement>(beside)).ShouldBe(["noStart"]);
        (await MattersScene.CodeOf(await Describe(silent, "2026-12-29T18:00:00+08:00"))).ShouldBe("recording-start");
        await Describe(silent, "2026-12-29T09:01:00+08:00").Done();
        var view = await wang.GetFromJsonAsync<JsonElement>(beside);
        Words(view.GetProperty("files")[0], "startFrom", "deviceFrom").ShouldBe("typed typed");
        Mismatches(view).ShouldBe(["earlyEnd"]);
        // A drone is no body camera.
        (await Share(wang, 29)).ShouldBe((0, 1, 0, 0, 1));

        var telling = (await Send(wang, beside, SomeMedia.Named("drone.mov"), "DJI_0001.MOV").Done()).GetProperty("id").GetString();
        (await MattersScene.CodeOf(await Describe(telling, "2026-12-29T09:01:00+08:00"))).ShouldBe("recording-says");
        Mismatches(await wang.GetFromJsonAsync<JsonElement>(beside)).ShouldBe(["earlyEnd", "outside"]);

        Task<HttpResponseMessage> Describe(string? id, string startedAt) =>
            wang.PostAsJsonAsync(
                $"{beside}/{id}/describe",
                new
                {
                    version = 1,
                    startedAt,
                    device = "御 3，02 号",
                }
            );
    }

    // From 09:00 to 10:20 of a day in December 2026.
    private async Task<(MattersScene Scene, HttpClient Wang, string Record)> SealedVisit(int day)
    {
        host.Clock.SetBeijing(2026, 12, day, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var wang = await scene.Officer(scene.Wang, "王执法");
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).GetProperty("id").GetString()!);
        await scene.Accepted(lead, wang, task);
        var record = await scene.Arrived(wang, task);
        var start = host.Clock.GetUtcNow();
        host.Clock.Advance(TimeSpan.FromMinutes(90));
        var content = JsonSerializer.SerializeToNode(MattersScene.FilledContent(start, found: false))!;
        // No follow-up questions on the permit, and no finding that wants a photo.
        (content["answers"]![0]!["answer"], content["answers"]![0]!["note"], content["answers"]![3]!["answer"]) = ("na", "本次不涉及", "yes");
        content["answers"]!
            .AsArray()
            .Add(
                JsonSerializer.SerializeToNode(
                    new
                    {
                        itemId = "CK-CEM-30",
                        answer = "正常生产",
                        note = "",
                    }
                )
            );
        await scene.Write(wang, record, content, start, start.AddMinutes(80));
        var fileId = await MattersScene.Upload(wang, "签名.png", 1);
        foreach (var personId in new[] { scene.Wang, scene.Li, null })
            await scene.Sign(
                wang,
                record,
                new
                {
                    role = personId is null ? "party" : "officer",
                    personId,
                    name = "吴某",
                    fileId,
                    refused = false,
                }
            );
        await scene.Seal(wang, record).Done();
        return (scene, wang, record);
    }

    private static async Task<HttpResponseMessage> Send(HttpClient officer, string beside, byte[] bytes, string name, string? told = null)
    {
        var sha256 = told ?? Digest(bytes);
        await officer.PutAsync($"{beside}/parts/{sha256}/0", new ByteArrayContent(bytes)).Done();
        return await officer.PostAsJsonAsync(
            beside,
            new
            {
                sha256,
                name,
                parts = 1,
                kind = "drone",
            }
        );
    }

    // Of the county; each figure is held against the rows that it opens.
    private static async Task<(decimal Percent, int Sealed, int Filmed, int Explained, int Missing)> Share(HttpClient officer, int day)
    {
        var county = (await officer.GetFromJsonAsync<JsonElement>($"/api/recordings/share?from=2026-12-{day}&to=2026-12-{day}"))[1];
        async Task<int> Counted(string name)
        {
            var figure = county.GetProperty(name);
            var list = await officer.GetFromJsonAsync<JsonElement>($"/api{figure.GetProperty("path").GetString()}");
            list.GetProperty("items").GetArrayLength().ShouldBe(figure.GetProperty("value").GetInt32());
            list.GetProperty("items").EnumerateArray().ShouldAllBe(row => name == "sealed" || row.GetProperty("state").GetString() == name);
            return list.GetProperty("total").GetInt32();
        }
        return (
            county.GetProperty("percent").GetDecimal(),
            await Counted("sealed"),
            await Counted("filmed"),
            await Counted("explained"),
            await Counted("missing")
        );
    }

    private static string Digest(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    private static string Words(JsonElement row, params string[] fields) => string.Join(' ', fields.Select(field => row.GetProperty(field).GetString()));

    private static string[] Mismatches(JsonElement view) =>
        [.. view.GetProperty("coverage").GetProperty("mismatches").EnumerateArray().Select(each => Words(each, "kind"))];
}

[Trait("run", "quick")]
public sealed class RecordingsOnSqlite(SqliteHost host) : RecordingTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class RecordingsOnPostgres(PostgresHost host) : RecordingTests(host), IClassFixture<PostgresHost>;
