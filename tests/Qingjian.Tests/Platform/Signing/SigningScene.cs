using System.Diagnostics;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using ImageMagick;
using Org.BouncyCastle.Asn1.X509;
using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.Crypto.Operators;
using Org.BouncyCastle.Math;
using Org.BouncyCastle.X509;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Documents.Signing.Keys;
using Qingjian.Vocabulary;
using Shouldly;

namespace Qingjian.Tests.Platform.Signing;

/// <summary>A certification authority, small papers, and a folder in which the programs of others are run.</summary>
internal sealed class SigningScene : IDisposable
{
    public const string Bureau = "演示市生态环境局";
    public static readonly DateTimeOffset Now = new(2026, 11, 18, 10, 0, 0, BeijingTime.Offset);
    private static readonly StoredKey AuthorityKey = StoredKey.Make(KeyAlgorithm.EcdsaP256);
    public static readonly X509Certificate Authority = Issue(AuthorityKey.Public, usage: KeyUsage.KeyCertSign);
    public static readonly SealMark Mark = new("seal-1", Bureau, HalfRed(), 1, 120, 200, 42, 42);

    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-signing-").FullName;

    public string this[string name] => Path.Combine(folder, name);

    public static X509Certificate Issue(AsymmetricKeyParameter key, int from = 2020, int until = 2090, int usage = KeyUsage.DigitalSignature)
    {
        var (generator, root) = (new X509V3CertificateGenerator(), usage == KeyUsage.KeyCertSign);
        generator.SetSerialNumber(new BigInteger(1, RandomNumberGenerator.GetBytes(8)));
        generator.SetIssuerDN(new("CN=Test CA"));
        generator.SetSubjectDN(new(root ? "CN=Test CA" : $"CN={Bureau}"));
        generator.SetNotBefore(new(from, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        generator.SetNotAfter(new(until, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        generator.SetPublicKey(key);
        generator.AddExtension(X509Extensions.KeyUsage, true, new KeyUsage(usage));
        generator.AddExtension(X509Extensions.BasicConstraints, true, new BasicConstraints(root));
        return generator.Generate(new Asn1SignatureFactory("SHA256withECDSA", AuthorityKey.Private));
    }

    public static ISigningKey Key(KeyAlgorithm algorithm, int from = 2020, int until = 2090)
    {
        var key = StoredKey.Make(algorithm);
        return new VerifiedKey(new([Issue(key.Public, from, until), Authority]), key.Signer);
    }

    public static byte[] Plain(string format)
    {
        using var file = new MemoryStream();
        if (format == "pdf")
        {
            using var pdf = new PdfSharp.Pdf.PdfDocument();
            pdf.AddPage().Size = PdfSharp.PageSize.A4;
            pdf.AddPage().Size = PdfSharp.PageSize.A4;
            pdf.Save(file);
            return file.ToArray();
        }
        const string space = "xmlns:ofd='http://www.ofdspec.org/2016'";
        var root = WithPart([], "OFD.xml", $"<ofd:OFD {space}><ofd:DocBody><ofd:DocRoot>Doc_0/Document.xml</ofd:DocRoot></ofd:DocBody></ofd:OFD>");
        return WithPart(root, "Doc_0/Document.xml", $"<ofd:Document {space}><ofd:Pages><ofd:Page ID='3'/><ofd:Page ID='7'/></ofd:Pages></ofd:Document>");
    }

    public static byte[] WithPart(byte[] zip, string path, string text)
    {
        using var file = new MemoryStream();
        file.Write(zip);
        using (var archive = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true))
        {
            archive.GetEntry(path)?.Delete();
            using var part = archive.CreateEntry(path).Open();
            part.Write(Encoding.UTF8.GetBytes(text));
        }
        return file.ToArray();
    }

    public static Task<Outcome<byte[]>> Seal(string format, ISigningKey key) =>
        format == "pdf" ? PdfSignature.Sign(Plain(format), key, Mark, Now, default) : OfdSignature.Sign(Plain(format), key, Mark, Now, default);

    public static T Value<T>(Outcome<T> outcome)
    {
        outcome.Try(out var value, out var why).ShouldBeTrue(why?.Message);
        return value;
    }

    public static Refusal Why<T>(Outcome<T> outcome) => outcome.Fault().ShouldNotBeNull();

    public void Put(string name, byte[] content) => File.WriteAllBytes(this[name], content);

    public void PutPem(string name, string label, byte[] content) => File.WriteAllText(this[name], PemEncoding.WriteString(label, content) + "\n");

    public byte[] Get(string name) => File.ReadAllBytes(this[name]);

    /// <summary>All that a program prints; it has to succeed.</summary>
    public async Task<string> Run(string program, string arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["SOFTHSM2_CONF"] = this["softhsm2.conf"];
        var tool = await Process.RunAndCaptureTextAsync(start);
        var said = tool.StandardOutput + tool.StandardError;
        tool.ExitStatus.ExitCode.ShouldBe(0, said);
        return said;
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    // The upper half is red, and the lower half transparent black.
    private static byte[] HalfRed()
    {
        using var picture = new MagickImage(new MagickColor(0, 0, 0, 0), 8, 8);
        using (var pixels = picture.GetPixels())
            for (var place = 0; place < 32; place++)
                pixels.SetPixel(place % 8, place / 8, [255, 0, 0, 255]);
        return picture.ToByteArray(MagickFormat.Png32);
    }
}
