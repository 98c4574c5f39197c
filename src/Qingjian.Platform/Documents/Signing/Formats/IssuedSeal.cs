using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.X509;

namespace Qingjian.Platform.Documents.Signing.Formats;

/// <summary>What people read of an imported seal.</summary>
/// <param name="Code">The code that its maker gave it (印章编码).</param>
/// <param name="SelfMade">Its maker is its own user, or has a self-signed certificate.</param>
internal sealed record IssuedSealView(string Code, string Name, CertificateView Maker, DateTimeOffset NotBefore, DateTimeOffset NotAfter, bool SelfMade);

/// <summary>A seal as a seal-making system issues it: the structure SESeal of version 1 (GM/T 0031-2014), 4 (GB/T 38540) or 5 (GM/T 0031-2025).</summary>
internal sealed class IssuedSeal
{
    private const int MaxBytes = 1 << 20;
    private const int MaxNameLength = 100;

    private readonly SignerCertificate maker;
    private readonly DateTimeOffset madeAt;
    private readonly byte[] signedContent;
    private readonly byte[] signature;

    // The certificates that may use the seal, or their digests.
    private readonly List<byte[]> allowedCertificates;

    /// <summary>For a file that <see cref="Read"/> has accepted. Any other may throw.</summary>
    public IssuedSeal(byte[] file)
    {
        var sealSequence = Asn1Sequence.GetInstance(file);
        var content = (Asn1Sequence)sealSequence[0];
        var (property, picture) = ((Asn1Sequence)content[2], (Asn1Sequence)content[3]);
        (File, Version) = (file, SesSignature.VersionOf(sealSequence));
        // Version 1 nests the maker's three fields, signs two of them too, and has no field for the kind of its list.
        var proof = (Version == 1 ? (Asn1Sequence)sealSequence[1] : sealSequence.Skip(1)).ToList();
        var terms = property.Skip(Version == 1 ? 2 : 3).ToList();
        signedContent = (Version == 1 ? new DerSequence(content, proof[0], proof[1]) : content).GetEncoded();
        signature = KeyAlgorithms.AsDer(((DerBitString)proof[2]).GetOctets());
        maker = new([new X509Certificate(((Asn1OctetString)proof[0]).GetOctets())]);
        allowedCertificates =
        [
            .. ((Asn1Sequence)terms[0])
                .Select(each => each is Asn1Sequence digest ? digest[1] : each)
                .OfType<Asn1OctetString>()
                .Select(each => each.GetOctets()),
        ];
        madeAt = SesSignature.InstantOf(terms[1]);
        Picture = ((Asn1OctetString)picture[1]).GetOctets();
        (Width, Height) = (((DerInteger)picture[2]).IntValueExact, ((DerInteger)picture[3]).IntValueExact);
        View = new(
            ReadText(content[1]),
            ReadText(property[1]),
            maker.View,
            SesSignature.InstantOf(terms[2]),
            SesSignature.InstantOf(terms[3]),
            maker.View.Trial || ListsCertificate(maker)
        );
    }

    public byte[] File { get; }
    public int Version { get; }
    public IssuedSealView View { get; }

    /// <summary>Real seals have a PNG or a small OFD.</summary>
    public byte[] Picture { get; }

    /// <summary>In millimetres, as is the height.</summary>
    public int Width { get; }
    public int Height { get; }

    /// <summary>The seal in a file, binary or Base64, if its maker has signed it with a certificate that had not expired.</summary>
    public static Outcome<IssuedSeal> Read(byte[] file)
    {
        if (file.Length > MaxBytes || Malformed.OrNull(() => Parse(file)) is not { Version: 1 or 4 or 5, View.Name.Length: > 0 } seal)
            return Refusal.Of(
                "seal-file",
                "所选文件中未识别到电子印章。请向制章单位索取符合 GB/T 38540 的印章文件（一般是 .esl，不超过 1 MB）；图片、证书和压缩包均不是印章文件。"
            );
        if (Malformed.OrNull(() => seal.maker.Verifies(seal.signedContent, seal.signature) ? seal : null) is null)
            return Refusal.Of("seal-maker-signature", "制章人的签名未通过验证：文件被改动过，或签名算法不受支持。请向制章单位重新索取国密 SM2 的印章文件。");
        // Real seals outlive their maker's certificate, and some are dated before it.
        return seal.madeAt > seal.maker.View.NotAfter ? Refusal.Of("seal-maker-certificate", "制作该印章时，制章人的证书已经到期。请制章单位重新制作。") : seal;
    }

    /// <summary>Why the holder of a certificate cannot use the seal at that instant; null when he can.</summary>
    public Refusal? CheckUsableAt(DateTimeOffset at, SignerCertificate user) =>
        at > View.NotAfter
            ? Refusal.Of("seal-expired", $"印章已于{SignerCertificate.FormatMinute(View.NotAfter)}到期。请向制章单位办理续期，再由局领导导入新的印章文件。")
        : at < View.NotBefore
            ? Refusal.Of("seal-early", $"印章自{SignerCertificate.FormatMinute(View.NotBefore)}起生效。请届时办理；如已过该时间，请核对服务器的时钟。")
        : !ListsCertificate(user)
            ? Refusal.Of(
                "seal-certificate-unlisted",
                $"OFD 签名密钥的证书（序列号 {user.View.Serial}）不在印章的证书列表中。请局领导选用申领印章时所用的密钥；如换过证书，请制章单位重新制章后再导入。"
            )
        : null;

    // Readers re-encode the seal before they compare it, so only DER can be embedded unchanged.
    private static IssuedSeal? Parse(byte[] file)
    {
        using var reader = new StreamReader(new MemoryStream(file));
        var text = reader.ReadToEnd();
        var binary = Malformed.OrNull(() => Convert.FromBase64String(text)) ?? file;
        return Asn1Object.FromByteArray(binary).GetEncoded(Asn1Encodable.Der).SequenceEqual(binary) ? new(binary) : null;
    }

    private bool ListsCertificate(SignerCertificate certificate)
    {
        var encoded = certificate.Own.GetEncoded();
        return new[] { encoded, KeyAlgorithms.Sm3(encoded), SHA256.HashData(encoded) }.Any(form =>
            allowedCertificates.Exists(user => user.SequenceEqual(form))
        );
    }

    private static string ReadText(Asn1Encodable field) =>
        string.Concat(((IAsn1String)field).GetString().Where(each => !char.IsControl(each)).Take(MaxNameLength)).Trim();
}
