namespace Qingjian.Registry.Webhooks;

/// <summary>The symmetric scheme of Standard Webhooks.</summary>
internal static class WebhookSignature
{
    private const string Prefix = "whsec_";

    public static string NewSecret() => Prefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>HMAC-SHA256 over <c>id.seconds.body</c>, as it stands in the header.</summary>
    /// <param name="seconds">Unix time of the attempt.</param>
    public static string Sign(string secret, string id, long seconds, string body)
    {
        var signed = Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{id}.{seconds}.{body}"));
        return "v1," + Convert.ToBase64String(HMACSHA256.HashData(Convert.FromBase64String(secret[Prefix.Length..]), signed));
    }
}
