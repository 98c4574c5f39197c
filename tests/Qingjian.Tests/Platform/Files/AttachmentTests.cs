using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Files;

public sealed class FileKindsTests
{
    public static TheoryData<string, string, string?> Heads =>
        new()
        {
            { "现场.JPG", "FFD8FFE000104A46", "image/jpeg" },
            { "证据.tif", "49492A0008000000", "image/tiff" },
            { "通知.doc", "D0CF11E0A1B11AE10000", "application/msword" },
            { "台账.xls", "D0CF11E0A1B11AE10000", "application/vnd.ms-excel" },
            { "报告.wps", "D0CF11E0A1B11AE10000", "application/wps-office.wps" },
            { "台账.et", "504B030414000000", "application/wps-office.et" },
            { "材料.zip", "504B030414000000", "application/zip" },
            { "材料.apk", "504B030414000000", null },
            { "录音.mp3", "4944330300000000", "audio/mpeg" },
            { "录音.mp3", "FFFB904400000000", "audio/mpeg" },
            { "录音.amr", "2321414D520A3C91", "audio/amr" },
            { "录音.m4a", "0000001C667479704D344120", "audio/mp4" },
            { "录像.avi", "52494646A2B3000041564920", "video/x-msvideo" },
            { "录像.mp4", "00000018667479706D703432", "video/mp4" },
            { "录像.mp4", "000000186674797061626364", "video/mp4" },
            { "录像", "0000001866747970" + "69736F6D", "video/mp4" },
            { "照片.avif", "000000186674797061766966", null },
            { "说明.txt", "E8AFB4E6988E", "text/plain" },
            { "说明.txt", "4D5A900003000000", null },
            { "页面.html", "3C68746D6C3E", null },
            { "图.svg", "3C7376673E", null },
            { "旧表.docx", "D0CF11E0A1B11AE10000", null },
            { "空", "", null },
        };

    [Theory, MemberData(nameof(Heads))]
    public void The_first_bytes_say_what_a_file_is_and_the_name_where_they_are_alike(string name, string head, string? type) =>
        FileKinds.DetectType(Convert.FromHexString(head), name).ShouldBe(type);
}

public abstract class AttachmentTests(HostFixture host)
{
    [Theory]
    [InlineData("photo.heic", "image/heic", false)]
    [InlineData("notice.ofd", "application/ofd", true)]
    public async Task A_file_as_people_have_it_is_kept_and_only_a_picture_opens_in_the_page(string name, string type, bool downloaded)
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var bytes = await File.ReadAllBytesAsync(Path.Combine(AppContext.BaseDirectory, "Platform", "Files", "testdata", name));
        var stored = await (await Send(officer, name, bytes)).Content.ReadFromJsonAsync<JsonElement>();
        stored.GetProperty("type").GetString().ShouldBe(type);
        await Opens(officer, stored, type, downloaded);
    }

    [Fact]
    public async Task A_text_that_holds_a_page_is_a_download()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var stored = await (await Send(officer, "说明.txt", "<script>alert(1)</script>"u8.ToArray())).Content.ReadFromJsonAsync<JsonElement>();
        await Opens(officer, stored, "text/plain", downloaded: true);
    }

    [Fact]
    public async Task A_film_of_45_MB_is_taken_and_what_is_larger_than_the_page_says_is_not()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var film = new byte[45 << 20];
        Convert.FromHexString("00000018667479706D703432").CopyTo(film, 0);
        (await Send(officer, "排口.mp4", film)).StatusCode.ShouldBe(HttpStatusCode.OK);

        var larger = await Send(officer, "排口.mp4", [.. film, .. film, .. new byte[(10 << 20) + 1]]);
        (await larger.Content.ReadAsStringAsync()).ShouldContain("文件超过 100 MB 上限");
    }

    [Fact]
    public async Task A_file_that_only_changed_its_name_is_told_so()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        (await (await Send(officer, "导出.xls", "<table></table>"u8.ToArray())).Content.ReadAsStringAsync()).ShouldContain("文件的内容不是 xls 格式");
        (await (await Send(officer, "程序.exe", "MZ"u8.ToArray())).Content.ReadAsStringAsync()).ShouldContain("ofd");
    }

    [Fact]
    public async Task A_film_is_served_by_ranges()
    {
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        var film = SomeMedia.Named("h264.mp4");
        var stored = await (await Send(officer, "排口.mp4", film)).Content.ReadFromJsonAsync<JsonElement>();
        officer.DefaultRequestHeaders.Add("Range", "bytes=100-199");
        using var part = await officer.GetAsync($"/api/files/{stored.GetProperty("id").GetString()}");
        part.StatusCode.ShouldBe(HttpStatusCode.PartialContent);
        (await part.Content.ReadAsByteArrayAsync()).ShouldBe(film[100..200]);
    }

    [Fact]
    public Task What_an_officer_brings_is_kept_whatever_it_is_with_both_digests_unless_it_changed_on_the_way() =>
        host.InScope(async services =>
        {
            var (store, db) = (services.GetRequiredService<FileStore>(), services.GetRequiredService<PlatformDb>());
            var sha256 = Convert.ToHexStringLower(SHA256.HashData("abc"u8));
            (await store.SaveEvidence(new MemoryStream("abd"u8.ToArray()), "a.dav", "611002", sha256, default)).Try(out _, out var why).ShouldBeFalse();
            why.Code.ShouldBe("file-digest");

            (await store.SaveEvidence(new MemoryStream("abc"u8.ToArray()), "a.dav", "611002", sha256, default)).Try(out var kept, out _).ShouldBeTrue();
            // The example of GB/T 32905.
            (kept.Type, kept.Sm3).ShouldBe((FileKinds.Unknown, "66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0"));
            LogEntries.ToEntry(await db.Evidence.SingleAsync(row => row.ObjectType == "file" && row.ObjectId == kept.Id)).Sm3!.Value.ToHex().ShouldBe(kept.Sm3);
            (await db.Files.CountAsync(file => file.Name == "a.dav")).ShouldBe(1);
            return 0;
        });

    [Fact]
    [Trait("run", "quick")]
    public async Task What_the_city_attaches_opens_for_whoever_reads_the_thing_and_for_nobody_else()
    {
        var (scene, neighbour) = (await SupervisionScene.Kiln(host), await SupervisionScene.Kiln(host));
        using var city = await host.As(Role.Enterprise, "611000", scene.EnterpriseId, name: "集团专员");
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var county = await scene.Officer();
        using var elsewhere = await scene.Officer("611021");
        using var administrator = await host.As(Role.SystemAdministrator, "611002");
        using var plant = await scene.Enterprise();
        using var other = await neighbour.Enterprise();
        var (repair, letter, loose) = (await Upload(city, "检修记录.png"), await Upload(lead, "提请函.png"), await Upload(lead, "别的.png"));
        var now = host.Clock.GetUtcNow();
        var mark = new
        {
            outletId = scene.OutletId,
            kind = "fault",
            from = now.AddHours(-6),
            to = now.AddHours(-2),
            reason = "设备检修，现场有记录",
            fileIds = new[] { repair },
        };
        await city.PostAsJsonAsync("/api/marks", mark).Done();
        var measure = new
        {
            enterpriseId = scene.EnterpriseId,
            kind = "power",
            by = "供电公司",
            basis = "停产整治决定书",
            fileIds = new[] { letter },
        };
        await lead.PostAsJsonAsync("/api/linked-measures", measure).Done();

        (await Readers(repair)).ShouldBe([county, plant]);
        (await Readers(letter)).ShouldBe([county]);
        (await Readers(loose)).ShouldBeEmpty();

        // Naming a file does not open it.
        using var head = await host.As(Role.EnforcementLead, "611002");
        (await head.PostAsJsonAsync("/api/linked-measures", measure with { fileIds = [loose] }).Refused()).Problem.Text("code").ShouldBe("no-file");
        await host.InScope(async services =>
        {
            foreach (var kind in services.GetServices<AttachedTo>())
                (await kind.Names(services, loose, default)).ShouldBeFalse();
            return 0;
        });

        static Task<string> Upload(HttpClient who, string name) => MattersScene.Upload(who, name, 1);

        async Task<List<HttpClient>> Readers(string id)
        {
            var readers = new List<HttpClient>();
            foreach (var who in new[] { county, elsewhere, administrator, plant, other })
                if ((await who.GetAsync($"/api/files/{id}")).IsSuccessStatusCode)
                    readers.Add(who);
            return readers;
        }
    }

    private static async Task Opens(HttpClient officer, JsonElement stored, string type, bool downloaded)
    {
        using var opened = await officer.GetAsync($"/api/files/{stored.GetProperty("id").GetString()}");
        opened.Content.Headers.ContentType!.MediaType.ShouldBe(type);
        (opened.Content.Headers.ContentDisposition?.DispositionType == "attachment").ShouldBe(downloaded);
        opened.Headers.GetValues("Content-Security-Policy").ShouldHaveSingleItem().ShouldContain("sandbox");
        opened.Headers.GetValues("X-Content-Type-Options").ShouldBe(["nosniff"]);
    }

    private static async Task<HttpResponseMessage> Send(HttpClient client, string name, byte[] bytes)
    {
        using var form = new MultipartFormDataContent { { new ByteArrayContent(bytes), "file", name } };
        return await client.PostAsync("/api/files", form);
    }
}

[Trait("run", "full")]
public sealed class AttachmentsOnSqlite(SqliteHost host) : AttachmentTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class AttachmentsOnPostgres(PostgresHost host) : AttachmentTests(host), IClassFixture<PostgresHost>;
