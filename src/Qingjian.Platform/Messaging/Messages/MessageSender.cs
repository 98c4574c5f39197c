using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Hands one message to one receiver and returns the result. Only cancellation ends it with an exception.</summary>
internal sealed partial class MessageSender : IDisposable
{
    private static readonly TimeSpan UsualPause = TimeSpan.FromMinutes(1);
    public static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);
    private const int LongestReference = 500;
    private static readonly string[] RobotCodes = ["errcode", "code", "StatusCode"];

    private readonly SecretBox box;
    private readonly IOptions<MessageOptions> options;
    private readonly TimeProvider clock;
    private readonly MachineClock machineClock;
    private readonly Certificates certificates;
    private readonly MailServer mail;
    private readonly WeComApp weCom;
    private readonly HttpClient http;

    public MessageSender(
        SecretBox box,
        IOptions<MessageOptions> options,
        TimeProvider clock,
        MachineClock machineClock,
        Certificates certificates,
        MailServer mail
    )
    {
        (this.box, this.options, this.clock, this.machineClock, this.certificates, this.mail) = (box, options, clock, machineClock, certificates, mail);
        weCom = new(clock);
        var handler = new SocketsHttpHandler
        {
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            SslOptions =
            {
                RemoteCertificateValidationCallback = (line, certificate, _, errors) =>
                    certificates.Accept(((SslStream)line).TargetHostName, certificate, errors),
            },
        };
        options.Value.Line.Guard(handler, httpsOnly: true);
        http = new(new TextAnswers(handler, 4 << 20)) { Timeout = Timeout.InfiniteTimeSpan };
    }

    public async Task<DeliveryResult> Deliver(MessageChannel channel, OutsideMessage message, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(TimeSpan.FromSeconds(options.Value.AnswerSeconds));
        try
        {
            var (token, key) = (OpenSecret(channel.SealedToken), OpenSecret(channel.SealedSigningKey));
            return channel.Kind switch
            {
                ChannelKind.Email => await mail.Deliver(channel.Settings, token, message, limit.Token),
                ChannelKind.Sms => await SendToGateway(channel.Settings, token, message, limit.Token),
                ChannelKind.AliyunSms => await SendToService(
                    AliyunSms.BuildRequest(channel.Settings, token, message, clock.GetUtcNow()),
                    AliyunSms.Read,
                    limit.Token
                ),
                ChannelKind.TencentSms => await SendToService(
                    TencentSms.BuildRequest(channel.Settings, token, message, clock.GetUtcNow()),
                    TencentSms.Read,
                    limit.Token
                ),
                ChannelKind.WeComApp => await weCom.Deliver(channel, token, message, (call, read) => SendToService(call, read, limit.Token, "企业微信")),
                _ => await SendToRobot(channel, token, key, message, limit.Token),
            };
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return new($"{options.Value.AnswerSeconds}秒内未答复");
        }
        catch (CryptographicException)
        {
            return new("通道的密钥无法打开，请重新填写", Over: true);
        }
        catch (MailKit.Security.AuthenticationException)
        {
            return new("邮件服务器不接受通道的账号或密码，请改正后重发", Over: true);
        }
        catch (Exception fault)
            when ((fault is MailKit.Security.SslHandshakeException or HttpRequestException { InnerException: AuthenticationException })
                && DescribeCertificateFault(channel) is { } why
            )
        {
            return new(why);
        }
        // Any other fault counts as an attempt, so that the retry waits grow and finally end.
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            return new($"对方未接收：{(fault.InnerException ?? fault).Message}");
        }
    }

    /// <summary>Opens a connection to the server of a channel and closes it again, so that the server's certificate and clock are known before a message needs
    /// them. A channel that sends in plain text has neither.</summary>
    public async Task ProbeServer(MessageChannel channel, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(TimeSpan.FromSeconds(options.Value.AnswerSeconds));
        if (channel.Kind == ChannelKind.Email)
        {
            if (MailServer.IsEncrypted(channel.Settings))
                await mail.ProbeCertificate(channel.Settings, limit.Token);
            return;
        }
        if (Uri.TryCreate(channel.Address, UriKind.Absolute, out var url) && url.Scheme == Uri.UriSchemeHttps)
        {
            using var request = new HttpRequestMessage(HttpMethod.Head, new Uri(url, "/"));
            using var answer = await http.SendAsync(request, limit.Token);
            RecordServerTime(answer);
        }
    }

    public void Dispose() => http.Dispose();

    private string? DescribeCertificateFault(MessageChannel channel) =>
        channel.Host is { Length: > 0 } host && certificates.Find(host)?.Fault is { } fault ? $"{host} 的证书{fault}" : null;

    // Only a server that presented a valid certificate is trusted for the time.
    private void RecordServerTime(HttpResponseMessage answer)
    {
        if (answer.RequestMessage?.RequestUri is { Scheme: "https" } url && answer.Headers.Date is { } time)
            machineClock.RecordWitness(url.Host, time);
    }

    private string OpenSecret(string? secret) => secret is null ? "" : box.Open(secret);

    private async Task<DeliveryResult> SendToGateway(ChannelSettings settings, string token, OutsideMessage message, CancellationToken ct)
    {
        using var request = GatewayCall.BuildRequest(settings, token, message);
        using var answer = await http.SendAsync(request, ct);
        RecordServerTime(answer);
        var responseText = await answer.Content.ReadAsStringAsync(ct);
        if (CheckStatus(answer, "短信网关") is { } refused)
            return refused;
        if (MessageChannel.DescribeMissingSetting(ChannelKind.Sms, settings) is { } missing)
            return new($"不能确定对方是否接收，网关答复：{Shorten(responseText)}。{missing}", Over: true);
        return ResponseContains(settings.Success)
            ? DeliveryResult.Accepted with
            {
                Reference = responseText.Length > LongestReference ? responseText[..LongestReference] : responseText,
            }
            : new($"短信网关未确认：{Shorten(responseText)}", Over: settings.Final.Split('|', StringSplitOptions.RemoveEmptyEntries).Any(ResponseContains));

        bool ResponseContains(string words) =>
            responseText.Contains(words, StringComparison.Ordinal) || UnescapeUnicode(responseText).Contains(words, StringComparison.Ordinal);
    }

    // The codes of a service say more than its status, also with a status of refusal.
    private async Task<DeliveryResult> SendToService(
        HttpRequestMessage call,
        Func<JsonElement, DeliveryResult?> read,
        CancellationToken ct,
        string receiverName = "短信服务"
    )
    {
        using var request = call;
        using var answer = await http.SendAsync(request, ct);
        RecordServerTime(answer);
        var responseText = await answer.Content.ReadAsStringAsync(ct);
        using var json = TryParseObject(responseText);
        return (json is null ? null : read(json.RootElement))
            ?? CheckStatus(answer, receiverName)
            ?? new($"{receiverName}未说明是否接收，可能已经发出：{Shorten(responseText)}", Over: true);
    }

    private async Task<DeliveryResult> SendToRobot(MessageChannel channel, string token, string key, OutsideMessage message, CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var url = channel.Settings.Url.Replace("{密钥}", Uri.EscapeDataString(token), StringComparison.Ordinal);
        object body =
            channel.Kind == ChannelKind.Feishu
                ? new { msg_type = "text", content = new { text = message.Text } }
                : new { msgtype = "text", text = new { content = message.Text } };
        if (key.Length > 0 && channel.Kind == ChannelKind.DingTalk)
        {
            var time = now.ToUnixTimeMilliseconds();
            url +=
                $"{(url.Contains('?', StringComparison.Ordinal) ? '&' : '?')}timestamp={time}&sign={Uri.EscapeDataString(RobotSignature.DingTalk(time, key))}";
        }
        if (key.Length > 0 && channel.Kind == ChannelKind.Feishu)
        {
            var time = now.ToUnixTimeSeconds();
            body = new
            {
                timestamp = time.ToString(CultureInfo.InvariantCulture),
                sign = RobotSignature.Feishu(time, key),
                msg_type = "text",
                content = new { text = message.Text },
            };
        }
        using var content = new StringContent(JsonSerializer.Serialize(body, StoredJson.Options), Encoding.UTF8, "application/json");
        using var answer = await http.PostAsync(url, content, ct);
        RecordServerTime(answer);
        var responseText = await answer.Content.ReadAsStringAsync(ct);
        var codes = ReadRobotCodes(responseText);
        if (codes.Select(code => PauseOf(channel.Kind, code)).FirstOrDefault(pause => pause is not null) is { } pause)
            return new($"机器人提示发送过于频繁：{Shorten(responseText)}", pause);
        if (CheckStatus(answer, "机器人") is { } refused)
            return refused;
        return codes.Contains(0) ? DeliveryResult.Accepted
            : codes.Count == 0 ? new($"机器人未说明是否接收，可能已经送达：{Shorten(responseText)}", Over: true)
            // -1 is "busy". Any other code names a fault in the address, the key, the keyword or the text, which lasts until somebody fixes it.
            : new($"机器人未接收：{Shorten(responseText)}", Over: !codes.Contains(-1));
    }

    private DeliveryResult? CheckStatus(HttpResponseMessage answer, string receiverName)
    {
        var status = (int)answer.StatusCode;
        if (
            answer.StatusCode == HttpStatusCode.TooManyRequests
            || answer.StatusCode == HttpStatusCode.ServiceUnavailable && answer.Headers.RetryAfter is not null
        )
            return new($"{receiverName}提示发送过于频繁", PauseOf(answer));
        return status switch
        {
            < 300 => null,
            < 400 => new($"{receiverName}答复 {status}，要转到{answer.Headers.Location?.Host ?? "别处"}。请将通道的地址改成最终的地址", Over: true),
            // A time-out or "too early" is temporary. Other 4xx refusals are the same each time (RFC 9110, 15.5).
            408 or 425 or >= 500 => new($"{receiverName}答复 {status}"),
            _ => new($"{receiverName}答复 {status}", Over: true),
        };
    }

    // WeCom and DingTalk say errcode, Feishu code (older ones StatusCode); 0 when the message was taken.
    private static List<long> ReadRobotCodes(string answer)
    {
        using var json = TryParseObject(answer);
        var codeFields = json?.RootElement.EnumerateObject().Where(field => RobotCodes.Contains(field.Name) && field.Value.ValueKind == JsonValueKind.Number);
        return [.. (codeFields ?? []).Select(field => field.Value.TryGetInt64(out var code) ? code : -1)];
    }

    // Null when the answer is no JSON object.
    private static JsonDocument? TryParseObject(string answer)
    {
        try
        {
            var json = JsonDocument.Parse(answer);
            if (json.RootElement.ValueKind == JsonValueKind.Object)
                return json;
            json.Dispose();
        }
        catch (JsonException) { }
        return null;
    }

    // How long the providers block a robot that sent too fast.
    private static TimeSpan? PauseOf(ChannelKind kind, long code) =>
        (kind, code) switch
        {
            (ChannelKind.DingTalk, 130101 or 410100) => TimeSpan.FromMinutes(10),
            (ChannelKind.WeCom, 45009) or (ChannelKind.Feishu, 11232 or 99991400) => UsualPause,
            _ => null,
        };

    private TimeSpan PauseOf(HttpResponseMessage answer)
    {
        // Feishu says in a header of its own how many seconds are left.
        var requestedPause = answer.Headers.RetryAfter?.Delta
            ?? answer.Headers.RetryAfter?.Date - clock.GetUtcNow()
            ?? (
                answer.Headers.TryGetValues("x-ogw-ratelimit-reset", out var left)
                && double.TryParse(left.First(), CultureInfo.InvariantCulture, out var seconds)
                    ? TimeSpan.FromSeconds(Math.Clamp(seconds, 0, LongestPause.TotalSeconds))
                    : UsualPause
            );
        return requestedPause < TimeSpan.FromSeconds(1) ? UsualPause
            : requestedPause < LongestPause ? requestedPause
            : LongestPause;
    }

    // JSON may write 成功 as \u6210\u529f.
    private static string UnescapeUnicode(string text) => Escaped().Replace(text, found => ((char)Convert.ToInt32(found.Groups[1].Value, 16)).ToString());

    private static string Shorten(string text) =>
        text.Length switch
        {
            0 => "（空）",
            > 200 => text[..200],
            _ => text,
        };

    [GeneratedRegex(@"\\u([0-9a-fA-F]{4})")]
    private static partial Regex Escaped();
}

/// <summary>Signatures that robots ask for.</summary>
internal static class RobotSignature
{
    /// <summary>DingTalk: HMAC-SHA256 over "timestamp LF key" with the key, Base64. The timestamp is in milliseconds.</summary>
    public static string DingTalk(long milliseconds, string key) =>
        Convert.ToBase64String(HMACSHA256.HashData(Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(BuildStringToSign(milliseconds, key))));

    /// <summary>Feishu: HMAC-SHA256 over nothing with "timestamp LF key" as the key, Base64. The timestamp is in seconds.</summary>
    public static string Feishu(long seconds, string key) =>
        Convert.ToBase64String(HMACSHA256.HashData(Encoding.UTF8.GetBytes(BuildStringToSign(seconds, key)), ReadOnlySpan<byte>.Empty));

    private static string BuildStringToSign(long time, string key) => string.Create(CultureInfo.InvariantCulture, $"{time}\n{key}");
}
