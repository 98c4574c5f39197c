using Org.BouncyCastle.X509;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>Finds among some certificates the one that belongs to a key, by having the key sign.</summary>
internal static class CertificateChoice
{
    private const int MaxChainLength = 6;
    private const int MaxCandidates = 8;

    public static readonly Refusal Mismatch = Refusal.OfField(
        "certificate-mismatch",
        "files",
        "证书与该密钥不配对，未保存。请核对证书是否为该密钥签发的；如收到两张证书，请选择签名证书。"
    );

    public static byte[] CreateChallenge() => [.. "Qingjian key test "u8, .. RandomNumberGenerator.GetBytes(16)];

    /// <summary>The fitting certificate with its issuers. One that is valid now is preferred, and an expired one is refused.</summary>
    /// <param name="current">The certificate that the key has so far; its issuers may be those of the new one.</param>
    public static async Task<Outcome<SignerCertificate>> FindMatching(
        List<X509Certificate> offered,
        SignerCertificate? current,
        SignMessage sign,
        DateTimeOffset now,
        CancellationToken ct
    )
    {
        List<X509Certificate> all = [.. offered.Union(current?.Chain ?? [])];
        var candidates = offered
            .Distinct()
            .Where(each => each.GetKeyUsage() is null or [true, ..] or [_, true, ..])
            .Select(each => Malformed.OrNull(() => BuildChain(each, all)))
            .OfType<SignerCertificate>()
            .OrderBy(each => each.Own.GetBasicConstraints() >= 0)
            .ThenBy(each => each.CheckValidAt(now) is not null)
            .ThenByDescending(each => each.View.NotAfter)
            .ToList();
        foreach (var candidate in candidates.Take(MaxCandidates))
            if ((await new VerifiedKey(candidate, sign).Sign(CreateChallenge(), ct)).Try(out _, out var why))
                return now > candidate.View.NotAfter ? candidate.CheckValidAt(now)! : candidate;
            else if (why != VerifiedKey.WrongSignature)
                return why;
        return candidates.Count > 0
            ? Mismatch
            : Refusal.OfField(
                "certificate-unfit",
                "files",
                "未找到可以签名的证书。请选择签名证书（不是加密证书或根证书），算法应为 SM2、ECDSA P-256 或 2048 至 4096 位的 RSA。"
            );
    }

    public static SignerCertificate BuildChain(X509Certificate own, List<X509Certificate> all)
    {
        // A public key that is malformed throws here, and not at the first signature.
        own.GetPublicKey();
        List<X509Certificate> chain = [own];
        while (chain.Count < MaxChainLength && all.Except(chain).FirstOrDefault(each => IsIssuerOf(each, chain[^1])) is { } issuer)
            chain.Add(issuer);
        return new(chain);
    }

    private static bool IsIssuerOf(X509Certificate issuer, X509Certificate issued) =>
        issuer.SubjectDN.Equivalent(issued.IssuerDN) && Malformed.OrNull(() => issued.IsSignatureValid(issuer.GetPublicKey()) ? issuer : null) is not null;
}
