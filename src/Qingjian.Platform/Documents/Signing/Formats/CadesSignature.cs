using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.Cms;
using Org.BouncyCastle.Asn1.Ess;
using Org.BouncyCastle.X509;
using Attribute = Org.BouncyCastle.Asn1.Cms.Attribute;
using Pkcs = Org.BouncyCastle.Asn1.Pkcs.PkcsObjectIdentifiers;

namespace Qingjian.Platform.Documents.Signing.Formats;

/// <summary>The detached CMS signature inside a PDF. The check builds it again and compares, so that its unsigned fields cannot change either.
/// Sealed papers depend on this layout: another layout has to be added beside it.</summary>
internal static class CadesSignature
{
    public static async Task<Outcome<byte[]>> Make(byte[] content, ISigningKey key, CancellationToken ct)
    {
        var attributes = BuildAttributes(content, key.Certificate);
        return (await key.Sign(attributes.GetEncoded(), ct)).Try(out var signature, out var why) ? Encode(key.Certificate, attributes, signature) : why;
    }

    /// <summary>Who signed the content; null when anything differs. Only zeros may follow the signature.</summary>
    public static SignerCertificate? FindSigner(byte[] content, byte[] padded)
    {
        using var reader = new Asn1InputStream(padded);
        var data = SignedData.GetInstance(ContentInfo.GetInstance(reader.ReadObject()).Content);
        var signer = SignerInfo.GetInstance(data.SignerInfos[0]);
        var chain = data.Certificates.Select(each => new X509Certificate(each.GetEncoded()));
        var certificate = new SignerCertificate([.. chain.OrderByDescending(each => Id(each).Equals(signer.SignerID))]);
        var (attributes, signature) = (BuildAttributes(content, certificate), signer.Signature.GetOctets());
        var expected = Encode(certificate, attributes, signature);
        var same = padded.AsSpan().StartsWith(expected) && !padded.AsSpan(expected.Length).ContainsAnyExcept((byte)0);
        return same && certificate.Verifies(attributes.GetEncoded(), signature) ? certificate : null;
    }

    /// <summary>CMS does not sign the certificates of the issuers, so this digest of them is put into the signed content.</summary>
    public static string ChainDigest(SignerCertificate certificate) => Convert.ToHexString(SHA256.HashData(ToCertificateSet(certificate).GetEncoded()));

    // PAdES takes the time from the PDF's entry /M, and allows no attribute for it.
    private static DerSet BuildAttributes(byte[] content, SignerCertificate certificate) =>
        new(
            new Attribute(CmsAttributes.ContentType, new DerSet(CmsObjectIdentifiers.Data)),
            new Attribute(CmsAttributes.MessageDigest, new DerSet(new DerOctetString(certificate.Algorithm.Digest(content)))),
            new Attribute(Pkcs.IdAASigningCertificateV2, new DerSet(new SigningCertificateV2(new EssCertIDv2(SHA256.HashData(certificate.Own.GetEncoded())))))
        );

    private static byte[] Encode(SignerCertificate certificate, Asn1Set attributes, byte[] signature)
    {
        var digest = certificate.Algorithm.DigestId();
        var signer = new SignerInfo(Id(certificate.Own), digest, attributes, certificate.Algorithm.SignatureId(), new DerOctetString(signature), null);
        var data = new SignedData(
            new DerSet(digest),
            new ContentInfo(CmsObjectIdentifiers.Data, null),
            ToCertificateSet(certificate),
            null,
            new DerSet(signer)
        );
        return new ContentInfo(CmsObjectIdentifiers.SignedData, data).GetEncoded(Asn1Encodable.Der);
    }

    private static SignerIdentifier Id(X509Certificate certificate) => new(new IssuerAndSerialNumber(certificate.CertificateStructure));

    private static DerSet ToCertificateSet(SignerCertificate certificate) =>
        new(certificate.Chain.Select(each => (Asn1Encodable)each.CertificateStructure).ToArray());
}
