using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Mobile;

// A phone or its key is lost.
public abstract partial class NotebookTests
{
    [Fact]
    public async Task What_a_lost_phone_had_sent_is_written_on_in_the_office_and_what_it_sends_later_is_kept()
    {
        var outing = await Sent();
        var book = await outing.Wang.Begin(outing.TaskId);
        book.Add("write", new { production = "正在生产。" });
        book.Add(
            "answer",
            new
            {
                itemId = "CK-CEM-04",
                answer = "no",
                note = "泵停",
            }
        );
        book.Take("photo", TestNotebook.Picture(), "CK-CEM-04");
        await book.Send(submit: false);
        var phone = $"/api/phones/{outing.Wang.Id}";
        (await outing.Li.Officer.Take(phone, "lose", new { reason = "掉进河里" }).Code()).ShouldBe("phone-of-other");
        await Done(outing.Wang.Officer.Take(phone, "lose", new { reason = "掉进河里" }));

        await Done(outing.Li.Officer.Take(book.Path, "take-over", new { reason = "手机丢失" }));

        var record = await outing.Record();
        (record.GetProperty("content").Text("production"), record.GetProperty("photos").GetArrayLength()).ShouldBe(("正在生产。", 1));
        record.GetProperty("content").Each("answers", "note").ShouldBe(["泵停"]);
        (await outing.Li.Officer.GetFromJsonAsync<JsonElement>($"/api/inspections/{record.Text("id")}")).GetProperty("mayWrite").GetBoolean().ShouldBeTrue();
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        book.Finish();
        (await book.Send()).Text("obstacle").ShouldContain("报失");
        await Done(outing.Lead.Take(phone, "find", new { reason = "捞上来了" }));
    }

    [Fact]
    public async Task What_was_stored_of_a_file_when_the_key_was_lost_arrives_and_is_marked()
    {
        var outing = await Sent();
        var (book, wang, file) = (await outing.Wang.Begin(outing.TaskId), outing.Wang.Officer, NewId.Make());
        (await book.Send()).Text("state").ShouldBe("parked");
        var about = """{"medium":"film","name":"排口.mp4","itemId":null,"madeAt":"2026-11-18T01:00:00Z"}"""u8.ToArray();
        book.Files[file] = RandomNumberGenerator.GetBytes(900);
        (await Announce(wang, book, "another").Code()).ShouldBe("remnant-damaged");
        (await Announce(outing.Li.Officer, book, file)).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        await Done(Announce(wang, book, file));
        await Done(Announce(wang, book, file));
        await book.Send();

        var exhibit = (await outing.Progress()).GetProperty("exhibits").EnumerateArray().ShouldHaveSingleItem();
        (exhibit.Text("name"), exhibit.Text("sha256"), exhibit.GetProperty("covered").GetBoolean()).ShouldBe(
            ("排口.mp4", TestNotebook.Hash(book.Files[file]), false)
        );
        exhibit.GetProperty("marks").ToString().ShouldContain("密钥丢失");
        (await outing.Lead.GetByteArrayAsync($"/api/files/{exhibit.Text("fileId")}")).ShouldBe(book.Files[file]);

        var signed = await Finished(outing);
        await signed.SendNotes();
        (await Announce(wang, signed, file).Code()).ShouldBe("notebook-closed");

        Task<HttpResponseMessage> Announce(HttpClient who, TestNotebook of, string sealedFor) =>
            who.PutAsJsonAsync($"{of.Path}/files/{file}/remnant", new { about = of.Seal(about, $"{sealedFor}:about"), parts = 3 });
    }

    [Fact]
    public async Task What_waited_under_a_lost_key_is_opened_for_its_own_officer_and_nothing_else_is()
    {
        var outing = await Sent();
        var (wang, li, secret) = (outing.Wang, outing.Li, RandomNumberGenerator.GetBytes(32));
        var key = wang.Wrap([.. secret, .. Encoding.UTF8.GetBytes(wang.Id)]);

        (await (await Open(wang, wang, "site.outbox", "site.outbox")).Content.ReadFromJsonAsync<JsonElement>()).Text("text").ShouldBe("[\"已到厂门口\"]");

        (await Open(wang, wang, "pack", "pack").Code()).ShouldBe("stranded-unreadable");
        (await Open(wang, wang, "site.outbox", "pack").Code()).ShouldBe("stranded-unreadable");
        (await Open(li, li, "site.outbox", "site.outbox").Code()).ShouldBe("stranded-unreadable");
        (await Open(li, wang, "site.outbox", "site.outbox")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await Done(wang.Officer.Take($"/api/phones/{wang.Id}", "lose", new { reason = "掉进河里" }));
        (await Open(wang, wang, "site.outbox", "site.outbox").Code()).ShouldBe("phone-lost");

        Task<HttpResponseMessage> Open(TestPhone who, TestPhone phone, string name, string sealedFor) =>
            who.Officer.PostAsJsonAsync(
                $"/api/phones/{phone.Id}/stranded",
                new
                {
                    key,
                    name,
                    @sealed = TestPhone.Seal(secret, "[\"已到厂门口\"]"u8.ToArray(), sealedFor),
                }
            );
    }
}
