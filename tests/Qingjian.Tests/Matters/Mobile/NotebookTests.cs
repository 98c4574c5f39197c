using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Evidence.Verification;
using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Matters.Mobile.Phones;
using Qingjian.Matters.Mobile.Sightings;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Tampering;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Mobile;

[Drives(
    typeof(EnrolPhone),
    typeof(OpenNotebook),
    typeof(TakeNotes),
    typeof(TakeFile),
    typeof(SubmitNotebook),
    typeof(AdoptNotebook),
    typeof(TakeOverNotebook),
    typeof(TakeRemnant),
    typeof(ApproveSighting),
    typeof(ApproveOtherOfficer),
    typeof(RefuseSighting),
    typeof(RegisterSighted),
    typeof(LinkSighted),
    typeof(LeaveUnregistered),
    typeof(OpenStranded)
)]
public abstract partial class NotebookTests(HostFixture host)
{
    private sealed record Outing(MattersScene Scene, HttpClient Lead, TestPhone Wang, TestPhone Li, string TaskId)
    {
        public string Task => $"/api/tasks/{TaskId}";

        public Task<JsonElement> Get(string path) => Lead.GetFromJsonAsync<JsonElement>(path);

        public async Task<JsonElement> Record() => await Get($"/api/inspections/{(await Get(Task)).Text("inspectionId")}");

        public Task<JsonElement> Progress() => Get($"/api/field/tasks/{TaskId}/progress");
    }

    private async Task<Outing> Sent()
    {
        host.Clock.SetBeijing(2026, 11, 18, 9);
        var scene = await MattersScene.Set(host);
        var (lead, wang, li) = (await scene.Lead(), await scene.Officer(scene.Wang, "王执法"), await scene.Officer(scene.Li, "李执法"));
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Text("id"));
        await scene.Accepted(lead, wang, task);
        return new(scene, lead, await TestPhone.Enrol(wang, host.Clock), await TestPhone.Enrol(li, host.Clock), task);
    }

    private async Task<TestNotebook> Finished(Outing outing, Action<JsonObject>? change = null)
    {
        var book = await outing.Wang.Begin(outing.TaskId);
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        book.Finish(change);
        return book;
    }

    [Fact]
    public async Task A_recusal_after_the_dispatch_is_told_to_the_dispatcher_and_on_the_phone()
    {
        var outing = await Sent();
        (await outing.Lead.Box("todo")).ShouldNotContain(outing.TaskId);

        await outing.Li.Officer.PostAsJsonAsync("/api/recusals", new { enterpriseId = outing.Scene.EnterpriseId, reason = "近亲属任职" }).Done();

        (await outing.Lead.Read("/api/inbox?box=todo&kind=回避")).Each("items", "step").ShouldContain("改派（李执法已申报回避）");
        (await outing.Wang.Officer.Read("/api/field/pack")).Each("tasks", "recused").ShouldBe(["李执法"]);
    }

    [Fact]
    public async Task A_visit_on_two_phones_becomes_the_sealed_record_with_the_words_that_were_signed()
    {
        var outing = await Sent();
        var (first, second) = (await outing.Wang.Begin(outing.TaskId), await outing.Li.Begin(outing.TaskId, writes: false));
        first.Add("colleague", new { code = second.Vouch(first.Id), fileId = (string?)null });
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        var photo = first.Take("photo", TestNotebook.Picture(), "CK-CEM-04");
        first.Add(
            "answer",
            new
            {
                itemId = "CK-CEM-04",
                answer = "no",
                note = "泵停",
            }
        );
        second.Add(
            "answer",
            new
            {
                itemId = "CK-CEM-04",
                answer = "yes",
                note = "",
            }
        );
        var seen = second.Take("photo", TestNotebook.Picture());
        first.Read(colleague: second.Vouch(first.Id));
        var later = second.Take("photo", TestNotebook.Picture());
        first.Signed("officer", outing.Scene.Wang);
        second.Signed("officer", outing.Scene.Li, sheet: first.SheetDigest);
        first.Signed("officer", outing.Scene.Li, second.Vouch(first.SheetDigest!));
        first.Signed("party", null);
        first.Add("closed", true);

        var standing = await first.Send();
        (await second.Send()).Text("state").ShouldBe("filed");

        standing.Text("state").ShouldBe("filed", standing.ToString());
        var record = await outing.Record();
        (record.Text("state"), record.Text("number")).ShouldBe(("sealed", standing.Text("record")));
        record.Each("photos", "sha256").ShouldBe([TestNotebook.Hash(first.Files[photo])]);
        record.GetProperty("photos")[0].Text("shownFileId").ShouldNotBe(record.GetProperty("photos")[0].Text("fileId"));
        (await outing.Lead.GetByteArrayAsync($"/api/files/{record.GetProperty("photos")[0].Text("fileId")}")).ShouldBe(first.Files[photo]);
        (await outing.Get(outing.Task)).Text("state").ShouldBe("feedback");

        var paper = (await outing.Get($"/api/inspections/{record.Text("id")}/text")).ToString();
        paper.ShouldContain("手机上读到的");
        paper.ShouldContain("已在本人手机上扫码签名");
        paper.ShouldContain("11010519491231002X");
        using var reader = await host.As(Role.SuperiorReader, "611000");
        (await reader.GetStringAsync($"/api/inspections/{record.Text("id")}/text")).ShouldNotContain("11010519491231002X");
        using var anybody = host.Anonymous();
        (await anybody.GetStringAsync($"/api/public/papers/check?digest={first.SheetDigest![..32]}")).ShouldContain(record.Text("number"));

        var progress = await outing.Progress();
        progress.GetProperty("differences")[0].GetProperty("answers").ToString().ShouldContain("李执法：是");
        progress
            .GetProperty("exhibits")
            .EnumerateArray()
            .ToDictionary(each => each.Text("key"), each => each.GetProperty("covered").GetBoolean())
            .ShouldBe(
                new Dictionary<string, bool>
                {
                    [photo] = true,
                    [seen] = true,
                    [later] = false,
                },
                ignoreOrder: true
            );

        while (await host.Services.GetRequiredService<Sequencer>().RunRound(default)) { }
        var receipt = (await first.Submit()).GetProperty("receipt");
        (await first.Submit()).GetProperty("receipt").ToString().ShouldBe(receipt.ToString());
        var (index, at) = (receipt.GetProperty("logIndex").GetInt64(), receipt.GetProperty("at").GetDateTimeOffset().ToUnixTimeMilliseconds());
        using var installation = RSA.Create();
        installation.ImportSubjectPublicKeyInfo(Convert.FromBase64String(outing.Wang.Enrolled.Text("receiptKey")), out _);
        var said = Encoding.UTF8.GetBytes($"qingjian-receipt\n{first.Id}\n{first.Head}\n{index}\n{at}");
        installation.VerifyData(said, Convert.FromBase64String(receipt.Text("signature")), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1).ShouldBeTrue();

        var zip = await outing.Lead.GetByteArrayAsync($"/api/evidence/inspection/{record.Text("id")}/bundle");
        var report = new VerificationReport();
        BundleVerification.Run(new MemoryStream(zip), [], report);
        report.Faults.ShouldBeEmpty();
        (await anybody.GetStringAsync($"/api/log/entry/{index}")).ShouldContain(first.Head);
        zip.AsSpan().IndexOf(second.Files[later]).ShouldBeGreaterThan(0);
        Encoding.UTF8.GetString(zip).ShouldContain("不在笔录签名的范围内");
        (await host.Services.GetRequiredService<CheckIntegrity>().Run(default)).Faults.ShouldBeEmpty();
        await EveryColumn.IsWatched(host, "matters_phone", "matters_notebook", "matters_notebook_note", "matters_notebook_file", "matters_inspection_photo");
    }

    [Fact]
    public async Task Notes_are_taken_in_their_order_and_once()
    {
        var outing = await Sent();
        var (book, wang) = (await outing.Wang.Begin(outing.TaskId), outing.Wang.Officer);
        book.Add("write", new { siteContact = "吴某" });
        book.Add("write", new { siteContact = "吴某某" });
        await TestNotebook.Put(wang, book.Path, book.Cover);

        (await Fates(book.Sealed(2))).ShouldBe(["held"]);
        (await Fates(book.Sealed(1), book.Sealed(1), book.Sealed(3))).ShouldBe(["taken", "have", "held"]);
        (await Fates(book.Sealed(2, book.Notes[2].Replace("\"n\":3", "\"n\":2", StringComparison.Ordinal)))).ShouldBe(["refused"]);
        (await Fates(new { n = 2, @sealed = book.Seal(Encoding.UTF8.GetBytes(book.Notes[1]), "3") })).ShouldBe(["refused"]);
        (await Fates(book.Sealed(2), book.Sealed(2, book.Notes[1] + " "))).ShouldBe(["taken", "refused"]);
        (await wang.PutAsJsonAsync($"{book.Path}/submission", new { notes = 3, last = book.Head })).StatusCode.ShouldBe(HttpStatusCode.Conflict);

        // The record has its number from the first note on, and only the phone writes it.
        var record = await outing.Record();
        (record.Text("state"), record.GetProperty("onPhone").GetBoolean()).ShouldBe(("draft", true));
        (await outing.Get(outing.Task)).GetProperty("inspections").GetArrayLength().ShouldBe(1);
        (await wang.Take($"/api/inspections/{record.Text("id")}", "seal").Code()).ShouldBe("record-on-phone");

        async Task<List<string>> Fates(params object[] notes) => (await MattersScene.Post(wang, $"{book.Path}/notes", new { notes })).Each("replies", "fate");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task There_is_no_receipt_before_every_file_is_here_with_its_hash()
    {
        var outing = await Sent();
        var (book, wang) = (await Finished(outing), outing.Wang.Officer);
        var file = book.Files.Keys.First();
        await book.SendNotes();

        var early = await book.Submit();
        (early.GetProperty("standing").Text("state"), early.GetProperty("missing").GetArrayLength(), early.GetProperty("receipt").ValueKind).ShouldBe(
            ("submitted", 3, JsonValueKind.Null)
        );
        (await book.SendPart(file, 0, book.Seal(book.Parts(file)[0], $"{file}:1")).Code()).ShouldBe("part-damaged");
        (await book.SendPart(file, 3, [1])).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await book.SendPart(file, 2);
        await book.SendPart(file, 2);
        (await TestNotebook.Put(wang, $"{book.Path}/files/{file}", null)).GetProperty("have").ToString().ShouldBe("[2]");
        await book.SendPart(file, 1);
        await book.SendPart(file, 0, book.Seal([.. book.Parts(file)[0], 0], $"{file}:0"));
        (await wang.PutAsync($"{book.Path}/files/{file}", null).Code()).ShouldBe("file-digest");
        (await outing.Record()).Text("state").ShouldBe("draft");

        (await book.Send()).Text("state").ShouldBe("filed");
        (await book.Send()).Text("state").ShouldBe("filed");
        (await outing.Record()).GetProperty("photos").GetArrayLength().ShouldBe(1);
    }

    [Theory]
    [InlineData("withdrawalOfferedAt", null, "回避")]
    [InlineData("certificateShownAt", null, "出示执法证件")]
    [InlineData("rightsReadAt", null, "告知")]
    [InlineData("violation", "没有给当事人看过的话", "不一致")]
    public async Task The_server_checks_the_steps_of_the_law_again_and_nobody_can_decide_them_away(string field, string? value, string said)
    {
        var outing = await Sent();
        var book = await Finished(outing, content => content[field] = value);

        var standing = await book.Send();

        standing.Text("state").ShouldBe("parked");
        standing.Text("obstacle").ShouldContain(said);
        (await outing.Lead.Take(book.Path, "adopt", new { reason = "照收" })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await outing.Record()).Text("state").ShouldBe("draft");
        await Done(outing.Lead.Take(book.Path, "set-aside", new { reason = "须重做" }));
    }

    [Fact]
    public async Task What_nobody_signed_is_not_offered_for_the_file()
    {
        var outing = await Sent();
        var book = await outing.Wang.Begin(outing.TaskId);

        (await book.Send()).Text("state").ShouldBe("parked");

        (await outing.Get(book.Path))
            .GetProperty("next")
            .EnumerateArray()
            .Single(each => each.Text("act") == "adopt")
            .Text("blocked")
            .ShouldContain("转到电脑续写");
    }

    [Fact]
    public async Task Only_the_colleagues_own_phone_can_say_that_he_was_there()
    {
        var outing = await Sent();
        var book = await outing.Wang.Begin(outing.TaskId);
        var text = $"QJ:V:{book.Id}:{outing.Scene.Li}:{book.Id}:1:0:{book.Head}:{outing.Li.Id}";
        book.Add("colleague", new { code = $"{text}:{outing.Wang.Sign(text)}", fileId = (string?)null });
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        book.Read();
        book.Add("closed", true);

        (await book.Send()).Text("obstacle").ShouldContain("李执法到场");
    }

    [Fact]
    public async Task A_notebook_comes_from_its_officer_or_through_whoever_dispatches_and_only_as_his_phone_signed_it()
    {
        var outing = await Sent();
        var book = await Finished(outing);
        using var stranger = await host.As(Role.EnforcementLead, "610100");
        (await outing.Li.Officer.PutAsJsonAsync(book.Path, book.Cover)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await stranger.PutAsJsonAsync(book.Path, book.Cover)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        foreach (var field in new[] { "order", "orderSeal", "key", "signature" })
        {
            var changed = book.Cover.DeepClone();
            changed[field] = "A" + changed[field]!.GetValue<string>();
            (await outing.Wang.Officer.PutAsJsonAsync(book.Path, changed).Code()).ShouldBe("notebook-unfit", field);
        }

        (await book.Send(carrier: outing.Lead)).Text("state").ShouldBe("filed");

        (await outing.Progress()).GetProperty("exhibits")[0].GetProperty("marks").ToString().ShouldContain("由支队长从导出文件收入");
        (await outing.Li.Officer.PostAsJsonAsync($"{book.Path}/notes", new { notes = Array.Empty<object>() })).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await stranger.GetAsync($"/api/field/tasks/{outing.TaskId}/progress")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task What_is_odd_about_clock_place_file_or_instrument_is_marked_and_kept()
    {
        var outing = await Sent();
        var book = await outing.Wang.Begin(outing.TaskId);
        var plain = book.Take("photo", TestNotebook.Picture());
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        (book.Offset, book.Longitude) = (-600_000, 110.04);
        var odd = book.Take("photo", RandomNumberGenerator.GetBytes(500));
        var gauging = new
        {
            itemId = (string?)null,
            outletId = outing.Scene.OutletId,
            factor = "a21002",
            oxygen = "9",
            instrument = "烟气分析仪",
            calibratedUntil = "2026-11-17",
        };
        book.Add(
            "write",
            new
            {
                measurements = new[]
                {
                    new
                    {
                        point = "窑尾",
                        item = "氮氧化物",
                        value = "506",
                        unit = "mg/m3",
                        method = "",
                        at = host.Clock.GetUtcNow(),
                        gauging,
                    },
                },
            }
        );
        await book.Send(submit: false);

        var progress = await outing.Progress();

        var marks = progress.GetProperty("exhibits").EnumerateArray().ToDictionary(each => each.Text("key"), each => each.GetProperty("marks"));
        marks[plain].GetArrayLength().ShouldBe(0);
        marks[odd]
            .EnumerateArray()
            .Select(each => each.GetString())
            .Take(3)
            .ShouldBe(["手机的时钟快 10 分钟，已按服务器校正", "距检查对象 9.2 公里", "位置跳变，快于每小时 150 公里"]);
        marks[odd].GetArrayLength().ShouldBe(4, "it does not open");
        progress.GetProperty("readings")[0].GetProperty("marks").ToString().ShouldContain("2026年11月17日到期");
        progress.GetProperty("readings")[0].GetProperty("monitor").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    private static async Task Done(Task<HttpResponseMessage> call)
    {
        var answer = await call;
        answer.IsSuccessStatusCode.ShouldBeTrue(await answer.Content.ReadAsStringAsync());
    }
}

[Trait("run", "full")]
public sealed class NotebookOnSqlite(SqliteHost host) : NotebookTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class NotebookOnPostgres(PostgresHost host) : NotebookTests(host), IClassFixture<PostgresHost>;
