using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Org.BouncyCastle.Pkcs;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.OfficialSeals;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Documents.Signing.Keys;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Platform.Signing.SigningScene;

namespace Qingjian.Tests.Platform.Signing;

/// <summary>The three kinds of key through the API, and the public check of a file.</summary>
[Trait("run", "full")]
[Drives(typeof(AddSigningKey), typeof(ConnectSigningKey), typeof(ChangeSigningKey), typeof(CheckSealedFile))]
public sealed class SigningKeyTests(SigningKeyTests.SigningHost host) : IClassFixture<SigningKeyTests.SigningHost>
{
    private const string Keys = "/api/signing-keys";

    public sealed class SigningHost() : HostFixture(StorageKind.Embedded)
    {
        protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
            [
                new("Signing:Devices:soft:Module", SoftToken.Module),
                new("Signing:Devices:missing:Module", Path.Combine(Folder, "missing.so")),
                new("Signing:Networks", "127.0.0.1"),
                new("Signing:Timeout", "00:02:00"),
            ];
    }

    [Fact]
    public async Task A_key_gets_its_certificate_by_request_and_its_papers_stay_ours_after_renewal_and_retirement()
    {
        using var leader = await host.As(Role.BureauLeader, "611002");
        var key = await leader
            .PostAsJsonAsync(
                $"{Keys}/make",
                new
                {
                    name = Bureau,
                    algorithm = "sm2",
                    trial = false,
                }
            )
            .Done();
        var path = $"{Keys}/{key.Id()}";
        (await Test(leader, key).Code()).ShouldBe("certificate-missing");
        var pem = await leader.GetStringAsync($"{path}/request");
        var open = new Pkcs10CertificationRequest(Convert.FromBase64String(pem[PemEncoding.Find(pem).Base64Data])).GetPublicKey();
        (await Certify(Key(KeyAlgorithm.Sm2).Certificate.Own).Code()).ShouldBe("certificate-mismatch");
        key = await Certify(Issue(open, until: 2027)).Done();
        key = await Certify(Authority).Done();
        await Test(leader, key).Done();
        var paper = Value(await Seal("pdf", Value(await Open(key))));

        (await Certify(Issue(open, from: 2027)).Code()).ShouldBe("certificate-early");
        key = await Certify(Issue(open)).Done();
        Value(await Open(key)).Certificate.Chain.Count.ShouldBe(2);
        await leader
            .PutAsJsonAsync(
                path,
                new
                {
                    version = key.GetProperty("version"),
                    name = Bureau,
                    retired = true,
                }
            )
            .Done();
        Why(await Open(key)).Code.ShouldBe("key-retired");
        (await host.InScope(all => all.GetRequiredService<SigningKeys>().Check(paper, default))).Verdict.ShouldBe(SignatureVerdict.Whole);

        using var neighbour = await host.As(Role.BureauLeader, "611021");
        (await neighbour.Read(Keys)).GetArrayLength().ShouldBe(0);
        (await Test(neighbour, key).Code()).ShouldBe("not-found");

        Task<HttpResponseMessage> Certify(Org.BouncyCastle.X509.X509Certificate issued) =>
            leader.PostAsJsonAsync($"{path}/certificate", new { version = key.GetProperty("version"), files = new[] { issued.GetEncoded() } });
    }

    [Fact]
    public async Task An_imported_key_lies_encrypted_and_is_never_shown()
    {
        using var leader = await host.As(Role.BureauLeader, "611000");
        var own = StoredKey.Make(KeyAlgorithm.Sm2);
        byte[][] files = [Issue(own.Public).GetEncoded(), PemEncoding.WriteUtf8("PRIVATE KEY"u8, own.Pkcs8)];
        (await leader.PostAsJsonAsync($"{Keys}/import", new { name = Bureau, files = files[..1] }).Code()).ShouldBe("key-missing");
        var key = await leader.PostAsJsonAsync($"{Keys}/import", new { name = Bureau, files }).Done();
        await Test(leader, key).Done();
        var rows = await host.InScope(all => all.GetRequiredService<PlatformDb>().Set<SigningKeyRow>().ToListAsync());
        rows.ShouldAllBe(row => row.Secret.StartsWith("qj1.", StringComparison.Ordinal));
        (await leader.GetStringAsync(Keys)).ShouldNotContain("secret");
    }

    [Fact]
    public async Task A_token_signs_comes_back_after_being_away_and_is_not_asked_again_with_a_refused_PIN()
    {
        using var scene = new SigningScene();
        await SoftToken.Make(scene);
        using var leader = await host.As(Role.BureauLeader, "611000");
        (await leader.GetStringAsync($"{Keys}/devices")).ShouldBe("""["missing","soft"]""");
        var request = new
        {
            name = Bureau,
            kind = "device",
            device = "soft",
            secret = SoftToken.Pin,
            keyName = "Rsa",
            version = 0L,
        };
        (await Said(request with { device = SoftToken.Module })).ShouldContain("没有配置");
        (await Said(request with { device = "missing" })).ShouldContain("无法加载");
        (await Said(request with { secret = "000000" })).ShouldContain("不接受该 PIN");
        (await Said(request with { keyName = "" })).ShouldContain("EcdsaP256");
        Value(await Seal("ofd", Value(await Open(await leader.PostAsJsonAsync($"{Keys}/connect", request with { keyName = "EcdsaP256" }).Done()))));
        var key = await leader.PostAsJsonAsync($"{Keys}/connect", request).Done();
        key.Text("tokenLabel").ShouldBe("bureau");
        var opened = Value(await Open(key));
        foreach (var signature in await Many())
            Value(signature);

        var token = Directory.GetDirectories(scene["tokens"]).Single();
        await WhileAway(() => Task.CompletedTask);
        Value(await Seal("pdf", opened));

        await WhileAway(() => SoftToken.ChangePin(scene, SoftToken.Pin, "changed"));
        (await Many()).Select(each => Why(each).Code).Distinct().ShouldBe(["signing-pin"]);
        Why(await Open(key)).Code.ShouldBe("signing-pin");
        (await host.InScope(all => all.GetRequiredService<PlatformDb>().Audit.CountAsync(row => row.Kind == "signing-key.pin-refused"))).ShouldBe(1);
        // The token raises this flag at each wrong PIN, and a right one lowers it.
        (await Flags()).ShouldContain("user PIN count low");
        await SoftToken.ChangePin(scene, "changed", "changed");
        Why(await opened.Sign([1], default)).Code.ShouldBe("signing-pin");
        (await Flags()).ShouldNotContain("user PIN count low");

        await leader.PostAsJsonAsync($"{Keys}/{key.Id()}/connect", request with { secret = "changed", version = 2 }).Done();
        opened = Value(await Open(key));
        Value(await Seal("pdf", opened));
        await WhileAway(() => HangsAndRecovers(scene, "changed"));

        Task<Outcome<byte[]>[]> Many() => Task.WhenAll(Enumerable.Range(0, 200).Select(each => opened.Sign([(byte)each], default)));
        Task<string> Flags() => scene.Run("pkcs11-tool", $"--module {SoftToken.Module} --list-token-slots");
        async Task<string> Said(object body) => (await leader.PostAsJsonAsync($"{Keys}/connect", body).Refused()).Problem.Text("title");

        // The host unloads the module when the token is away, so that it reads the token afresh afterwards.
        async Task WhileAway(Func<Task> meanwhile)
        {
            Directory.Move(token, scene["away"]);
            Why(await Seal("pdf", opened)).Code.ShouldBe("signing-away");
            Directory.Move(scene["away"], token);
            await meanwhile();
        }
    }

    [Fact]
    public async Task A_mock_seal_service_gets_only_digests_and_no_bad_answer_is_used()
    {
        await using var service = new MockSealService();
        await service.Start();
        using var leader = await host.As(Role.BureauLeader, "611000");
        byte[][] files = [Issue(service.Key.Public).GetEncoded()];
        var request = new
        {
            name = Bureau,
            kind = "service",
            address = service.Address,
            secret = MockSealService.Token,
            keyName = "k1",
            files,
        };
        (await leader.PostAsJsonAsync($"{Keys}/connect", request with { secret = "other" }).Code()).ShouldBe("signing-token");
        (await leader.PostAsJsonAsync($"{Keys}/connect", request with { address = "签章平台" }).Code()).ShouldBe("signing-address");
        var key = Value(await Open(await leader.PostAsJsonAsync($"{Keys}/connect", request).Done()));
        Value(await Seal("pdf", key));
        service.Asked[^1].EnumerateObject().Select(each => each.Name).ShouldBe(["keyId", "algorithm", "digest"]);
        (await Direct(new())).ShouldBe("signing-address");

        service.Key = StoredKey.Make(KeyAlgorithm.Sm2);
        Why(await Seal("ofd", key)).Code.ShouldBe("signing-wrong");
        foreach (var (status, body) in new[] { (500, ""), (200, "<html>"), (200, "{}"), (200, new string(' ', 100_000)) })
        {
            service.Instead = http =>
            {
                http.Response.StatusCode = status;
                return http.Response.WriteAsync(body);
            };
            Why(await Seal("pdf", key)).Code.ShouldBe("signing-away");
        }
        service.Instead = http => Task.Delay(Timeout.Infinite, http.RequestAborted);
        (await Direct(new() { Networks = "127.0.0.1", Timeout = TimeSpan.FromMilliseconds(200) })).ShouldBe("signing-away");

        async Task<string> Direct(SigningOptions options)
        {
            using var client = new SealServiceClient(Options.Create(options));
            return Why(await client.CreateSigner(service.Address, MockSealService.Token, "k1")(key.Certificate, [1], default)).Code;
        }
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task The_public_learns_of_a_paper_only_by_its_unchanged_file_and_no_more_than_by_its_code()
    {
        using var leader = await host.As(Role.BureauLeader, "611000");
        using var anybody = host.Stranger();
        var key = Value(
            await Open(
                await leader
                    .PostAsJsonAsync(
                        $"{Keys}/make",
                        new
                        {
                            name = Bureau,
                            algorithm = "ecdsaP256",
                            trial = true,
                        }
                    )
                    .Done()
            )
        );
        var (pdf, ofd) = (Value(await Seal("pdf", key)), Value(await Seal("ofd", key)));
        (await Check(pdf).Done()).Text("message").ShouldContain("没有其用印记录");
        var paper = await Record(pdf, ofd);
        var byCode = await anybody.GetStringAsync($"/api/public/papers/check?digest={paper.ContentSha256}&number={Uri.EscapeDataString(paper.Number ?? "")}");
        var stranger = StoredKey.Make(KeyAlgorithm.EcdsaP256);
        foreach (var (format, file) in new[] { ("pdf", pdf), ("ofd", ofd) })
        {
            var found = await Check(file).Done();
            (found.Text("verdict"), found.GetProperty("annulled").GetBoolean()).ShouldBe(("whole", false));
            found.Text("message").ShouldContain("试用（自签名）");
            found.GetProperty("paper").Text("fileSha256").ShouldBe(paper.DocxSha256);
            found
                .GetProperty("paper")
                .EnumerateObject()
                .Select(each => each.Name)
                .ShouldBe(JsonElement.Parse(byCode).EnumerateObject().Select(each => each.Name));
            var forged = Value(await Seal(format, new VerifiedKey(stranger.CreateTrialCertificate(Bureau, Now), stranger.Signer)));
            (byte[], string)[] bad =
            [
                (forged, "foreign"),
                ([.. file, 0], "appended"),
                (file[..^1], "changed"),
                (Plain(format), "noSignature"),
                ([], "unreadable"),
            ];
            foreach (var (other, verdict) in bad)
            {
                found = await Check(other).Done();
                found.Text("verdict").ShouldBe(verdict);
                found.EnumerateObject().ShouldAllBe(each => each.Value.ValueKind != JsonValueKind.Object);
            }
        }

        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            (await db.Set<StampedPaper>().SingleAsync()).AnnulledReason = "marker";
            db.Add(new Withdrawal { Id = paper.OwnerId, At = Now });
            await db.Commit(new AuditRecord("test.annul", "list", "1", "作废"), default);
            return true;
        });
        var after = await Check(ofd).Done();
        (after.GetProperty("annulled").GetBoolean(), after.GetProperty("paper").GetProperty("cancelled").GetBoolean()).ShouldBe((true, true));
        after.GetRawText().ShouldNotContain("marker");

        anybody.DefaultRequestHeaders.ExpectContinue = true;
        (await Check(new byte[CheckSealedFile.MaxBytes + 1]).Code()).ShouldBe("too-large");
        for (var sent = 0; sent < CheckSealedFile.CallsPerHour; sent++)
            (await Check([1])).Dispose();
        (await Check(pdf)).StatusCode.ShouldBe(HttpStatusCode.TooManyRequests);

        Task<HttpResponseMessage> Check(byte[] file) => anybody.PostAsync("/api/public/papers/check-file", new ByteArrayContent(file));
    }

    private static async Task HangsAndRecovers(SigningScene scene, string pin)
    {
        // The module blocks while it opens its configuration, which is a pipe that nobody writes yet.
        await scene.Run("mkfifo", "hanging.conf");
        SoftToken.Configure(scene["hanging.conf"]);
        using var driver = new DeviceDriver(SoftToken.Module, TimeSpan.FromSeconds(1));
        foreach (var outcome in await Task.WhenAll(Enumerable.Range(0, 200).Select(_ => Label())))
            Why(outcome).Message.ShouldContain("没有响应");
        await scene.Run("cp", "softhsm2.conf hanging.conf");
        var label = await Label();
        for (var tries = 0; tries < 600 && !label.Try(out _, out _); tries++)
            label = await Label();
        Value(label).ShouldBe("bureau");

        Task<Outcome<string>> Label() => driver.Use<string>(new("", pin, "stored"), (_, token) => token, default);
    }

    private Task<Paper> Record(byte[] pdf, byte[] ofd) =>
        host.InScope(async all =>
        {
            var (db, audit) = (all.GetRequiredService<PlatformDb>(), new AuditRecord("test.issue", "list", "1", "制作"));
            var draft = new PaperDraft("DOC48", "611000", head => [head.Sign]) { Agency = new("611000", Bureau, "市局", "611000", "演环", "", "") };
            var (paper, _) = await all.GetRequiredService<PaperIssuer>().Issue(db, draft, audit, default);
            db.Add(
                new StampedPaper
                {
                    Id = "1",
                    PaperId = paper.Id,
                    SealId = Mark.SealId,
                    SealName = Mark.Name,
                    StampedAt = Now,
                    ApprovedByName = "marker",
                    KeeperName = "marker",
                    PdfSha256 = Convert.ToHexStringLower(SHA256.HashData(pdf)),
                    OfdSha256 = Convert.ToHexStringLower(SHA256.HashData(ofd)),
                }
            );
            await db.Commit(audit, default);
            return paper;
        });

    private static Task<HttpResponseMessage> Test(HttpClient who, JsonElement key) => who.PostAsync($"{Keys}/{key.Id()}/test", null);

    private Task<Outcome<ISigningKey>> Open(JsonElement key) => host.InScope(all => all.GetRequiredService<SigningKeys>().Open(key.Id(), default));
}
