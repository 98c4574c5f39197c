using Org.BouncyCastle.Asn1.GM;
using Org.BouncyCastle.Asn1.X509;
using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.Crypto.Generators;
using Org.BouncyCastle.Crypto.Operators;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Crypto.Signers;
using Org.BouncyCastle.Math;
using Org.BouncyCastle.Pkcs;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.X509;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>A private key of the program's own key store, as PKCS#8.</summary>
internal sealed class StoredKey(KeyAlgorithm algorithm, byte[] pkcs8)
{
    public KeyAlgorithm Algorithm => algorithm;
    public byte[] Pkcs8 => pkcs8;
    public AsymmetricKeyParameter Private => field ??= PrivateKeyFactory.CreateKey(pkcs8);
    public AsymmetricKeyParameter Public => PublicOf(Private)!;

    public static StoredKey Make(KeyAlgorithm algorithm)
    {
        if (algorithm == KeyAlgorithm.Sm2)
        {
            var generator = new ECKeyPairGenerator();
            generator.Init(new ECKeyGenerationParameters(GMObjectIdentifiers.sm2p256v1, new SecureRandom()));
            return Of(generator.GenerateKeyPair().Private)!;
        }
        using AsymmetricAlgorithm key = algorithm == KeyAlgorithm.Rsa ? RSA.Create(2048) : ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new(algorithm, key.ExportPkcs8PrivateKey());
    }

    /// <summary>Null for a key of another algorithm or size.</summary>
    public static StoredKey? Of(AsymmetricKeyParameter key) =>
        PublicOf(key) is { } publicKey && KeyAlgorithms.Detect(SubjectPublicKeyInfoFactory.CreateSubjectPublicKeyInfo(publicKey)) is { } detected
            ? new(detected, PrivateKeyInfoFactory.CreatePrivateKeyInfo(key).GetEncoded())
            : null;

    public SignMessage Signer => (_, message, _) => Task.FromResult<Outcome<byte[]>>(Sign(message));

    /// <summary>A PKCS#10 request in PEM, for a certification authority.</summary>
    public string Request(string name)
    {
        var request = new Pkcs10CertificationRequest(new Asn1SignatureFactory(algorithm.StandardName(), Private), BuildSubject(name), Public, null);
        return PemEncoding.WriteString("CERTIFICATE REQUEST", request.GetEncoded()) + "\n";
    }

    /// <summary>A self-signed certificate for one year. Its name says what it is, so that other programs show that too.</summary>
    public SignerCertificate CreateTrialCertificate(string name, DateTimeOffset now)
    {
        var (generator, subject) = (new X509V3CertificateGenerator(), BuildSubject($"{name}（试用，自签名）"));
        generator.SetSerialNumber(new BigInteger(1, RandomNumberGenerator.GetBytes(16)));
        generator.SetSubjectDN(subject);
        generator.SetIssuerDN(subject);
        generator.SetNotBefore(BeijingTime.StartOf(BeijingTime.DayOf(now)).UtcDateTime);
        generator.SetNotAfter(BeijingTime.StartOf(BeijingTime.DayOf(now).AddYears(1)).AddSeconds(-1).UtcDateTime);
        generator.SetPublicKey(Public);
        generator.AddExtension(X509Extensions.KeyUsage, true, new KeyUsage(KeyUsage.DigitalSignature | KeyUsage.NonRepudiation));
        return new([new X509Certificate(generator.Generate(new Asn1SignatureFactory(algorithm.StandardName(), Private)).GetEncoded())]);
    }

    private byte[] Sign(byte[] message)
    {
        if (algorithm == KeyAlgorithm.Sm2)
        {
            var sm2 = new SM2Signer();
            sm2.Init(true, Private);
            sm2.BlockUpdate(message);
            return sm2.GenerateSignature();
        }
        using AsymmetricAlgorithm key = algorithm == KeyAlgorithm.Rsa ? RSA.Create() : ECDsa.Create();
        key.ImportPkcs8PrivateKey(pkcs8, out _);
        return key is RSA rsa
            ? rsa.SignData(message, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            : ((ECDsa)key).SignData(message, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
    }

    // The library drops the backslash. Without it, a name that begins with # would be read as encoded bytes.
    private static X509Name BuildSubject(string name) => new([X509Name.C, X509Name.CN], new List<string> { "CN", $"\\{name}" });

    private static AsymmetricKeyParameter? PublicOf(AsymmetricKeyParameter key) =>
        key switch
        {
            RsaPrivateCrtKeyParameters rsa => new RsaKeyParameters(false, rsa.Modulus, rsa.PublicExponent),
            ECPrivateKeyParameters { PublicKeyParamSet: { } curve } ec => new ECPublicKeyParameters("EC", ec.Parameters.G.Multiply(ec.D), curve),
            _ => null,
        };
}
