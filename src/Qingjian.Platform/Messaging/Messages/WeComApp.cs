using System.Collections.Concurrent;
using Qingjian.Platform.Core.Storage;
using static Qingjian.Platform.Messaging.Messages.RefusalSort;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>企业微信应用消息: sends a text to one member, from an application that the bureau created in WeCom. Each call carries a token obtained for the secret; it
/// is valid for two hours, or less if WeCom so decides.</summary>
internal sealed class WeComApp(TimeProvider clock)
{
    public const string Url = "https://qyapi.weixin.qq.com";

    /// <summary>Error codes for a token that has expired or was never valid.</summary>
    private static readonly string[] StaleTokenCodes = ["40014", "42001"];

    private static readonly ServiceRefusals Refusals = new(
        new Dictionary<string, (string, RefusalSort)>
        {
            ["-1"] = ("企业微信忙", Passing),
            ["40001"] = ("应用的 Secret 不正确，请重新填写", Final),
            ["40013"] = ("企业 ID 不正确，请核对", Final),
            ["40014"] = ("企业微信不认令牌", Passing),
            ["42001"] = ("企业微信的令牌过期", Passing),
            ["40003"] = ("企业微信中没有该账号，请本人核对", Final),
            ["40056"] = ("AgentId 不正确，请核对", Final),
            ["301002"] = ("AgentId 和 Secret 不是同一个应用的，请核对", Final),
            ["45009"] = ("企业微信提示发送过于频繁", Rate),
            ["45033"] = ("企业微信提示发送过于频繁", Rate),
            ["60020"] = ("本机的出口地址不在应用的“企业可信IP”中，请在企业微信管理后台添加", Final),
            ["60111"] = ("企业微信中没有该账号，请本人核对", Final),
            ["81013"] = (UnknownUserMessage, Final),
        }
    );
    private const string UnknownUserMessage = "企业微信中没有该账号，或该账号不在应用的可见范围内";

    private readonly ConcurrentDictionary<(string Corporation, string Secret), (string Token, DateTimeOffset Until)> tokens = new();

    /// <param name="channel">The application.</param>
    /// <param name="secret">Its secret.</param>
    /// <param name="message">To the member whose account is the address.</param>
    /// <param name="call">Sends a request and reads the response; the reader returns null if the response is not in the service's format.</param>
    public async Task<DeliveryResult> Deliver(
        MessageChannel channel,
        string secret,
        OutsideMessage message,
        Func<HttpRequestMessage, Func<JsonElement, DeliveryResult?>, Task<DeliveryResult>> call
    )
    {
        var (baseUrl, settings) = (channel.Address.TrimEnd('/'), channel.Settings);
        var key = (settings.UserName, secret);
        for (var isRetry = false; ; isRetry = true)
        {
            // WeCom blocks a client that requests tokens too often.
            var token = tokens.TryGetValue(key, out var cachedToken) && cachedToken.Until > clock.GetUtcNow() ? cachedToken.Token : null;
            if (token is null)
            {
                var query = $"corpid={Uri.EscapeDataString(settings.UserName)}&corpsecret={Uri.EscapeDataString(secret)}";
                var tokenResult = await call(new(HttpMethod.Get, $"{baseUrl}/cgi-bin/gettoken?{query}"), answer =>
                    Read(answer, () => token = CacheToken(key, answer))
                );
                if (token is null)
                    return tokenResult;
            }
            var stale = false;
            var result = await call(
                new(HttpMethod.Post, $"{baseUrl}/cgi-bin/message/send?access_token={Uri.EscapeDataString(token)}") { Content = BuildBody(settings, message) },
                answer =>
                {
                    stale = StaleTokenCodes.Contains(CodeOf(answer));
                    return Read(answer, () => { });
                }
            );
            if (!stale || isRetry)
                return result;
            tokens.TryRemove(key, out _);
        }
    }

    // At most 2048 bytes are taken; the words of a template and the link have less than half.
    private static StringContent BuildBody(ChannelSettings settings, OutsideMessage message)
    {
        var body = new
        {
            touser = message.Address,
            msgtype = "text",
            agentid = long.TryParse(settings.Application, out var agent) ? agent : 0,
            text = new { content = message.Text },
            // A message that is sent again because its answer was lost arrives once.
            enable_duplicate_check = 1,
        };
        return new(JsonSerializer.Serialize(body, StoredJson.Options), Encoding.UTF8, "application/json");
    }

    private static DeliveryResult? Read(JsonElement answer, Action onAccepted)
    {
        if (CodeOf(answer) is not { } code)
            return null;
        if (code != "0")
            return Refusals.ToResult(code, answer.TryGetProperty("errmsg", out var message) ? $"{message}" : "");
        if (HasValue(answer, "invaliduser") || HasValue(answer, "unlicenseduser"))
            return new(UnknownUserMessage, Over: true);
        onAccepted();
        return DeliveryResult.Accepted;
    }

    private string? CacheToken((string, string) key, JsonElement answer)
    {
        if (!answer.TryGetProperty("access_token", out var token) || token.GetString() is not { Length: > 0 } text)
            return null;
        var seconds = answer.TryGetProperty("expires_in", out var left) && left.TryGetInt32(out var validSeconds) ? validSeconds : 0;
        // The token is discarded a little early, because it could expire during a request.
        tokens[key] = (text, clock.GetUtcNow().AddSeconds(seconds - 60));
        return text;
    }

    private static string? CodeOf(JsonElement answer) => answer.TryGetProperty("errcode", out var code) ? $"{code}" : null;

    private static bool HasValue(JsonElement answer, string field) => answer.TryGetProperty(field, out var names) && $"{names}".Length > 0;
}
