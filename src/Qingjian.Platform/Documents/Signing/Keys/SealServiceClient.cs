using System.Net;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Documents.Signing.Keys;

/// <summary>The adapter for a province's seal service: a digest goes out, and a signature comes back. The protocol is this project's own and was tried
/// against a mock only.</summary>
internal sealed class SealServiceClient(IOptions<SigningOptions> options) : IDisposable
{
    private readonly HttpClient http = new(
        new TextAnswers(
            new OutboundConnection(options.Value.Networks).Guard(new() { ActivityHeadersPropagator = null, UseCookies = false }, httpsOnly: true),
            64 << 10
        )
    )
    {
        Timeout = options.Value.Timeout,
    };

    public static Refusal? CheckSettings(string address, string token) =>
        !Uri.TryCreate(address, UriKind.Absolute, out var uri) || uri is not { Scheme: "https" or "http", UserInfo: "" }
            ? Refusal.OfField("signing-address", "address", "请填写签章服务的完整地址，以 https:// 开头，不含账号和密码。")
        : token.Any(letter => letter is <= ' ' or > '~') ? Refusal.OfField("signing-token", "secret", "访问令牌中有空格或中文字符，请重新复制。")
        : null;

    public SignMessage CreateSigner(string address, string token, string keyId) =>
        (certificate, message, ct) => Send(address, token, new(keyId, certificate.Algorithm.StandardName(), certificate.DigestToSign(message)), ct);

    public void Dispose() => http.Dispose();

    private async Task<Outcome<byte[]>> Send(string address, string token, SignRequest signRequest, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, address);
        request.Headers.Authorization = new("Bearer", token);
        request.Content = new StringContent(JsonSerializer.Serialize(signRequest, JsonSerializerOptions.Web), Encoding.UTF8, "application/json");
        try
        {
            using var answer = await http.SendAsync(request, ct);
            if (answer.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden)
                return Refusal.Of("signing-token", "签章服务不接受访问令牌。请向服务方核实，再在“签名密钥”中重新连接。");
            if (!answer.IsSuccessStatusCode)
                return Unavailable($"未签名（状态码 {(int)answer.StatusCode}）");
            var body = await answer.Content.ReadAsByteArrayAsync(ct);
            return Malformed.OrNull(() => JsonElement.Parse(body).GetProperty("signature").GetBytesFromBase64()) is { } signature
                ? signature
                : Unavailable("的答复中没有签名");
        }
        catch (HttpRequestException fault) when (fault.InnerException is RefusedAddressException refused)
        {
            return Refusal.OfField("signing-address", "address", $"{refused.Message}（Signing:Networks）。");
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            return Unavailable("无法连接，或未按时答复");
        }
    }

    private static Refusal Unavailable(string what) =>
        Refusal.Of(DeviceDriver.UnavailableCode, $"签章服务{what}。请稍后再试；如问题持续，请向服务方核对地址和密钥名称。");

    private sealed record SignRequest(string KeyId, string Algorithm, byte[] Digest);
}
