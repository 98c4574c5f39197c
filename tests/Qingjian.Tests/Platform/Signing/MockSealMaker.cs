using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.GM;
using Org.BouncyCastle.X509;
using Qingjian.Platform.Documents.Signing;

namespace Qingjian.Tests.Platform.Signing;

/// <summary>Stands in for a province's seal-making system. A seal is made in 2025, and its term runs between the first days of two years.</summary>
internal sealed record MockSealMaker(X509Certificate User, int Version = 4, int From = 2025, int Until = 2040, bool ByDigest = false)
{
    public const string Code = "61100000000017";
    public const string Name = "演示市生态环境局行政执法专用章";

    public ISigningKey Maker { get; init; } = SigningScene.Key(KeyAlgorithm.Sm2);
    public byte[] Picture { get; init; } = SigningScene.Mark.Png;

    public async Task<byte[]> Issue()
    {
        Asn1Encodable user = ByDigest
            ? new DerSequence(new DerPrintableString("SM3"), new DerOctetString(KeyAlgorithms.Sm3(User.GetEncoded())))
            : new DerOctetString(User.GetEncoded());
        Asn1Encodable[] kindOfList = Version == 1 ? [] : [DerInteger.ValueOf(ByDigest ? 2 : 1)];
        Asn1Encodable[] property = [DerInteger.ValueOf(1), new DerUtf8String(Name), .. kindOfList, new DerSequence(user), Time(2025), Time(From), Time(Until)];
        var content = new DerSequence(
            new DerSequence(new DerIA5String("ES"), DerInteger.ValueOf(Version), new DerIA5String("Province")),
            new DerIA5String(Code),
            new DerSequence(property),
            new DerSequence(new DerIA5String("png"), new DerOctetString(Picture), DerInteger.ValueOf(45), DerInteger.ValueOf(30))
        );
        var (certificate, algorithm) = (new DerOctetString(Maker.Certificate.Own.GetEncoded()), GMObjectIdentifiers.sm2sign_with_sm3);
        var signed = Version == 1 ? new DerSequence(content, certificate, algorithm) : content;
        var signature = new DerBitString((await Maker.Sign(signed.GetEncoded(), default)).Result());
        return (
            Version == 1
                ? new DerSequence(content, new DerSequence(certificate, algorithm, signature))
                : new DerSequence(content, certificate, algorithm, signature)
        ).GetEncoded();
    }

    private Asn1Encodable Time(int year) => Version == 1 ? new DerUtcTime($"{year % 100}0101000000Z") : new DerGeneralizedTime($"{year}0101000000Z");
}
