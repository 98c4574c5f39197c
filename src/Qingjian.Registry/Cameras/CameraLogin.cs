namespace Qingjian.Registry.Cameras;

/// <summary>An account with its password, which answers a camera's challenge by Digest (RFC 2069, 2617, 7616) or Basic. The Digest of .NET cannot be used,
/// because it is not available for RTSP.</summary>
internal sealed partial class CameraLogin(string id, string account, string password, bool allowsPlain)
{
    public string Id => id;

    /// <summary>The account and password in the form used inside a URL.</summary>
    public string UserInfo => $"{Uri.EscapeDataString(account)}:{Uri.EscapeDataString(password)}@";

    public static bool IsBasic(string challenge) => challenge.StartsWith("Basic", StringComparison.OrdinalIgnoreCase);

    /// <summary>The value of the Authorization header; null when no challenge is both understood and safe.</summary>
    public string? Answer(IReadOnlyList<string> challenges, string method, string target, bool encrypted) =>
        challenges
            .Select(challenge => AnswerDigest(challenge, method, target, RandomNumberGenerator.GetHexString(16, true)))
            .FirstOrDefault(each => each is not null)
        ?? ((encrypted || allowsPlain) && challenges.Any(IsBasic) ? "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes($"{account}:{password}")) : null);

    internal string? AnswerDigest(string challenge, string method, string target, string ownNonce)
    {
        if (DigestPart().Match(challenge) is not { Success: true } part)
            return null;
        var parameters = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (Match each in Parameter().Matches(part.Groups[1].Value))
            parameters.TryAdd(each.Groups["name"].Value, each.Groups["value"].Value);
        var algorithm = parameters.GetValueOrDefault("algorithm", "MD5").ToUpperInvariant();
        var protections = parameters.GetValueOrDefault("qop", "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var usesQop = protections.Contains("auth");
        if (algorithm is not ("MD5" or "SHA-256") || !parameters.TryGetValue("nonce", out var nonce) || (protections.Length > 0 && !usesQop))
            return null;
        var realm = parameters.GetValueOrDefault("realm", "");
        var response = Hash($"{Hash($"{account}:{realm}:{password}")}:{nonce}:{(usesQop ? $"00000001:{ownNonce}:auth:" : "")}{Hash($"{method}:{target}")}");
        return $"Digest username=\"{account}\", realm=\"{realm}\", nonce=\"{nonce}\", uri=\"{target}\", response=\"{response}\""
            + (parameters.ContainsKey("algorithm") ? $", algorithm={algorithm}" : "")
            + (parameters.TryGetValue("opaque", out var opaque) ? $", opaque=\"{opaque}\"" : "")
            + (usesQop ? $", qop=auth, nc=00000001, cnonce=\"{ownNonce}\"" : "");

        string Hash(string text) =>
            Convert.ToHexStringLower(
                CryptographicOperations.HashData(algorithm == "MD5" ? HashAlgorithmName.MD5 : HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(text))
            );
    }

    [GeneratedRegex(@"(?:^|,) *Digest +([ -~]{1,2000})$", RegexOptions.IgnoreCase)]
    private static partial Regex DigestPart();

    [GeneratedRegex("""\b(?<name>\w+) *= *(?:"(?<value>[^"]*)"|(?<value>[^ ,"]+))""")]
    private static partial Regex Parameter();
}
