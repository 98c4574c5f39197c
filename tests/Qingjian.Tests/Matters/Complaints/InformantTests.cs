using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Files;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Files.PublicUpload;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Settings;
using Qingjian.Tests.Platform.Masking;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Complaints;

/// <summary>An informant is sealed however he arrives, and strangers have a budget.</summary>
[Drives(typeof(LookAtReporter), typeof(ReopenComplaint), typeof(DetachFiles), typeof(RemoveDeclinedFiles), typeof(PublicUploadSettings))]
public abstract class InformantTests(HostFixture host)
{
    private const string Public = "/api/public/complaints",
        CallerInText = "reported-faults-2/complaints-caller-in-text.csv";

    [Fact]
    public async Task Nothing_that_he_wrote_of_himself_is_shown_or_found_but_on_the_record()
    {
        var scene = await MattersScene.Set(host);
        using var stranger = host.Stranger();
        using var lead = await scene.Lead();
        const string text = "我是钱多宝，家住杏花苑7栋2单元903室，楼下烧烤店油烟，电话 139 5550 1234，微信 qdb_2026";
        var (code, id) = await Send(stranger, lead, "杏花苑7栋2单元903室外的烧烤店", text, "钱多宝");
        var photo = PlacedPhoto.Of();
        await Attach(stranger, code, photo, "钱多宝家阳台.jpg").Done();
        var at = $"/api/complaints/{id}";
        var file = (await lead.Read($"{at}/beside")).Each("files", "id")[0];
        (await lead.GetAsync($"{at}/originals/{file}").Code()).ShouldBe("informant-unasked");

        var opened = await lead.Take(at, "informant", new { reason = "向钱多宝核实" }).Done();
        opened.Each("words", "text").ShouldBe(["杏花苑7栋2单元903室外的烧烤店", text, "钱多宝家阳台.jpg"], ignoreOrder: true);
        (await lead.GetByteArrayAsync($"{at}/originals/{file}")).ShouldBe(photo);
        Photo.Examine(new MemoryStream(await lead.GetByteArrayAsync($"/api/files/{file}")), "image/jpeg").Latitude.ShouldBeNull();

        // Whoever accepts it pastes the original.
        await lead.Take(at, "accept", new { matter = text, place = "杏花苑7栋2单元903室外的烧烤店" }).Done();
        var thing = (await lead.Read(at)).GetProperty("thing");
        thing.Text("place").ShouldBe("杏花苑***外的烧烤店");
        var task = await scene.TaskFor(lead, thing.Text("clueId"));
        await Unseen(["钱多宝", "903室", "5550 1234", "qdb_2026"], id, $"/api/clues/{thing.Text("clueId")}", $"/api/tasks/{task}", $"{Public}/{code}");
    }

    [Fact]
    public async Task What_an_earlier_build_stored_and_copied_is_masked_on_reading_and_the_log_still_verifies()
    {
        var scene = await MattersScene.Set(host);
        using var stranger = host.Stranger();
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var (code, id) = await Send(stranger, lead, "河边", "有味", "孙满仓");
        await lead.Take($"/api/complaints/{id}", "accept", new { matter = "有味", enterpriseId = scene.EnterpriseId }).Done();
        // What is known of stored texts holds for the whole process, so each store uses a flat number of its own.
        var store = host.Services.GetRequiredService<MainDatabase>();
        var door = store.Kind == StorageKind.Embedded ? "602室" : "703室";
        var (text, place) = ($"砂场扬尘，孙满仓路过看见，家住梧桐巷41号2单元{door}，回13955506789。", $"梧桐巷41号2单元{door}对面的砂场");
        var clue = await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<MattersDb>();
            (await scope.GetRequiredService<FileStore>().Save(new MemoryStream(PlacedPhoto.Of(seconds: 9)), "孙满仓.jpg", "611002", null, 9999, default))
                .Try(out var file, out _)
                .ShouldBeTrue();
            var one = await db.Set<Complaint>().SingleAsync(each => each.Id == id);
            var told = await db.Clues.SingleAsync(each => each.Id == one.ClueId);
            (one.Text, one.Place, one.FileIds, told.Content, db.Entry(told).Property(each => each.Place).CurrentValue) = (text, place, [file!.Id], text, place);
            (db.Entry(one).Property(each => each.Screened).CurrentValue, db.Entry(told).Property(each => each.Screened).CurrentValue) = (false, false);
            var audit = new AuditRecord("complaint.accept", "complaint", id, $"{one.Number} 气味：{place} 受理") { Reason = "已向孙满仓核实" };
            db.Note(audit, line: "受理");
            await db.Commit(audit, default);
            return told.Id;
        });

        // Nothing is known of him yet, so his words are copied on as an earlier build copied them.
        var task = await scene.TaskFor(lead, clue);
        await scene.Accepted(lead, wang, task);
        var record = await scene.Arrived(wang, task);
        var content = JsonSerializer.SerializeToNode(MattersScene.FilledContent(host.Clock.GetUtcNow(), found: true))!;
        (content["place"], content["siteContact"]) = (place, "孙满仓");
        await scene.Filled(wang, record, content: content);
        await scene.Seal(wang, record).Done();
        var conditions = new
        {
            primaFacie = true,
            punishable = true,
            ownJurisdiction = true,
            withinLimitation = true,
        };
        var filed = await wang.PostAsJsonAsync(
                $"/api/clues/{clue}/case",
                new
                {
                    causeCode = "V003",
                    reason = "现场检查属实",
                    conditions,
                }
            )
            .Done();
        string[] copies = [$"/api/clues/{clue}", $"/api/tasks/{task}", $"/api/cases/{filed.Id()}", $"{Public}/{code}"];
        foreach (var copy in copies.Append($"/api/inspections/{record}"))
            (await lead.GetStringAsync(copy)).ShouldContain(door, customMessage: copy);

        // Without its key the name that he gave is not known, and the next start looks again.
        var name = (await store.Rows("SELECT sealed_name FROM matters_informant WHERE id = @p0", row => row.GetString(0), default, id)).Single();
        await StartWith("lost");
        (await lead.Read($"/api/complaints/{id}")).GetProperty("thing").Text("text").ShouldEndWith("家住***，回***。");
        (await Unscreened()).ShouldBe([id]);
        await StartWith(name);
        (await Unscreened()).ShouldBeEmpty();

        (await lead.Read($"/api/clues/{clue}")).Text("content").ShouldBe("砂场扬尘，***路过看见，家住***，回***。");
        await Unseen(["孙满仓", "，孙", "13955506789", "5550678", door], id, [.. copies, "/api/tasks/export?format=csv", "/api/complaints/rates"]);
        (await lead.Read($"/api/complaints?q={Uri.EscapeDataString("路过看见")}")).Each("items", "id").ShouldBe([id]);
        // Somebody of the same name, in words that are no copy, is somebody else.
        var written = (await lead.Read($"/api/inspections/{record}")).GetProperty("content");
        (written.Text("place"), written.Text("siteContact")).ShouldBe(("梧桐巷***对面的砂场", "孙满仓"));
        using (var print = new ZipArchive(await wang.GetStreamAsync($"/api/inspections/{record}/docx")))
        using (var words = new StreamReader(print.GetEntry("word/document.xml")!.Open()))
            (await words.ReadToEndAsync()).ShouldContain("梧桐巷***对面的砂场");

        var opened = await lead.Take($"/api/complaints/{id}", "informant", new { reason = "回访" }).Done();
        opened.Each("words", "text").ShouldBe([place, text, "孙满仓.jpg"], ignoreOrder: true);
        const string stored = "SELECT text FROM matters_complaint WHERE id = @p0 UNION ALL SELECT content FROM matters_clue WHERE id = @p1";
        (await store.Rows(stored, row => row.GetString(0), default, id, clue)).ShouldBe([text, text]);
        await Whole();

        async Task StartWith(string sealedName)
        {
            await store.Execute("UPDATE matters_informant SET sealed_name = @p0 WHERE id = @p1", default, sealedName, id);
            await host.Migrate(DataMigration.StoredInformants);
            await host.Services.RecallStoredQuotes(default);
        }

        Task<List<string>> Unscreened() => store.Rows("SELECT id FROM matters_complaint WHERE NOT screened", row => row.GetString(0), default);
    }

    [Fact]
    public async Task The_registered_telephone_of_the_firm_stays_from_the_complaint_to_the_clue()
    {
        var scene = await MattersScene.Set(host);
        using var stranger = host.Stranger();
        using var lead = await scene.Lead();
        var store = host.Services.GetRequiredService<MainDatabase>();
        await store.Execute("UPDATE registry_enterprise SET contact_phone = '0914-2388123' WHERE id = @p0", default, scene.EnterpriseId);
        var firm = await store.Rows("SELECT name FROM registry_enterprise WHERE id = @p0", row => row.GetString(0), default, scene.EnterpriseId);
        const string text = "夜里冒烟，该厂电话0914 2388123没人接，请回13955507777",
            shown = "夜里冒烟，该厂电话0914 2388123没人接，请回***";
        var at = $"/api/complaints/{(await Send(stranger, lead, firm[0], text)).Id}";
        await lead.Take(at, "accept", new { matter = text, enterpriseId = scene.EnterpriseId }).Done();
        var thing = (await lead.Read(at)).GetProperty("thing");
        (thing.Text("text"), (await lead.Read($"/api/clues/{thing.Text("clueId")}")).Text("content")).ShouldBe((shown, shown));
    }

    [Fact]
    public async Task A_grid_worker_names_a_neighbour_and_a_table_of_the_past_a_caller()
    {
        await MattersScene.Set(host);
        using var lead = await host.As(Role.EnforcementLead);
        using var grid = await host.As(Role.GridWorker, "611002");
        const string content = "村民吴桂香反映沟里有黑水，她的号码是13955504321，照片是冯玉梅拍的";
        var placed = PlacedPhoto.Of(seconds: 11);
        using var photo = new MultipartFormDataContent { { new ByteArrayContent(placed), "file", "冯玉梅13955502222.jpg" } };
        string[] fileIds = [(await grid.PostAsync("/api/files", photo).Done()).Id()];
        var report = new
        {
            sourceCode = "public_complaint",
            foundAt = host.Clock.GetUtcNow(),
            target = "沟口作坊",
            place = "王家沟",
            division = "611002",
            element = "water",
            content,
            fileIds,
        };
        var clue = $"/api/clues/{(await grid.PostAsJsonAsync("/api/clues", report).Done()).Id()}";
        (await lead.Read(clue)).Text("content").ShouldBe("村民***反映沟里有黑水，她的号码是***，照片是***拍的");
        (await lead.Read(clue)).Each("files", "name").ShouldBe(["举报材料1.jpg"]);
        Photo.Examine(new MemoryStream(await lead.GetByteArrayAsync($"/api/files/{fileIds[0]}")), "image/jpeg").Latitude.ShouldBeNull();
        (await lead.GetAsync($"{clue}/originals/{fileIds[0]}").Code()).ShouldBe("informant-unasked");
        var opened = await lead.Take(clue, "informant", new { reason = "核实" }).Done();
        opened.Each("words", "text").ShouldBe([content, "冯玉梅13955502222.jpg"], ignoreOrder: true);
        (await lead.GetByteArrayAsync($"{clue}/originals/{fileIds[0]}")).ShouldBe(placed);

        const string past =
            "举报编号,收到日期,渠道,区县,反映内容,处理结果\nL77,2025-04-16,来信,商州区,举报人郑福来反映锅炉冒烟,已电话答复郑福来（13955508888）\n";
        await Import(lead, "past-complaints", Encoding.UTF8.GetBytes(past));
        var id = (await lead.Read("/api/complaints?q=L77")).Each("items", "id").Single();
        string[] hidden = ["吴桂香", "13955504321", "冯玉梅", "13955502222", "郑福来", "13955508888"];
        await Unseen(hidden, id, clue, $"/api/files/{fileIds[0]}/about", "/api/past", $"/api/past/{id}");
    }

    [FactWithShared(CallerInText)]
    public async Task A_caller_in_the_text_of_a_hotline_order_is_sealed()
    {
        await MattersScene.Set(host);
        using var lead = await host.As(Role.EnforcementLead);
        await Import(lead, "complaints", Registry.Imports.Lists.WithDayOfReceipt(SharedData.PathOf(CallerInText)));
        var row = (await lead.Read("/api/complaints?q=SY0011")).GetProperty("items")[0];
        (row.Text("place"), row.Text("text")).ShouldBe(("演示路1号", "来电人***（电话***，身份证号***）反映工地夜间施工，要求保密"));
        await Unseen(["13900000001", "611002199001010010", "甲某"], row.Id());
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Uploads_stop_at_the_budget_and_those_of_declined_complaints_go_after_the_term()
    {
        host.Clock.Advance(TimeSpan.FromDays(1));
        await MattersScene.Set(host);
        using var stranger = host.Stranger();
        using var lead = await host.As(Role.EnforcementLead);
        using var admin = await host.As(Role.SystemAdministrator);
        await Budget(address: 2, daily: 100);
        var (gone, reopened) = (await Send(stranger, lead, "桥头", "有烟"), await Send(stranger, lead, "桥尾", "有烟"));
        var (own, common) = (Picture(900_000), Picture(300_000));
        await Attach(stranger, gone.Code, own).Done();
        await Attach(stranger, gone.Code, common).Done();
        await Attach(stranger, reopened.Code, common).Done();
        foreach (var chunked in new[] { false, true })
        {
            var (status, problem) = await Attach(stranger, gone.Code, Picture(700_000), chunked: chunked).Refused();
            (status, problem.Text("code"), problem.Text("title").Contains("投诉已经收到", StringComparison.Ordinal)).ShouldBe((429, "upload-budget", true));
        }
        (await admin.Read("/api/settings/public-uploads")).GetProperty("todayBytes").GetInt64().ShouldBe(own.Length + (2 * common.Length));

        // Senders at other addresses, all at once, share what is left of the day.
        await Budget(address: 2, daily: 5);
        var budget = host.Services.GetRequiredService<PublicUploadBudget>();
        var claims = await Task.WhenAll(
            Enumerable.Range(1, 8).Select(last => Task.Run(() => budget.TryClaim(new([192, 0, 2, (byte)last]), 1 << 20, 0, default)))
        );
        claims.Count(claim => claim is not null).ShouldBe(3);

        await lead.Take($"/api/complaints/{gone.Id}", "decline", new { reason = "不属实" }).Done();
        await lead.Take($"/api/complaints/{reopened.Id}", "decline", new { reason = "不属实" }).Done();
        var file = (await lead.Read($"/api/complaints/{gone.Id}/beside")).Each("files", "id")[0];
        await After(days: 9);
        Stored(own).ShouldBeTrue();
        await lead.Take($"/api/complaints/{reopened.Id}", "reopen", new { reason = "看错了" }).Done();
        await After(days: 2);
        (await lead.GetAsync($"/api/files/{file}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        Stored(own).ShouldBeTrue("a backup that is running may hold its row");
        await Whole();
        await After(days: 2);
        (Stored(own), Stored(common)).ShouldBe((false, true));
        (await lead.GetStringAsync($"/api/complaints/{gone.Id}")).ShouldContain("删除所附的2个文件");
        (await stranger.Read($"{Public}/{gone.Code}")).GetProperty("filesRemovedAt").ValueKind.ShouldBe(JsonValueKind.String);
        (await Attach(stranger, reopened.Code, own, chunked: true).Done()).GetInt32().ShouldBe(2);
        await Whole();

        Task Budget(int address, int daily) =>
            admin
                .Set(
                    "public-uploads",
                    new
                    {
                        addressMegabytes = address,
                        dailyMegabytes = daily,
                        declinedDays = 10,
                    }
                )
                .Done();

        Task After(int days)
        {
            host.Clock.Advance(TimeSpan.FromDays(days));
            return host.InScope(async scope =>
            {
                await ActivatorUtilities.CreateInstance<RemoveDeclinedFiles>(scope).Run(default);
                return true;
            });
        }

        bool Stored(byte[] content) =>
            File.Exists(FileStore.PathOf(host.Services.GetRequiredService<MainDatabase>(), Convert.ToHexStringLower(SHA256.HashData(content))));

        static byte[] Picture(int more) => [.. MattersScene.Png, .. RandomNumberGenerator.GetBytes(more)];
    }

    [Fact]
    public async Task Every_open_route_takes_some_kilobytes_but_those_named_here()
    {
        var open = host
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(route => route.Metadata.GetMetadata<AccessRule>() is { Permission: null })
            .ToList();
        // The first has the daily budget; the second reads nothing before it has checked the key in its address; the third keeps nothing.
        open.Where(route => !BodyLimits.HasSmallLimit(route))
            .Select(route => (route.RoutePattern.RawText, UploadRoom.TakesFiles(route)))
            .ShouldBe(
                [($"{Public}/{{code}}/files", true), ("/api/messages/receipts/{channelId}/{key}", false), ("/api/public/papers/check-file", false)],
                ignoreOrder: true
            );

        using var stranger = host.Stranger();
        var posts = open.FindAll(route => BodyLimits.HasSmallLimit(route) && route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods is ["POST"]);
        posts.Count.ShouldBeGreaterThan(10);
        foreach (var route in posts)
        foreach (var chunked in new[] { false, true })
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, route.RoutePattern.RawText!.Replace("{code}", "x", StringComparison.Ordinal));
            request.Content = new StringContent($$"""{"name":"{{new string('a', BodyLimits.Open)}}"}""", Encoding.UTF8, "application/json");
            request.Headers.TransferEncodingChunked = chunked;
            var (status, problem) = await stranger.SendAsync(request).Refused();
            (status, problem.Text("code")).ShouldBe((413, "too-large"), route.RoutePattern.RawText);
        }
    }

    // No page, list, export, bundle or audit record shows one of the words, and no search finds anything by them.
    private async Task Unseen(string[] words, string complaint, params string[] more)
    {
        using var lead = await host.As(Role.EnforcementLead);
        using var auditor = await host.As(Role.AuditAdministrator);
        var at = $"/api/complaints/{complaint}";
        var said = new StringBuilder();
        foreach (var path in more.Concat([at, $"{at}/beside", "/api/complaints/export?format=csv", "/api/clues/export?format=csv", "/api/inbox?box=todo"]))
            said.AppendLine(await lead.GetStringAsync(path));
        said.AppendLine(await auditor.GetStringAsync("/api/audit/export?format=csv"));
        using var bundle = new ZipArchive(await lead.GetStreamAsync($"/api/evidence/complaint/{complaint}/bundle"));
        foreach (var member in bundle.Entries)
        {
            using var reader = new StreamReader(member.Open());
            var content = await reader.ReadToEndAsync();
            said.AppendLine(member.Name.EndsWith(".json", StringComparison.Ordinal) ? JsonSerializer.Serialize(JsonDocument.Parse(content), Plain) : content);
        }
        foreach (var word in words)
        {
            said.ToString().Split('\n').Where(line => line.Contains(word, StringComparison.Ordinal)).ShouldBeEmpty();
            foreach (var (who, list) in new[] { (lead, "complaints"), (lead, "clues"), (lead, "tasks"), (auditor, "audit") })
                (await who.Read($"/api/{list}?q={Uri.EscapeDataString(word)}")).GetProperty("total").GetInt32().ShouldBe(0, $"{list} by {word}");
        }
    }

    private static readonly JsonSerializerOptions Plain = new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private async Task Whole()
    {
        await host.Services.GetRequiredService<Sequencer>().CatchUp(default);
        (await host.InScope(scope => scope.GetRequiredService<CheckIntegrity>().Run(default))).Faults.ShouldBeEmpty();
    }

    private static async Task<(string Code, string Id)> Send(HttpClient stranger, HttpClient lead, string place, string text, string? name = null)
    {
        var sent = await stranger
            .PostAsJsonAsync(
                Public,
                new
                {
                    kind = "smell",
                    division = "611002",
                    place,
                    text,
                    name,
                }
            )
            .Done();
        var rows = (await lead.Read("/api/complaints?size=50")).GetProperty("items").EnumerateArray();
        return (sent.Text("code"), rows.Single(row => row.Text("number") == sent.Text("number")).Id());
    }

    private static async Task<HttpResponseMessage> Attach(HttpClient who, string code, byte[] bytes, string name = "a.png", bool chunked = false)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{Public}/{code}/files");
        request.Content = new MultipartFormDataContent
        {
            {
                new ByteArrayContent(bytes) { Headers = { ContentType = new("image/png") } },
                "file",
                name
            },
        };
        request.Headers.TransferEncodingChunked = chunked;
        return await who.SendAsync(request);
    }

    private static async Task Import(HttpClient lead, string kind, byte[] table)
    {
        using var form = new MultipartFormDataContent { { new ByteArrayContent(table), "file", "工单.csv" } };
        form.Add(new StringContent((await lead.PostAsync($"/api/imports/{kind}/columns", form).Done()).GetProperty("headings").ToString()), "mapping");
        form.Headers.ContentLength = null;
        var batch = await lead.PostAsync($"/api/imports/{kind}", form).Done();
        batch.GetProperty("good").GetInt32().ShouldBe(1, batch.ToString());
        await lead.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();
    }
}

[Trait("run", "full")]
public sealed class InformantOnSqlite(SqliteHost host) : InformantTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class InformantOnPostgres(PostgresHost host) : InformantTests(host), IClassFixture<PostgresHost>;
