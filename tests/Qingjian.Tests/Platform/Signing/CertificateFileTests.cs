using System.Text;
using Org.BouncyCastle.Asn1.X509;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Keys;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Platform.Signing.SigningScene;

namespace Qingjian.Tests.Platform.Signing;

/// <summary>Requests that OpenSSL reads, and files of keys and certificates that it writes.</summary>
public sealed class CertificateFileTests
{
    [Theory]
    [InlineData(KeyAlgorithm.Rsa)]
    [InlineData(KeyAlgorithm.EcdsaP256)]
    [InlineData(KeyAlgorithm.Sm2)]
    public async Task The_request_verifies_and_the_answer_is_read_in_every_usual_form(KeyAlgorithm algorithm)
    {
        using var scene = new SigningScene();
        var key = StoredKey.Make(algorithm);
        scene.Put("own.csr", Encoding.ASCII.GetBytes(key.Request($"#1,{Bureau}")));
        var id = algorithm == KeyAlgorithm.Sm2 ? "-vfyopt distid:1234567812345678" : "";
        var said = await scene.Run("openssl", $"req -in own.csr -noout -verify -subject -nameopt utf8 {id}");
        said.ShouldContain("verify OK");
        said.ShouldContain($"CN=#1,{Bureau}");
        var trial = key.CreateTrialCertificate(Bureau, Now).View;
        (trial.Subject, trial.Trial).ShouldBe(($"{Bureau}（试用，自签名）", true));

        var own = Issue(key.Public);
        scene.PutPem("own.key", "PRIVATE KEY", key.Pkcs8);
        scene.PutPem("own.pem", "CERTIFICATE", own.GetEncoded());
        scene.PutPem("ca.pem", "CERTIFICATE", Authority.GetEncoded());
        scene.Put("own.cer", own.GetEncoded());
        scene.Put("bare.txt", [.. Encoding.UTF8.Preamble, .. Encoding.ASCII.GetBytes(Convert.ToBase64String(own.GetEncoded()) + "\r\n")]);
        await scene.Run("openssl", "crl2pkcs7 -nocrl -certfile ca.pem -certfile own.pem -out text.p7b");
        await scene.Run("openssl", "pkcs7 -in text.p7b -outform DER -out binary.p7b");
        const string export = "pkcs12 -export -inkey own.key -in own.pem -certfile ca.pem -passout pass:1234";
        await scene.Run("openssl", $"{export} -out new.pfx");
        await scene.Run("openssl", $"{export} -legacy -out old.p12");
        await scene.Run("openssl", "pkcs12 -in new.pfx -passin pass:1234 -passout pass:1234 -out all.pem");
        await scene.Run("openssl", $"{(algorithm == KeyAlgorithm.Rsa ? "rsa -traditional" : "ec")} -in own.key -out old.key");

        foreach (var names in new[] { "own.cer ca.pem", "ca.pem bare.txt", "text.p7b", "binary.p7b" })
            Value(await CertificateChoice.FindMatching(Read(names).Certificates, null, key.Signer, Now, default)).Chain.ShouldBe([own, Authority], names);
        foreach (var names in new[] { "new.pfx", "old.p12", "all.pem", "own.key text.p7b", "old.key text.p7b" })
        {
            var files = Read(names);
            var signer = StoredKey.Of(files.Keys.Single()).ShouldNotBeNull(names).Signer;
            Value(await CertificateChoice.FindMatching(files.Certificates, null, signer, Now, default)).Chain.ShouldBe([own, Authority], names);
        }
        Why(CertificateFiles.Read([scene.Get("new.pfx")], "4321")).Code.ShouldBe("certificate-password");
        Why(CertificateFiles.Read([scene.Get("all.pem")], null)).Code.ShouldBe("certificate-password");
        foreach (var other in new[] { scene.Get("own.csr"), Mark.Png, [], own.GetEncoded()[..100] })
            Why(CertificateFiles.Read([other], null)).Code.ShouldBe("certificate-file");

        CertificateFiles Read(string names) => Value(CertificateFiles.Read([.. names.Split(' ').Select(scene.Get)], "1234"));
    }

    [Fact]
    public async Task A_certificate_of_another_key_for_encryption_or_of_the_past_is_refused()
    {
        var key = StoredKey.Make(KeyAlgorithm.Sm2);
        foreach (var algorithm in Enum.GetValues<KeyAlgorithm>())
            (await Code(Key(algorithm).Certificate.Own)).ShouldBe("certificate-mismatch");
        (await Code(Issue(key.Public, usage: KeyUsage.KeyEncipherment))).ShouldBe("certificate-unfit");
        (await Code(Issue(key.Public, until: 2025))).ShouldBe("certificate-expired");

        async Task<string> Code(Org.BouncyCastle.X509.X509Certificate offered) =>
            Why(await CertificateChoice.FindMatching([offered], null, key.Signer, Now, default)).Code;
    }
}
