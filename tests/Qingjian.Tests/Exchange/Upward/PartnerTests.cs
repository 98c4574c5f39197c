using System.Net;
using System.Text.Json;
using Qingjian.Exchange.Parcels;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange.Upward;

/// <summary>Two installations of two provinces pass a clue one way and its result the other.</summary>
[Drives(typeof(KnowSender), typeof(CluesFromPartner), typeof(HearFromPartner))]
public abstract class PartnerTests(HostFixture host)
{
    private const string Here = "演示市生态环境局",
        There = "南阳市生态环境局",
        Third = "十堰市生态环境局";

    private sealed class OtherHouse() : HostFixture(StorageKind.Embedded);

    [Fact]
    public async Task A_clue_enters_the_other_register_once_and_its_receipt_and_result_come_back()
    {
        var other = new OtherHouse();
        await other.InitializeAsync();
        try
        {
            await Exchange(other);
        }
        finally
        {
            await other.DisposeAsync();
        }
    }

    private async Task Exchange(HostFixture other)
    {
        host.Clock.SetBeijing(2026, 11, 2, 10);
        other.Clock.SetBeijing(2026, 11, 4, 10);
        await MattersScene.Set(host);
        using var ours = await host.As(Role.EnforcementLead, "611000");
        using var theirs = await other.As(Role.EnforcementLead, "411300");
        using var county = await other.As(Role.EnforcementLead, "411323");
        var (ourKeys, theirKeys) = ((await ours.Look("/api/parcel-senders")).Text("keys"), (await theirs.Look("/api/parcel-senders")).Text("keys"));
        (await Know(ours, There, "611002", theirKeys).Code(), await Know(ours, There, "411300", ourKeys).Code()).ShouldBe(("sender-area", "sender-keys"));
        await Know(ours, There, "411400", theirKeys).Done();
        await Know(ours, Third, "420300", theirKeys).Done();

        var photo = await MattersScene.Upload(ours, "排口.png", 1);
        var seen = await Hand(ours, There, "routine_inspection", "=上游来水发黑，\n疑似\"淅川\"一侧排污", photo);
        var told = await Hand(
            ours,
            There,
            "public_complaint",
            "我叫张三丰，电话13912345678，河对岸夜里排污",
            await MattersScene.Upload(ours, "张三丰拍的.png", 2)
        );
        var elsewhere = await Hand(ours, Third, "routine_inspection", "给第三地的线索");

        // A parcel that left under a mistyped code holds nothing up.
        var astray = await Pack(ours, There);
        (await ours.DeleteAsync($"/api/parcel-senders/{(await Partner(ours, There)).Id()}")).EnsureSuccessStatusCode();
        await Know(ours, There, "411300", theirKeys).Done();
        (await ours.Look("/api/inbox?box=todo&kind=交换包"))
            .Each("items", "matter")
            .ShouldBe(["2条线索或结果待发送", "1条线索或结果待发送"], ignoreOrder: true);
        var partner = await Partner(ours, There);
        partner.GetProperty("waiting").GetInt32().ShouldBe(2);
        var batch = await ours.Batch(partner.Text("form"));
        var row = (await ours.RowsOf(batch))[0].Id();
        (await ours.PostAsJsonAsync($"/api/upward-rows/{row}/supply", new { heading = "办理结果", text = "假的" }).Code()).ShouldBe("batch-for-partner");
        await ours.Take(batch, "seal").Done();
        (await ours.Take(batch, "send").Code()).ShouldBe("batch-for-partner");
        await ours.Take(batch, "pack").Done();
        var parcel = await ours.GetByteArrayAsync($"{batch}/parcel");
        (await Partner(ours, There)).GetProperty("waiting").GetInt32().ShouldBe(0);

        (await Receive(theirs, parcel).Code()).ShouldBe("parcel-sender");
        await Know(theirs, Here, "611000", ourKeys).Done();
        await Know(county, Here, "611000", ourKeys).Done();
        (await Receive(county, parcel).Code(), await Receive(theirs, await Pack(ours, Third)).Code()).ShouldBe(("parcel-for-other", "parcel-for-other"));
        (await Receive(theirs, astray).Code()).ShouldBe("parcel-for-other");
        ParcelZip.Open(new MemoryStream(parcel)).Try(out var opened, out _).ShouldBeTrue();
        System.Text.Encoding.UTF8.GetString([.. opened.Zip.Rows, .. opened.Zip.ManifestBytes]).ShouldNotMatch("张三丰|13912345678|第三地");
        opened.Zip.Attached.Count.ShouldBe(1, "an informant's photo stays");
        (await Receive(theirs, (opened.Zip with { Attached = [MattersScene.Png] }).ToBytes()).Code()).ShouldBe("parcel-altered");
        var came = (await Receive(theirs, parcel).Done()).Id();
        (await Receive(theirs, parcel).Code()).ShouldBe("parcel-twice");
        await other.DeliverEvents();

        var clues = (await theirs.Look($"/api/parcels/{came}/rows")).GetProperty("rows").Each("items", "path").ConvertAll(path => $"/api{path}");
        var entered = await theirs.Look(clues[0]);
        (entered.Text("state"), entered.Text("content")).ShouldBe(("registered", (await ours.Look(seen)).Text("content")));
        entered.GetProperty("transfer").Text("unit").ShouldBe(Here);
        var file = entered.Each("files", "id").ShouldHaveSingleItem();
        (await theirs.GetByteArrayAsync($"/api/files/{file}")).ShouldBe(await ours.GetByteArrayAsync($"/api/files/{photo}"));
        (await county.GetAsync(clues[0])).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        (await theirs.Look("/api/inbox?box=todo&kind=线索")).Each("items", "step").ShouldBe(["初核", "初核"]);
        (await theirs.Look("/api/inbox?box=todo&kind=交换包")).Each("items", "step").ShouldBe(["发交换包"]);

        // A correction before the receipt makes no second clue.
        await ours.Take(seen, "redirect", new { to = Third, reason = "送错了" }).Done();
        await ours.Take(seen, "redirect", new { to = There, reason = "没有送错" }).Done();
        await Receive(theirs, await Pack(ours, There)).Done();
        await other.DeliverEvents();
        (await theirs.Look("/api/clues")).GetProperty("total").GetInt32().ShouldBe(2);
        (await theirs.GetStringAsync(clues[0])).ShouldContain("重新发来");

        host.Clock.SetBeijing(2026, 11, 5, 10);
        await Back();
        (await Standing(seen), await Standing(told), await Standing(elsewhere)).ShouldBe(("待对方反馈", "待对方反馈", "待对方签收"));
        await theirs.Take(clues[0], "dismiss", new { reason = "内部意见" }).Done();
        await theirs.Take(clues[0], "reply", new { reply = "是暴雨冲刷河泥，没有发现排污。" }).Done();
        await Back();
        var result = (await ours.Look(seen)).GetProperty("transfer");
        (result.Text("receivedOn"), result.Text("outcome")).ShouldBe(("2026-11-04", $"线索{entered.Text("number")}已排除：是暴雨冲刷河泥，没有发现排污。"));
        (await Standing(told)).ShouldBe("待对方反馈");
        (await theirs.NoBatch((await Partner(theirs, Here)).Text("form"))).ShouldBe("nothing-to-report");

        async Task Back()
        {
            await Receive(ours, await Pack(theirs, Here)).Done();
            await host.DeliverEvents();
        }

        async Task<string> Standing(string clue) => (await ours.Look(clue)).GetProperty("transfer").Text("awaits");
    }

    private async Task<string> Hand(HttpClient lead, string to, string sourceCode, string content, params string[] fileIds)
    {
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        var clue = new
        {
            sourceCode,
            foundAt = host.Clock.GetUtcNow(),
            target = $"{content[^2..]}的厂",
            division = "611023",
            place = "省界",
            element = "water",
            content,
            fileIds,
        };
        var at = $"/api/clues/{(await lead.PostAsJsonAsync("/api/clues", clue).Done()).Id()}";
        await lead.Registers(to);
        await lead.Take(at, "transfer", new { to, reason = sourceCode == "public_complaint" ? "张三丰（13912345678）说的地方在对方辖区" : "发生地在对方辖区" })
            .Done();
        return at;
    }

    private static async Task<JsonElement> Partner(HttpClient who, string name) =>
        (await who.Look("/api/parcel-senders")).GetProperty("senders").EnumerateArray().Single(one => one.Text("name") == name);

    private static async Task<byte[]> Pack(HttpClient who, string to)
    {
        var batch = await who.Batch((await Partner(who, to)).Text("form"));
        await who.Send(batch, "pack");
        return await who.GetByteArrayAsync($"{batch}/parcel");
    }

    private static Task<HttpResponseMessage> Know(HttpClient who, string name, string area, string keys) =>
        who.PostAsJsonAsync(
            "/api/parcel-senders/partners",
            new
            {
                name,
                area,
                keys,
            }
        );

    private static async Task<HttpResponseMessage> Receive(HttpClient who, byte[] parcel) =>
        await who.PostAsJsonAsync("/api/parcels", new { fileIds = await who.Stored(parcel, "交换包.zip") });
}

[Trait("run", "full")]
public sealed class PartnerOnSqlite(SqliteHost host) : PartnerTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PartnerOnPostgres(PostgresHost host) : PartnerTests(host), IClassFixture<PostgresHost>;
