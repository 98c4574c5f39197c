using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.X509;

namespace Qingjian.Platform.Documents.Signing.Formats;

/// <summary>The structures SESeal and SES_Signature, from which readers of OFD take the seal's picture.</summary>
internal static class SesSignature
{
    public const string Vendor = "Qingjian";
    private const int Version = 4;
    private const int SealOfOrganisation = 1;
    private const int ListOfCertificates = 1;
    private const string ClockOfVersion1 = "yyyy-MM-dd HH:mm:ss";

    /// <summary>The issued seal unchanged, or else a self-made one that its own key signs.</summary>
    public static Task<Outcome<byte[]>> BuildSeal(ISigningKey key, SealMark mark, DateTimeOffset at, CancellationToken ct)
    {
        if (mark.Issued is { } issued)
            return Task.FromResult<Outcome<byte[]>>(issued);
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
        return SignStructure(new(header, new DerIA5String(mark.SealId), property, picture), key, ct);
    }

    /// <summary>Signs one use of the seal, in the seal's own version, over the description at this path of the OFD.</summary>
    public static async Task<Outcome<byte[]>> Make(byte[] sealFile, byte[] description, string path, ISigningKey key, DateTimeOffset at, CancellationToken ct)
    {
        var (seal, digest) = (Asn1Sequence.GetInstance(sealFile), new DerBitString(KeyAlgorithms.Sm3(description)));
        var version = DerInteger.ValueOf(VersionOf(seal));
        if (!version.HasValue(1))
            return await SignStructure(new(version, seal, Time(at), digest, new DerIA5String(path)), key, ct);
        // Version 1 has the time as text, and the certificate inside what is signed.
        var clock = new DerBitString(Encoding.ASCII.GetBytes(BeijingTime.ClockOf(at).ToString(ClockOfVersion1, CultureInfo.InvariantCulture)));
        var certificate = new DerOctetString(key.Certificate.Own.GetEncoded());
        var content = new DerSequence(version, seal, clock, digest, new DerIA5String(path), certificate, key.Certificate.Algorithm.SignatureId().Algorithm);
        return (await key.Sign(content.GetEncoded(), ct)).Try(out var signature, out var why)
            ? new DerSequence(content, new DerBitString(signature)).GetEncoded()
            : why;
    }

    /// <summary>Who signed the description and when; null where the signature does not fit it.</summary>
    public static (SignerCertificate Signer, DateTimeOffset At)? Read(byte[] value, byte[] description)
    {
        var signatureSequence = Asn1Sequence.GetInstance(value);
        var signed = (Asn1Sequence)signatureSequence[0];
        var (certificate, signature) = ((DerInteger)signed[0]).HasValue(1) ? (signed[5], signatureSequence[1]) : (signatureSequence[1], signatureSequence[3]);
        var signer = new SignerCertificate([new X509Certificate(((Asn1OctetString)certificate).GetOctets())]);
        var fits = ((DerBitString)signed[3]).GetOctets().SequenceEqual(KeyAlgorithms.Sm3(description));
        return fits && signer.Verifies(signed.GetEncoded(Asn1Encodable.Der), ((DerBitString)signature).GetOctets()) ? (signer, InstantOf(signed[2])) : null;
    }

    public static int VersionOf(Asn1Sequence seal)
    {
        var header = (Asn1Sequence)((Asn1Sequence)seal[0])[0];
        return ((DerInteger)header[1]).IntValueExact;
    }

    public static DateTimeOffset InstantOf(Asn1Encodable time) =>
        time is DerBitString clock
            ? BeijingTime.InstantOf(DateTime.ParseExact(Encoding.ASCII.GetString(clock.GetOctets()), ClockOfVersion1, CultureInfo.InvariantCulture))
            : new DateTimeOffset(Org.BouncyCastle.Asn1.X509.Time.GetInstance(time).ToDateTime().Ticks, TimeSpan.Zero);

    private static async Task<Outcome<byte[]>> SignStructure(DerSequence content, ISigningKey key, CancellationToken ct)
    {
        if (!(await key.Sign(content.GetEncoded(), ct)).Try(out var signature, out var why))
            return why;
        var certificate = new DerOctetString(key.Certificate.Own.GetEncoded());
        return new DerSequence(content, certificate, key.Certificate.Algorithm.SignatureId().Algorithm, new DerBitString(signature)).GetEncoded();
    }

    public static string FormatUtc(DateTimeOffset at) => at.UtcDateTime.ToString("yyyyMMddHHmmss'Z'", CultureInfo.InvariantCulture);

    private static DerGeneralizedTime Time(DateTimeOffset at) => new(FormatUtc(at));
}
