using System.IO.Compression;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Evidence.Notes;
using Qingjian.Exchange.Parcels;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange.Upward;

public abstract partial class UpwardTests
{
    private const string ToHouse = "污染源档案（报上级的本系统）";

    private sealed class UpperHouse() : HostFixture(StorageKind.Embedded);

    [Fact]
    [Trait("run", "quick")]
    public async Task Parcels_pass_between_two_houses_whole_once_and_in_order_and_the_receipt_comes_back()
    {
        var upper = new UpperHouse();
        await upper.InitializeAsync();
        try
        {
            using var county = await host.Engineer("611026");
            using var city = await upper.Engineer();
            await Exchange(county, city);
        }
        finally
        {
            await upper.DisposeAsync();
        }
    }

    private async Task Exchange(HttpClient county, HttpClient city)
    {
        await county.Sources("J厂,611026,东路1号", "K厂,611026,东路2号");
        var (batch, first) = await Packed(county);
        await county.Sources("L厂,611026,东路3号");
        var (_, second) = await Packed(county);
        var keys = (await county.Look("/api/parcel-senders")).Text("keys");

        (await Receive(city, first).Code()).ShouldBe("parcel-sender");
        (await Know(city, "不是公钥").Code()).ShouldBe("sender-keys");
        using (var stranger = EcdsaP256Signer.Create(keys.Split('+')[0]))
            await Know(city, stranger.Key.ToString()).Done();
        (await Receive(city, first).Code()).ShouldBe("parcel-key");
        await Know(city, $" {keys}\r\n").Done();
        (await Receive(city, second).Code()).ShouldBe("parcel-gap");
        (await Receive(city, Changed(first, "rows.csv", "东路1号", "东路7号")).Code()).ShouldBe("parcel-altered");
        (await Receive(city, Changed(second, "manifest.json", "\"number\":2", "\"number\":1")).Code()).ShouldBe("parcel-altered");
        (await Receive(city, Changed(first, "checkpoint", "evidence\n", "evidence\n1")).Code()).ShouldBe("parcel-altered");
        (await Receive(city, Changed(first, "manifest.json", "\"sender\":\"611026\"", "\"sender\":null")).Code()).ShouldBe("parcel-unreadable");
        (await Receive(city, first[..^30]).Code()).ShouldBe("parcel-unreadable");
        (await Receive(city, await Forged(county, first)).Code()).ShouldBe("parcel-altered");

        var parcel = $"/api/parcels/{(await Receive(city, first).Done()).Id()}";
        (await Receive(city, await county.GetByteArrayAsync($"{batch}/parcel")).Code()).ShouldBe("parcel-twice");
        await Receive(city, second).Done();
        (await city.GetAsync($"{parcel}/receipt").Code()).ShouldBe("parcel-waiting");

        // The higher-level installation has two files of this name, and cannot tell which is meant.
        await city.NewEnterprise("K厂");
        await city.NewEnterprise("K厂", "611026");
        (await city.Look($"{parcel}/rows")).GetProperty("rows").Each("items", "state").ShouldBe(["waiting", "refused"]);
        await city.TakeIn(await Lists.Upload(city, "enterprises", await city.GetByteArrayAsync($"{parcel}/table"), "表.csv", new() { ["changes"] = "true" }));
        (await city.Look("/api/sources?q=J厂")).Each("items", "name").ShouldBe(["J厂"]);
        await county.TakeIn(await Lists.Upload(county, "receipts", await city.GetByteArrayAsync($"{parcel}/receipt"), "回执.csv"));
        (await county.Lines(batch)).ShouldBe(["J厂 new accepted", "K厂 new refused 企业名称：“K厂”已经登记。"]);
        await city.Take(parcel, "finish").Done();
        (await city.GetAsync($"{parcel}/table").Code()).ShouldBe("parcel-finished");

        await city.DeleteAsync($"/api/parcel-senders/{(await city.Look("/api/parcel-senders")).Each("senders", "id").Single()}").Done();
        (await Receive(city, first).Code()).ShouldBe("parcel-sender");

        // Exercises the tables of the receiving side on this installation's store too.
        using var own = await host.Engineer("611026");
        await Know(own, keys).Done();
        (await own.Look($"/api/parcels/{(await Receive(own, first).Done()).Id()}/rows"))
            .GetProperty("rows")
            .Each("items", "state")
            .ShouldBe(["accepted", "accepted"]);
    }

    private static async Task<(string Batch, byte[] Parcel)> Packed(HttpClient who)
    {
        var batch = await who.Batch(ToHouse);
        await who.Send(batch, "pack");
        return (batch, await who.GetByteArrayAsync($"{batch}/parcel"));
    }

    private static async Task<HttpResponseMessage> Receive(HttpClient who, byte[] parcel) =>
        await who.PostAsJsonAsync("/api/parcels", new { fileIds = await who.Stored(parcel, "交换包.zip") });

    private static Task<HttpResponseMessage> Know(HttpClient who, string keys) =>
        who.PostAsJsonAsync(
            "/api/parcel-senders",
            new
            {
                name = "演示柞水分局",
                area = "611026",
                keys,
            }
        );

    // Anybody's upload stands in the sender's log, under a true checkpoint.
    private async Task<byte[]> Forged(HttpClient who, byte[] parcel)
    {
        using var content = new MemoryStream(Changed(parcel, "manifest.json", "上报〔", "伪造〔"));
        ParcelZip.Open(content).Try(out var opened, out _).ShouldBeTrue();
        var file = await who.PostAsync("/api/files", Lists.Form(opened.Zip.ManifestBytes, "说明.txt")).Done();
        var attested = await host.InScope(all => all.GetRequiredService<Attestations>().Attest(new("file", file.Id()), file.Text("sha256"), default));
        attested.Try(out var attestation, out _).ShouldBeTrue();
        return (opened.Zip with { Attestation = attestation }).ToBytes();
    }

    private static byte[] Changed(byte[] parcel, string member, string from, string to)
    {
        using var file = new MemoryStream();
        file.Write(parcel);
        using (var zip = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true))
        {
            using var content = zip.GetEntry(member)!.Open();
            var bytes = new byte[content.Length];
            content.ReadExactly(bytes);
            var text = Encoding.UTF8.GetString(bytes);
            text.ShouldContain(from);
            content.SetLength(0);
            content.Write(Encoding.UTF8.GetBytes(text.Replace(from, to, StringComparison.Ordinal)));
        }
        return file.ToArray();
    }
}
