using System.Net;

namespace Qingjian.Platform.Files.Media;

/// <summary>The media server is switched off, does not answer or refuses. The message tells a user so in Chinese.</summary>
public sealed class MediaServerException(string sentence, Exception? reason = null) : Exception(sentence, reason);

/// <summary>HTTP requests to the media server, with the password that never leaves the server side.</summary>
internal sealed class MediaConnection(IOptions<MediaOptions> options) : IDisposable
{
    public const string DisabledMessage =
            "尚未启用视频服务，无法查看实时画面、进行视频连线和留存录像片段；其他功能不受影响。系统管理员可以在“系统设置 › 视频服务”中启用。",
        NoAnswerMessage = "视频服务未应答，实时画面和视频连线暂不可用。请稍后再试；如问题持续，请系统管理员查看“系统健康”。";

    private readonly string ownPassword = NewPassword();
    private readonly HttpClient http = new(
        new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectTimeout = TimeSpan.FromSeconds(3),
        }
    )
    {
        // Longer than the ten seconds for which the media server waits for a camera.
        Timeout = TimeSpan.FromSeconds(15),
    };

    public string Password => options.Value.Password is { Length: > 0 } given ? given : ownPassword;

    public static string NewPassword() => RandomNumberGenerator.GetHexString(48);

    /// <summary>The response, whatever its status. A streamed one is returned as soon as its headers have come.</summary>
    public async Task<HttpResponseMessage> Send(MediaPort port, HttpMethod method, string path, HttpContent? body, CancellationToken ct, bool streamed = false)
    {
        if (!options.Value.Enabled)
            throw new MediaServerException(DisabledMessage);
        using var request = new HttpRequestMessage(method, $"http://{options.Value.AddressOf(port)}/{path}") { Content = body };
        request.Headers.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{MediaConfiguration.User}:{Password}")));
        try
        {
            return await http.SendAsync(request, streamed ? HttpCompletionOption.ResponseHeadersRead : HttpCompletionOption.ResponseContentRead, ct);
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            throw new MediaServerException(NoAnswerMessage, fault);
        }
    }

    /// <summary>Calls the control interface; false if what the path names does not exist.</summary>
    public async Task<bool> CallControl(HttpMethod method, string path, object? body, CancellationToken ct)
    {
        using var answer = await Send(MediaPort.Control, method, $"v3/{path}", body is null ? null : JsonContent.Create(body), ct);
        return answer.IsSuccessStatusCode || (answer.StatusCode == HttpStatusCode.NotFound ? false : throw ToException(answer));
    }

    /// <summary>A whole list of the control interface.</summary>
    public async Task<IReadOnlyList<T>> List<T>(string what, CancellationToken ct)
    {
        using var answer = await Send(MediaPort.Control, HttpMethod.Get, $"v3/{what}/list?itemsPerPage=100000", body: null, ct);
        return (await Read<ListResponse<T>>(answer, ct)).Items ?? [];
    }

    public static async Task<T> Read<T>(HttpResponseMessage answer, CancellationToken ct)
    {
        try
        {
            return (answer.IsSuccessStatusCode ? await answer.Content.ReadFromJsonAsync<T>(ct) : default) ?? throw ToException(answer);
        }
        catch (JsonException fault)
        {
            throw new MediaServerException(NoAnswerMessage, fault);
        }
    }

    public static MediaServerException ToException(HttpResponseMessage answer) =>
        new($"视频服务拒绝了请求（{(int)answer.StatusCode}）。请系统管理员查看“系统健康”。");

    public void Dispose() => http.Dispose();

    private sealed record ListResponse<T>(List<T>? Items);
}
