using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Org.BouncyCastle.Pkcs;
using Org.BouncyCastle.X509;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Signing;
using Qingjian.Tests.Platform.Stamping;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.OfficialSeals;

// The seal that a province issued, and a key for each file.
public abstract partial class OfficialSealTests
{
    [Fact]
    public async Task An_issued_seal_stamps_with_a_key_for_each_file_while_its_term_and_its_list_allow()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        var (sm2, rsa) = (await CertifiedKey(story, "sm2"), await CertifiedKey(story, "rsa"));
        var province = new MockSealMaker(sm2.Certificate, Until: 2028);
        var file = await province.Issue();
        (await Import(SigningScene.Mark.Png).Code()).ShouldBe("seal-file");
        (await Import(await (province with { Until = 2026 }).Issue()).Code()).ShouldBe("seal-expired");
        (await Import(await (province with { User = rsa.Certificate }).Issue()).Code()).ShouldBe("seal-certificate-unlisted");
        var vector = await (province with { Picture = SigningScene.Plain("ofd") }).Issue();
        (await Import(vector).Code()).ShouldBe("seal-picture-needed");
        using var upload = new MultipartFormDataContent { { new ByteArrayContent((await PapersToSeal.Seal).Result().Png), "file", "印模.png" } };
        await Import(vector, (await story.Leader.PostAsync("/api/files", upload).Done()).Id()).Done();
        await Import(file).Done();
        (await seal.Keeper.Read($"{seal.Path}/condition")).GetProperty("issued").Text("code").ShouldBe(MockSealMaker.Code);
        (await seal.Row(seal.Path)).GetProperty("millimetres").GetInt32().ShouldBe(45);

        await story.ToInvestigation();
        var order = await Order(story);
        await seal.Stamp(order);
        (await story.Officer.Read($"/api/papers/{order}")).Text("stampedWith").ShouldBe(MockSealMaker.Name);
        IssuedSealTests.Part(await story.Officer.GetByteArrayAsync($"/api/papers/{order}/ofd"), "Seal.esl").ShouldBe(file);
        foreach (var (format, key) in new[] { ("ofd", sm2), ("pdf", rsa) })
        {
            var found = await PublicCheck(story, order, format);
            found.Text("message").ShouldBe("文件自盖章以来没有任何改动。");
            found.GetProperty("signer").Text("serial").ShouldBe(key.Certificate.SerialNumber.ToString(16).ToUpperInvariant());
        }

        (await seal.Keeper.Box("todo")).ShouldNotContain(IdOf(seal.Path));
        host.Clock.SetBeijing(2027, 12, 20);
        (await seal.Keeper.GetStringAsync("/api/inbox?box=todo")).ShouldContain("更新印章文件");
        host.Clock.SetBeijing(2028, 1, 3);
        (await seal.Keeper.Take(seal.Path, "try").Code()).ShouldBe("seal-expired");
        await Import(await (province with { Until = 2030 }).Issue()).Done();
        await Certify(story, sm2.Id);
        (await seal.Keeper.GetStringAsync($"{seal.Path}/condition")).ShouldContain("不在印章的证书列表中");
        (await seal.Keeper.Take(seal.Path, "try").Code()).ShouldBe("seal-certificate-unlisted");
        (await PublicCheck(story, order, "ofd")).Text("verdict").ShouldBe("whole");
        await story.Leader.Take(seal.Path, "change", new { seal = SealScene.Fields(sm2.Id, seal.KeeperId, story.LeaderId, draw: true) }).Done();
        (await story.Leader.GetStringAsync(seal.Path)).ShouldContain("改用自制印章");

        Task<HttpResponseMessage> Import(byte[] issued, string? picture = null) =>
            story.Leader.Take(seal.Path, "change", new { seal = SealScene.Fields(sm2.Id, seal.KeeperId, story.LeaderId, false, rsa.Id, issued, picture) });
    }

    [Fact]
    public async Task A_self_made_seal_says_so_and_only_a_released_program_can_give_it_one_real_key_for_both_files()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        var (sm2, rsa) = ((await CertifiedKey(story, "sm2")).Id, (await CertifiedKey(story, "rsa")).Id);
        (await Change(rsa, null).Code()).ShouldBe("seal-ofd-key");
        (await Change(sm2, null).Code()).ShouldBe("seal-pdf-key");
        (await Change(sm2, "unknown").Code()).ShouldBe("seal-key");
        // An earlier version let a caller register one key for both files.
        await host.InScope(all =>
            all.GetRequiredService<PlatformDb>()
                .Set<OfficialSeal>()
                .Where(row => row.Id == IdOf(seal.Path))
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.KeyId, rsa))
        );
        await Change(rsa, rsa).Done();
        (await story.Leader.GetStringAsync("/api/inbox?box=todo")).ShouldContain("补充签名密钥");

        await story.ToInvestigation();
        var order = await Order(story);
        await seal.Stamp(order);
        const string marked = "演示市生态环境局印章（自制印章）";
        (await story.Officer.Read($"/api/papers/{order}")).Text("stampedWith").ShouldBe(marked);
        new IssuedSeal(IssuedSealTests.Part(await story.Officer.GetByteArrayAsync($"/api/papers/{order}/ofd"), "Seal.esl")).View.Name.ShouldBe(marked);
        (await PublicCheck(story, order, "pdf")).Text("message").ShouldContain("自制的印章");
        await Change(sm2, rsa).Done();
        (await story.Leader.Box("todo")).ShouldNotContain(IdOf(seal.Path));

        Task<HttpResponseMessage> Change(string ofd, string? pdf) =>
            story.Leader.Take(seal.Path, "change", new { seal = SealScene.Fields(ofd, seal.KeeperId, story.LeaderId, pdfKeyId: pdf) });
    }

    private static async Task<JsonElement> PublicCheck(CaseStory story, string paper, string format)
    {
        using var file = new ByteArrayContent(await story.Officer.GetByteArrayAsync($"/api/papers/{paper}/{format}"));
        return await story.Party.PostAsync("/api/public/papers/check-file", file).Done();
    }

    private static async Task<(string Id, X509Certificate Certificate)> CertifiedKey(CaseStory story, string algorithm)
    {
        var key = await story
            .Leader.PostAsJsonAsync(
                "/api/signing-keys/make",
                new
                {
                    name = SigningScene.Bureau,
                    algorithm,
                    trial = false,
                }
            )
            .Done();
        return (key.Id(), await Certify(story, key.Id()));
    }

    private static async Task<X509Certificate> Certify(CaseStory story, string keyId)
    {
        var pem = await story.Leader.GetStringAsync($"/api/signing-keys/{keyId}/request");
        var certificate = SigningScene.Issue(new Pkcs10CertificationRequest(Convert.FromBase64String(pem.Split("-----")[2])).GetPublicKey());
        var version = (await story.Leader.Read("/api/signing-keys")).EnumerateArray().Single(key => key.Id() == keyId).GetProperty("version");
        await story.Leader.PostAsJsonAsync($"/api/signing-keys/{keyId}/certificate", new { version, files = new[] { certificate.GetEncoded() } }).Done();
        return certificate;
    }
}
