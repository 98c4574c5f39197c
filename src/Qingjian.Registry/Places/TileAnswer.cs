using System.Net;
using static Qingjian.Registry.Places.FetchTiles;

namespace Qingjian.Registry.Places;

/// <summary>Interprets the response of a tile service by its bytes. The declared content type is unreliable: 天地图 calls its imagery <c>image/jpg</c>, and
/// refusals come as text with status 200.</summary>
internal static partial class TileAnswer
{
    private const int MaxReasonLength = 120,
        MaxCharsRead = 8192;

    public static Tile Read(HttpStatusCode status, byte[] body, Uri requestUrl, string key)
    {
        if (status == HttpStatusCode.OK && DetectImageType(body) is { } type)
            return new(body, type, Failed: false);
        if (status is HttpStatusCode.NotFound or HttpStatusCode.NoContent || (status == HttpStatusCode.OK && body.Length == 0))
            return Tile.None;
        var text = string.Concat((EncodedText.Read(body) ?? "").Take(MaxCharsRead)).Trim();
        // WMTS 1.0.0 answers 400 both where the map ends and to a wrong parameter.
        if (text.Contains("TileOutOfRange", StringComparison.Ordinal))
            return Tile.None;
        var reason = WithoutSecrets(UserInput.Line(ExtractReason(text)), requestUrl, key);
        var serviceMessage = reason.Length == 0 || reason.Contains('\uFFFD') ? "" : $"对方答复：{string.Concat(reason.EnumerateRunes().Take(MaxReasonLength))}";
        return status == HttpStatusCode.BadRequest
            ? Tile.None with
            {
                Why = Tile.None.Why + serviceMessage,
            }
            : Tile.Failure(DescribeStatus(status) + serviceMessage);
    }

    private static string? DetectImageType(ReadOnlySpan<byte> body) =>
        body switch
        {
            [0x89, 0x50, 0x4E, 0x47, ..] => "image/png",
            [0xFF, 0xD8, 0xFF, ..] => "image/jpeg",
            { Length: >= 12 } when body.StartsWith("RIFF"u8) && body[8..].StartsWith("WEBP"u8) => "image/webp",
            _ => null,
        };

    private static string ExtractReason(string text)
    {
        if (text.StartsWith('<'))
            return WebUtility.HtmlDecode(MarkedReason().Match(text).Groups[1].Value);
        if (!text.StartsWith('{'))
            return text;
        try
        {
            using var json = JsonDocument.Parse(text);
            string[] fields = ["code", "msg", "message", "resolve"];
            return string.Join(' ', fields.Select(name => json.RootElement.TryGetProperty(name, out var value) ? value.ToString() : null).OfType<string>());
        }
        catch (Exception broken) when (broken is JsonException or InvalidOperationException)
        {
            return "";
        }
    }

    // Removes secrets from a reason, which every user can read. A service may repeat the request in it, and people paste addresses that contain the key.
    private static string WithoutSecrets(string reason, Uri requestUrl, string key) =>
        requestUrl
            .PathAndQuery.Split('/', '?', '&', '=')
            .Where(part => part.Length >= 6)
            .Append(Uri.EscapeDataString(key))
            .SelectMany(part => new[] { part, Uri.UnescapeDataString(part) })
            .Where(part => part.Length > 0)
            .OrderByDescending(part => part.Length)
            .Aggregate(reason, (text, part) => text.Replace(part, "…", StringComparison.OrdinalIgnoreCase));

    // 天地图 answers 403 to a key that was issued for browsers, and 418 to a missing or malformed one.
    private static string DescribeStatus(HttpStatusCode status) =>
        (int)status switch
        {
            401 or 403 or 418 => "地图服务拒绝了密钥。请核对密钥；天地图须使用“服务端”类型的密钥，如设有白名单，须列入本服务器的出口地址。",
            429 => "调用次数超过了地图服务的配额。请稍后或明天再试，也可以申请更高的配额。",
            200 => "地图服务返回的不是图片。请核对地址和密钥。",
            >= 300 and < 400 => "地图服务要求转到其他地址。请填写最终的地址，通常是将 http 改为 https。",
            var other => $"地图服务出错（{other}）。请稍后再试。",
        };

    [GeneratedRegex(@"<(?:\w+:)?(?:ExceptionText|ServiceException|title)(?:\s[^<>]*)?>([^<]*)<", RegexOptions.IgnoreCase)]
    private static partial Regex MarkedReason();
}
