using System.Net;
using System.Net.Http.Headers;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Registry.Webhooks;

/// <summary>The result of an attempt. Only the status of the response is stored, because its text could come from any machine.</summary>
/// <param name="Gone">The receiver wants no more deliveries.</param>
/// <param name="Wait">The delay that the receiver requested with <c>Retry-After</c>.</param>
internal sealed record WebhookOutcome(string Words, bool Taken = false, bool Gone = false, TimeSpan? Wait = null);

/// <summary>Signs one delivery and sends it.</summary>
internal sealed class WebhookSender(OutboundConnection outbound, SecretBox box, IOptions<WebhookOptions> options, TimeProvider clock) : IDisposable
{
    private readonly HttpClient http = new(
        outbound.Guard(
            new()
            {
                UseCookies = false,
                ActivityHeadersPropagator = null,
                MaxResponseDrainSize = 64 * 1024,
                ConnectTimeout = TimeSpan.FromSeconds(options.Value.AnswerSeconds),
                PooledConnectionLifetime = TimeSpan.FromMinutes(2),
            },
            httpsOnly: true
        )
    )
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    /// <summary>Checks an address without any network request; null when it is acceptable. The address that a name resolves to is checked at each
    /// connection.</summary>
    public Refusal? CheckUrl(string address)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var url) || url.Scheme is not ("https" or "http") || url.UserInfo.Length > 0 || url.Port == 0)
            return Refusal.OfField("webhook-url", "url", "请填写以 https:// 开头的完整地址，其中请勿包含账号和密码。");
        if (outbound.Refuses(url.Host, listedOnly: false))
            return Refusal.OfField("webhook-inner", "url", "这是内网或保留的地址。如确需推送到该地址，请运维人员先将其列入允许推送的网段。");
        return url.Scheme == "http" && outbound.Refuses(url.Host, listedOnly: true)
            ? Refusal.OfField("webhook-plain", "url", "请改用 https:// 的地址。不加密只能用于运维人员列入允许推送的网段。")
            : null;
    }

    /// <summary>Throws only when the program stops; every other failure is returned as an outcome.</summary>
    public async Task<WebhookOutcome> Send(Webhook hook, WebhookDelivery delivery, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(TimeSpan.FromSeconds(options.Value.AnswerSeconds));
        try
        {
            using var request = BuildSignedRequest(hook, delivery);
            using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            var (status, retryAfter) = ((int)answer.StatusCode, answer.Headers.RetryAfter);
            return answer.IsSuccessStatusCode ? new($"对方答复 {status}", Taken: true)
                : answer.StatusCode == HttpStatusCode.Gone ? new("对方答复 410，不再接收", Gone: true)
                : status is >= 300 and < 400 ? new($"对方答复 {status}，要求转到其他地址。请将接收地址改成最终的地址")
                : new($"对方答复 {status}", Wait: retryAfter?.Delta ?? retryAfter?.Date - clock.GetUtcNow());
        }
        // Any failure counts as an attempt, so that the delays grow and the retries come to an end.
        catch (Exception fault) when (!ct.IsCancellationRequested)
        {
            return new(
                fault switch
                {
                    OperationCanceledException => $"{options.Value.AnswerSeconds}秒内未答复",
                    CryptographicException => "签名密钥无法打开，请轮换密钥，旧密钥填0小时",
                    { InnerException: RefusedAddressException refused } => refused.Message,
                    HttpRequestException { HttpRequestError: HttpRequestError.NameResolutionError } => "无法解析该域名",
                    HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } => "未能建立加密连接，请对方检查证书",
                    HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError } => "无法连接",
                    _ => "连接中断，或答复无法识别",
                }
            );
        }
    }

    public void Dispose() => http.Dispose();

    private HttpRequestMessage BuildSignedRequest(Webhook hook, WebhookDelivery delivery)
    {
        var now = clock.GetUtcNow();
        var seconds = now.ToUnixTimeSeconds();
        string[] secrets = hook.SealedFormerSecret is { } former && hook.FormerUntil > now ? [hook.SealedSecret, former] : [hook.SealedSecret];
        var signatures = string.Join(' ', secrets.Select(secret => WebhookSignature.Sign(box.Open(secret), delivery.Id, seconds, delivery.Body)));
        return new(HttpMethod.Post, hook.Url)
        {
            Content = new StringContent(delivery.Body, new MediaTypeHeaderValue("application/json")),
            Headers =
            {
                { "User-Agent", "Qingjian" },
                { "webhook-id", delivery.Id },
                { "webhook-timestamp", seconds.ToString(CultureInfo.InvariantCulture) },
                { "webhook-signature", signatures },
            },
        };
    }
}
