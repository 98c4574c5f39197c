using Org.BouncyCastle.Asn1.X509;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Crypto.Signers;
using Org.BouncyCastle.X509;

namespace Qingjian.Platform.Documents.Signing;

/// <summary>The details of a certificate that people read.</summary>
/// <param name="Trial">It is self-signed: no certification authority vouches for it.</param>
public sealed record CertificateView(
    string Subject,
    string Issuer,
    string Serial,
    DateTimeOffset NotBefore,
    DateTimeOffset NotAfter,
    string Sha256,
    bool Trial
);

/// <summary>The certificate of a signing key, followed by those of its issuers as far as they are known.</summary>
public sealed class SignerCertificate
{
    internal SignerCertificate(IReadOnlyList<X509Certificate> chain)
    {
        Chain = chain;
        Algorithm = KeyAlgorithms.Detect(Own.SubjectPublicKeyInfo) ?? throw new CryptographicException("The algorithm of the key is not supported.");
        View = new(
            GetCommonName(Own.SubjectDN),
            GetCommonName(Own.IssuerDN),
            Own.SerialNumber.ToString(16).ToUpperInvariant(),
            new(Own.NotBefore.Ticks, TimeSpan.Zero),
            new(Own.NotAfter.Ticks, TimeSpan.Zero),
            Convert.ToHexStringLower(SHA256.HashData(Own.GetEncoded())),
            Own.SubjectDN.Equivalent(Own.IssuerDN)
        );
    }

    /// <summary>The details of the certificate that people read.</summary>
    public CertificateView View { get; }

    /// <summary>How its key signs.</summary>
    public KeyAlgorithm Algorithm { get; }

    internal IReadOnlyList<X509Certificate> Chain { get; }
    internal X509Certificate Own => Chain[0];

    /// <summary>Why nothing may be signed with the certificate at that instant; null when it is valid.</summary>
    public Refusal? CheckValidAt(DateTimeOffset at) =>
        at > View.NotAfter
            ? Refusal.Of("certificate-expired", $"证书已于{FormatMinute(View.NotAfter)}到期，不能盖章。请向电子认证机构办理续期，再在“签名密钥”中导入新证书。")
        : at < View.NotBefore
            ? Refusal.Of("certificate-early", $"证书自{FormatMinute(View.NotBefore)}起生效，现在不能使用。请届时办理；如已过该时间，请核对服务器的时钟。")
        : null;

    internal static SignerCertificate FromText(string text) => new([.. text.Split(' ').Select(each => new X509Certificate(Convert.FromBase64String(each)))]);

    internal string ToText() => string.Join(' ', Chain.Select(each => Convert.ToBase64String(each.GetEncoded())));

    internal bool Verifies(ReadOnlySpan<byte> message, byte[] signature)
    {
        if (Algorithm == KeyAlgorithm.Sm2)
        {
            var sm2 = new SM2Signer();
            sm2.Init(false, Own.GetPublicKey());
            sm2.BlockUpdate(message);
            return sm2.VerifySignature(signature);
        }
        using AsymmetricAlgorithm key = Algorithm == KeyAlgorithm.Rsa ? RSA.Create() : ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(Own.SubjectPublicKeyInfo.GetEncoded(), out _);
        return key is RSA rsa
            ? rsa.VerifyData(message, signature, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            : ((ECDsa)key).VerifyData(message, signature, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
    }

    /// <summary>The 32 bytes that a device or service signs. SM2 puts a digest of the user id, the curve and the public key before the message.</summary>
    internal byte[] DigestToSign(byte[] message)
    {
        if (Algorithm != KeyAlgorithm.Sm2)
            return Algorithm.Digest(message);
        var key = (ECPublicKeyParameters)Own.GetPublicKey();
        byte[] curve = [.. key.Parameters.Curve.A.GetEncoded(), .. key.Parameters.Curve.B.GetEncoded(), .. key.Parameters.G.GetEncoded(false)[1..]];
        var identity = KeyAlgorithms.Sm3([0, 128, .. "1234567812345678"u8, .. curve, .. key.Q.GetEncoded(false)[1..]]);
        return KeyAlgorithms.Sm3([.. identity, .. message]);
    }

    private static string GetCommonName(X509Name name) => name.GetValueList(X509Name.CN).LastOrDefault() ?? name.ToString();

    internal static string FormatMinute(DateTimeOffset at) => BeijingTime.ClockOf(at).ToString("yyyy年M月d日H时mm分", CultureInfo.InvariantCulture);
}
