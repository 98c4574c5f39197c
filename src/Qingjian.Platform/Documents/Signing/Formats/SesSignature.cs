using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.X509;

namespace Qingjian.Platform.Signing;

/// <summary>The structures SESeal and SES_Signature of version 4, from which readers of OFD take the seal's picture.</summary>
internal static class SesSignature
{
    public const string Vendor = "Qingjian";
    private const int Version = 4;
    private const int SealOfOrganisation = 1;
    private const int ListOfCertificates = 1;

    /// <summary>The seal. Its own key signs it, where a registered seal has the signature of the authority that made it.</summary>
    public static Task<Outcome<byte[]>> Seal(ISigningKey key, SealMark mark, DateTimeOffset at, CancellationToken stop)
    {
        var header = new DerSequence(new DerIA5String("ES"), DerInteger.ValueOf(Version), new DerIA5String(Vendor));
        var property = new DerSequence(
            DerInteger.ValueOf(SealOfOrganisation),
            new DerUtf8String(mark.Name),
            DerInteger.ValueOf(ListOfCertificates),
            new DerSequence(new DerOctetString(key.Certificate.Own.GetEncoded())),
            Time(at),
            Time(key.Certificate.View.NotBefore),
            Time(key.Certificate.View.NotAfter)
        );
        var (width, height) = (DerInteger.ValueOf((int)Math.Round(mark.Width)), DerInteger.ValueOf((int)Math.Round(mark.Height)));
        var picture = new DerSequence(new DerIA5String("png"), new DerOctetString(mark.Png), width, height);
        return Signed(new(header, new DerIA5String(mark.SealId), property, picture), key, stop);
    }

    /// <summary>One use of the seal, on the description that lies at this path of the OFD.</summary>
    public static Task<Outcome<byte[]>> Make(byte[] seal, byte[] description, string path, ISigningKey key, DateTimeOffset at, CancellationToken stop)
    {
        var digest = new DerBitString(KeyAlgorithms.Sm3(description));
        return Signed(new(DerInteger.ValueOf(Version), Asn1Object.FromByteArray(seal), Time(at), digest, new DerIA5String(path)), key, stop);
    }

    /// <summary>Who signed the description and when; null where the signature does not fit it.</summary>
    public static (SignerCertificate Signer, DateTimeOffset At)? Read(byte[] value, byte[] description)
    {
        var whole = Asn1Sequence.GetInstance(value);
        var signed = (Asn1Sequence)whole[0];
        var signer = new SignerCertificate([new X509Certificate(((Asn1OctetString)whole[1]).GetOctets())]);
        var fits = ((DerBitString)signed[3]).GetOctets().SequenceEqual(KeyAlgorithms.Sm3(description));
        return fits && signer.Verifies(signed.GetEncoded(Asn1Encodable.Der), ((DerBitString)whole[3]).GetOctets())
            ? (signer, new DateTimeOffset(((Asn1GeneralizedTime)signed[2]).ToDateTime().Ticks, TimeSpan.Zero))
            : null;
    }

    private static async Task<Outcome<byte[]>> Signed(DerSequence content, ISigningKey key, CancellationToken stop)
    {
        if (!(await key.Sign(content.GetEncoded(), stop)).Try(out var signature, out var why))
            return why;
        var certificate = new DerOctetString(key.Certificate.Own.GetEncoded());
        return new DerSequence(content, certificate, key.Certificate.Algorithm.SignatureId().Algorithm, new DerBitString(signature)).GetEncoded();
    }

    public static string Utc(DateTimeOffset at) => at.UtcDateTime.ToString("yyyyMMddHHmmss'Z'", CultureInfo.InvariantCulture);

    private static DerGeneralizedTime Time(DateTimeOffset at) => new(Utc(at));
}
