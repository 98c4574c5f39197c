using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.Pkcs;
using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.OpenSsl;
using Org.BouncyCastle.Pkcs;
using Org.BouncyCastle.X509;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>What a certification authority hands out: PFX, P12, CER, P7B and PEM, in binary or as text. The content decides, not the name.</summary>
internal sealed partial record CertificateFiles(List<X509Certificate> Certificates, List<AsymmetricKeyParameter> Keys)
{
    private const int MaxFileBytes = 64 << 10;
    private const int MaxFiles = 8;

    public static Outcome<CertificateFiles> Read(IReadOnlyList<byte[]>? files, string? password)
    {
        files ??= [];
        if (files.Count > MaxFiles || files.Any(file => file is not { Length: <= MaxFileBytes }))
            return Refusal.OfField("certificate-file", "files", $"证书文件最多{MaxFiles}个，每个不超过{MaxFileBytes >> 10} KB。请核对是否选错了文件。");
        var found = new CertificateFiles([], []);
        foreach (var file in files)
        {
            using var reader = new StreamReader(new MemoryStream(file));
            var text = reader.ReadToEnd();
            var binary = Malformed.OrNull(() => Convert.FromBase64String(text)) ?? file;
            var isPfx = Malformed.OrNull(() => Pfx.GetInstance(binary)) is not null;
            var read = Malformed.OrNull(() =>
                isPfx ? FromPfx(binary, password ?? "")
                : PemBlock().IsMatch(text) ? FromPem(text, password ?? "")
                : new(FromDer(binary), [])
            );
            if (read is null && (isPfx || text.Contains("ENCRYPTED", StringComparison.Ordinal)))
                return Refusal.OfField("certificate-password", "password", "文件无法打开：密码不正确，或其加密方式不受支持。请核对电子认证机构提供的密码。");
            if (read is null or { Certificates: [], Keys: [] })
                return Refusal.OfField(
                    "certificate-file",
                    "files",
                    "所选文件中未识别到证书。请选择电子认证机构发回的 CER、P7B、PEM 或 PFX 文件；压缩包请先解压。"
                );
            found.Certificates.AddRange(read.Certificates);
            found.Keys.AddRange(read.Keys);
        }
        return found;
    }

    private static CertificateFiles FromPfx(byte[] file, string password)
    {
        var store = new Pkcs12StoreBuilder().Build();
        store.Load(new MemoryStream(file), password.ToCharArray());
        var certificates = store.Aliases.SelectMany(alias => store.GetCertificateChain(alias) ?? [store.GetCertificate(alias)]).OfType<X509CertificateEntry>();
        return new([.. certificates.Select(entry => entry.Certificate)], [.. store.Aliases.Where(store.IsKeyEntry).Select(alias => store.GetKey(alias).Key)]);
    }

    private static CertificateFiles FromPem(string text, string password)
    {
        var found = new CertificateFiles([], []);
        foreach (Match block in PemBlock().Matches(text))
            if (block.Groups[1].Value is "CERTIFICATE" or "PKCS7" or "CMS")
                found.Certificates.AddRange(FromDer(Convert.FromBase64String(block.Groups[2].Value)));
            else if (block.Groups[1].Value.EndsWith("PRIVATE KEY", StringComparison.Ordinal))
            {
                var pem = block.Value.Replace("SM2 PRIVATE", "EC PRIVATE", StringComparison.Ordinal);
                using var reader = new PemReader(new StringReader(pem), new Password(password));
                var key = reader.ReadObject();
                found.Keys.Add(key is AsymmetricCipherKeyPair pair ? pair.Private : (AsymmetricKeyParameter)key);
            }
        return found;
    }

    // The content type of a P7B is not looked at, because the national standards have an identifier of their own for it.
    private static List<X509Certificate> FromDer(byte[] file) =>
        Asn1Sequence.GetInstance(file)[0] is DerObjectIdentifier
            ? [.. SignedData.GetInstance(ContentInfo.GetInstance(file).Content).Certificates.Select(each => new X509Certificate(each.GetEncoded()))]
            : [new X509Certificate(file)];

    [GeneratedRegex("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END [A-Z0-9 ]+-----", RegexOptions.Singleline)]
    private static partial Regex PemBlock();

    private sealed class Password(string text) : IPasswordFinder
    {
        public char[] GetPassword() => text.ToCharArray();
    }
}
