using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using ImageMagick;
using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.Cms;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Tests.Host.Abuse;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Platform.Signing.SigningScene;

namespace Qingjian.Tests.Platform.Signing;

/// <summary>Sealed files as Poppler and OpenSSL see them, and as the program's own check does.</summary>
public sealed class SignedFileTests : IDisposable
{
    private readonly SigningScene scene = new();

    public void Dispose() => scene.Dispose();

    [Theory]
    [InlineData(KeyAlgorithm.Rsa)]
    [InlineData(KeyAlgorithm.EcdsaP256)]
    public async Task Poppler_trusts_the_signature_and_draws_the_transparent_seal_in_its_place(KeyAlgorithm algorithm)
    {
        scene.Put("paper.pdf", Value(await Seal("pdf", Key(algorithm))));
        scene.Put("ca.cer", Authority.GetEncoded());
        await scene.Run("certutil", "-N -d sql:. --empty-password");
        await scene.Run("certutil", "-A -d sql:. -n ca -t C,C,C -i ca.cer");
        var said = await scene.Run("pdfsig", "-nssdir sql:. paper.pdf");
        foreach (var line in new[] { "Signature is Valid.", "Total document signed", "Certificate is Trusted.", "ETSI.CAdES.detached", Bureau })
            said.ShouldContain(line, Case.Sensitive, said);

        // One pixel for each millimetre.
        (await scene.Run("pdftoppm", "-r 25.4 -f 2 -singlefile -png paper.pdf page")).ShouldBeEmpty();
        using var page = new MagickImage(scene.Get("page.png"));
        using var pixels = page.GetPixels();
        (int X, int Y)[] places = [(123, 203), (159, 212), (117, 203), (123, 197), (140, 235)];
        places.Select(at => Convert.ToHexString(pixels.ToByteArray(at.X, at.Y, 1, 1, "RGB")!)).ShouldBe(["FF0000", "FF0000", "FFFFFF", "FFFFFF", "FFFFFF"]);
    }

    [Fact]
    public async Task OpenSsl_verifies_SM2_in_a_PDF_whose_attributes_are_those_of_PAdES()
    {
        var (key, plain) = (Key(KeyAlgorithm.Sm2), Plain("pdf"));
        var pdf = Value(await PdfSignature.Sign(plain, key, Mark, Now, default));
        pdf[..plain.Length].ShouldBe(plain);
        var text = Encoding.Latin1.GetString(pdf);
        text.ShouldContain("/M(D:20261118100000+08'00')");
        var range = Regex.Match(text, @"/ByteRange\[(.*?)\]").Groups[1].Value.Split(' ').Select(each => int.Parse(each, CultureInfo.InvariantCulture)).ToList();
        (range[2] + range[3]).ShouldBe(pdf.Length);
        using var cms = new Asn1InputStream(Convert.FromHexString(text[(range[1] + 1)..(range[2] - 1)]));
        var signer = SignerInfo.GetInstance(SignedData.GetInstance(ContentInfo.GetInstance(cms.ReadObject()).Content).SignerInfos.Single());
        var attributes = signer.SignedAttrs.Cast<Asn1Sequence>().ToDictionary(each => each[0].ToString()!, each => ((Asn1Set)each[1])[0]);
        attributes.Keys.ShouldBe(["1.2.840.113549.1.9.3", "1.2.840.113549.1.9.4", "1.2.840.113549.1.9.16.2.47"], ignoreOrder: true);
        ((Asn1OctetString)attributes["1.2.840.113549.1.9.4"]).GetOctets().ShouldBe(await Sm3([.. pdf[..range[1]], .. pdf[range[2]..]]));
        await VerifySm2(key, signer.SignedAttrs.GetEncoded(), signer.Signature.GetOctets());
    }

    [Fact]
    public async Task OpenSsl_verifies_the_parts_the_seal_and_the_signed_value_of_an_OFD()
    {
        var key = Key(KeyAlgorithm.Sm2);
        await ZipFile.ExtractToDirectoryAsync(new MemoryStream(Value(await Seal("ofd", key))), scene["ofd"]);
        var path = Named("/OFD.xml", "Signatures").Single().Value;
        path = Named(path, "Signature").Single().Attribute("BaseLoc")!.Value;
        Named(path, "StampAnnot").Single().Attributes().Skip(1).Select(each => each.Value).ShouldBe(["7", "120 200 42 42"]);
        Named(path, "Reference").Count().ShouldBe(3);
        foreach (var reference in Named(path, "Reference"))
            Convert.FromBase64String(reference.Value).ShouldBe(await Sm3(scene.Get($"ofd{reference.Attribute("FileRef")!.Value}")));
        var value = Asn1Sequence.GetInstance(scene.Get($"ofd{Named(path, "SignedValue").Single().Value}"));
        ((DerBitString)At(value, 0, 3)).GetOctets().ShouldBe(await Sm3(scene.Get($"ofd{path}")));
        ((Asn1OctetString)At(value, 0, 1, 0, 3, 1)).GetOctets().ShouldBe(Mark.Png);
        foreach (var signed in new[] { value, At(value, 0, 1) })
            await VerifySm2(key, At(signed, 0).GetEncoded(), ((DerBitString)At(signed, 3)).GetOctets());

        IEnumerable<XElement> Named(string part, string name) => XElement.Load(scene[$"ofd{part}"]).Descendants().Where(each => each.Name.LocalName == name);
        static Asn1Encodable At(Asn1Encodable from, params int[] places) => places.Aggregate(from, (each, place) => ((Asn1Sequence)each)[place]);
    }

    [Theory]
    [InlineData("pdf")]
    [InlineData("ofd")]
    public async Task Each_kind_of_bad_file_gets_its_own_verdict(string format)
    {
        var file = Value(await Seal(format, Key(KeyAlgorithm.EcdsaP256)));
        var whole = SignedFile.Check(file);
        (whole.Verdict, whole.SignedAt, whole.Signer!.Subject, whole.Signer.Trial).ShouldBe((SignatureVerdict.Whole, Now, Bureau, false));
        Verdict([.. file, 10]).ShouldBe(SignatureVerdict.Appended);
        Verdict(file[..^1]).ShouldBe(SignatureVerdict.Changed);
        Verdict([.. file[..60], (byte)~file[60], .. file[61..]]).ShouldBe(SignatureVerdict.Changed);
        Verdict(Plain(format)).ShouldBe(SignatureVerdict.NoSignature);
        foreach (var other in new[] { [], file[..20], Mark.Png, WithPart([], "word/document.xml", "<a/>") })
            Verdict(other).ShouldBe(SignatureVerdict.Unreadable);

        foreach (
            var (from, until, code, words) in new[]
            {
                (2020, 2026, "certificate-expired", "2026年1月1日8时00分到期"),
                (2027, 2030, "certificate-early", "时钟"),
            }
        )
        {
            var key = Key(KeyAlgorithm.EcdsaP256, from, until);
            var why = Why(await Seal(format, key));
            why.Code.ShouldBe(code);
            why.Message.ShouldContain(words);
            var forced =
                format == "pdf" ? PdfSignature.Write(Plain(format), key, Mark, Now, default) : OfdSignature.Write(Plain(format), key, Mark, Now, default);
            Verdict(Value(await forced)).ShouldBe(SignatureVerdict.OutOfValidity);
        }
    }

    [Fact]
    public async Task A_part_that_is_added_to_an_OFD_is_noticed_and_a_huge_one_is_not_unpacked()
    {
        var file = Value(await Seal("ofd", Key(KeyAlgorithm.EcdsaP256)));
        Verdict(WithPart(file, "Doc_0/Annots/Annotations.xml", "<a/>")).ShouldBe(SignatureVerdict.Changed);
        var huge = WithPart(file, "Doc_0/Signs/Sign_0/SignedValue.dat", new string('0', 16 << 20));
        var before = GC.GetAllocatedBytesForCurrentThread();
        Verdict(huge).ShouldBe(SignatureVerdict.Changed);
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(1 << 20);
    }

    [Theory]
    [InlineData("pdf")]
    [InlineData("ofd")]
    public async Task A_file_with_a_changed_byte_is_never_whole(string format)
    {
        var random = new Random(38540);
        foreach (var algorithm in Enum.GetValues<KeyAlgorithm>())
        {
            var file = Value(await Seal(format, Key(algorithm)));
            for (var place = 0; place < file.Length; place += Campaign.IsLong ? 1 : random.Next(1, 100))
                // The lowest bit makes another digit of a digit, and the sixth changes the case of a letter.
                foreach (var bits in new[] { 1, 32, random.Next(1, 256) })
                {
                    file[place] ^= (byte)bits;
                    Verdict(file).ShouldNotBe(SignatureVerdict.Whole, $"{algorithm}, byte {place} of {file.Length}, bits {bits}");
                    file[place] ^= (byte)bits;
                }
            Verdict(file).ShouldBe(SignatureVerdict.Whole);
        }
    }

    private static SignatureVerdict Verdict(byte[] file) => SignedFile.Check(file).Verdict;

    private async Task<byte[]> Sm3(byte[] content)
    {
        scene.Put("content", content);
        return Convert.FromHexString((await scene.Run("openssl", "dgst -sm3 -r content"))[..64]);
    }

    private async Task VerifySm2(ISigningKey key, byte[] message, byte[] signature)
    {
        scene.Put("message", message);
        scene.Put("signature", signature);
        scene.PutPem("own.pem", "CERTIFICATE", key.Certificate.Own.GetEncoded());
        const string verify = "pkeyutl -verify -certin -inkey own.pem -rawin -digest sm3 -pkeyopt distid:1234567812345678 -in message -sigfile signature";
        (await scene.Run("openssl", verify)).ShouldContain("Verified Successfully");
    }
}
