using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.GM;
using Org.BouncyCastle.Asn1.Nist;
using Org.BouncyCastle.Asn1.Pkcs;
using Org.BouncyCastle.Asn1.X509;
using Org.BouncyCastle.Asn1.X9;
using Org.BouncyCastle.Math;
using Org.BouncyCastle.Security;

namespace Qingjian.Platform.Documents.Signing;

/// <summary>How a key signs.</summary>
public enum KeyAlgorithm
{
    /// <summary>PKCS#1 v1.5 with SHA-256, 2,048 to 4,096 bits.</summary>
    [Label("RSA")]
    Rsa,

    /// <summary>With SHA-256.</summary>
    [Label("ECDSA P-256")]
    EcdsaP256,

    /// <summary>With SM3 and the default user id.</summary>
    [Label("国密 SM2")]
    Sm2,
}

/// <summary>The identifiers and digests of the algorithms.</summary>
internal static class KeyAlgorithms
{
    /// <summary>Null for any other key. The size is checked before any arithmetic, because the key may be a stranger's.</summary>
    public static KeyAlgorithm? Detect(SubjectPublicKeyInfo key)
    {
        if (PkcsObjectIdentifiers.RsaEncryption.Equals(key.Algorithm.Algorithm))
            return RsaPublicKeyStructure.GetInstance(key.ParsePublicKey()).Modulus.BitLength is >= 2047 and <= 4096 ? KeyAlgorithm.Rsa : null;
        return !X9ObjectIdentifiers.IdECPublicKey.Equals(key.Algorithm.Algorithm) ? null
            : X9ObjectIdentifiers.Prime256v1.Equals(key.Algorithm.Parameters) ? KeyAlgorithm.EcdsaP256
            : GMObjectIdentifiers.sm2p256v1.Equals(key.Algorithm.Parameters) ? KeyAlgorithm.Sm2
            : null;
    }

    public static string StandardName(this KeyAlgorithm algorithm) =>
        algorithm switch
        {
            KeyAlgorithm.Rsa => "SHA256withRSA",
            KeyAlgorithm.EcdsaP256 => "SHA256withECDSA",
            _ => "SM3withSM2",
        };

    public static AlgorithmIdentifier SignatureId(this KeyAlgorithm algorithm) =>
        algorithm switch
        {
            KeyAlgorithm.Rsa => new(PkcsObjectIdentifiers.Sha256WithRsaEncryption, DerNull.Instance),
            KeyAlgorithm.EcdsaP256 => new(X9ObjectIdentifiers.ECDsaWithSha256),
            _ => new(GMObjectIdentifiers.sm2sign_with_sm3),
        };

    public static AlgorithmIdentifier DigestId(this KeyAlgorithm algorithm) =>
        new(algorithm == KeyAlgorithm.Sm2 ? GMObjectIdentifiers.sm3 : NistObjectIdentifiers.IdSha256);

    public static byte[] Digest(this KeyAlgorithm algorithm, byte[] content) => algorithm == KeyAlgorithm.Sm2 ? Sm3(content) : SHA256.HashData(content);

    /// <summary>Devices, and some services, return the two numbers of an elliptic-curve signature concatenated instead of DER-encoded.</summary>
    public static byte[] AsDer(byte[] signature) =>
        signature.Length == 64
            ? new DerSequence(new DerInteger(new BigInteger(1, signature, 0, 32)), new DerInteger(new BigInteger(1, signature, 32, 32))).GetEncoded()
            : signature;

    public static byte[] Sm3(byte[] content) => DigestUtilities.CalculateDigest(GMObjectIdentifiers.sm3, content);
}
