using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>What an address answers to a login.</summary>
/// <param name="Fault">Empty when the camera grants access.</param>
/// <param name="Codec">The codec of an RTSP stream that grants access.</param>
/// <param name="Refused">The camera refuses the login or redirects, so trying again would do harm.</param>
internal sealed record CameraProbe(string Fault, string? Codec = null, bool Refused = false);

/// <summary>The connection to cameras. It reaches only addresses that the administrator allowed, whatever a name resolves to or a response says.</summary>
/// <remarks>Wherever <c>trusted</c> is given, it comes from <see cref="Camera.FindTrustedFingerprint"/>.</remarks>
internal sealed class CameraLine(IOptions<CameraOptions> options, TimeProvider clock) : IStreams
{
    public const string ForeignAddressMessage = "地址不在管理员设置的摄像机网段内";
    private const string NeedsAccount = "需要账号",
        NotTrusted = "证书不受信任",
        WrongLogin = NeedsAccount + "：账号或密码不正确";
    private const int LargestPicture = 5 * 1024 * 1024;

    // Cameras lock an account after a few wrong passwords, and with it the plant's own access.
    private static readonly TimeSpan WrongLoginPause = TimeSpan.FromMinutes(30);

    private readonly ConcurrentDictionary<(string Address, string LoginId), DateTimeOffset> rejectedLogins = new();

    public static bool WantsAccount(string fault) => fault.StartsWith(NeedsAccount, StringComparison.Ordinal);

    public static bool WantsTrust(string fault) => fault.EndsWith(NotTrusted, StringComparison.Ordinal);

    Task<string?> IStreams.CheckReachable(string address, CancellationToken ct) => CheckReachable(address, ct);

    /// <summary>Why a camera does not answer; empty when it does, even with a refusal, which shows that it is there. Null when the program may not call
    /// it.</summary>
    public async Task<string?> CheckReachable(string address, CancellationToken ct, string? trusted = null)
    {
        try
        {
            return await RunWithTimeout(options.Value.AnswerSeconds, limit => Ping(new(address), trusted, limit), ct);
        }
        catch (ForeignAddressException)
        {
            return null;
        }
    }

    /// <summary>The picture at an address: JPEG or PNG, or why there is none.</summary>
    public async Task<Still> FetchPicture(string address, CameraLogin? login, CancellationToken ct, string? trusted = null)
    {
        byte[] picture = [];
        try
        {
            var fault = await RunWithTimeout(
                options.Value.AnswerSeconds,
                async limit => (picture = await Fetch(new(address), login, trusted, limit)).Length == 0 ? "对方返回的不是图片，或超过5 MB" : "",
                ct
            );
            return new(picture, fault);
        }
        catch (ForeignAddressException)
        {
            return new([], ForeignAddressMessage);
        }
    }

    /// <summary>Asks for the stream itself, which an RTSP server does not grant without the right path and login.</summary>
    public async Task<CameraProbe> Probe(string address, CameraLogin? login, CancellationToken ct, string? trusted = null)
    {
        RtspAnswer? answer = null;
        try
        {
            var fault = await RunWithTimeout(options.Value.StreamSeconds, Ask, ct);
            return new(fault, fault.Length == 0 ? answer?.Codec : null, WantsAccount(fault) || answer?.Status is (>= 300 and < 400) or 403);
        }
        catch (ForeignAddressException)
        {
            return new(ForeignAddressMessage, Refused: true);
        }

        async Task<string> Ask(CancellationToken limit)
        {
            if (!Camera.IsStream(address))
            {
                using var http = CreateClient(trusted);
                using var page = await Send(http, HttpMethod.Head, new(address), login, limit);
                return "";
            }
            return (answer = await Describe(new(address), login, limit)) switch
            {
                null => "对方不是视频服务",
                { Status: 200 } => answer.Codec is null ? "该地址没有视频" : "",
                { Status: 404 } => "对方没有该路视频（404）：地址有误，或摄像机不在线",
                { Status: >= 300 and < 400 } => "对方要求转到其他地址，请直接填写转到的地址",
                _ => $"对方拒绝（{answer.Status}）",
            };
        }
    }

    /// <summary>An RTSP address for another program to pull: with the login, and with the allowed IP address in place of a name. Null when there is
    /// none.</summary>
    public async Task<string?> Source(string address, CameraLogin? login, CancellationToken ct)
    {
        var uri = new Uri(address);
        try
        {
            return $"rtsp://{login?.UserInfo}{await ResolveAllowed(ToRtspEndPoint(uri), ct)}{uri.PathAndQuery}";
        }
        catch (Exception fault) when (fault is ForeignAddressException or SocketException)
        {
            return null;
        }
    }

    /// <summary>The certificate for which an address is refused; null when it is trusted or none can be had. No login is sent.</summary>
    public async Task<UntrustedCertificate?> FindUntrusted(Uri address, string? trusted, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(TimeSpan.FromSeconds(options.Value.AnswerSeconds));
        try
        {
            await Ping(address, trusted, limit.Token);
            return null;
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            return fault.GetBaseException() is CertificateException shown ? new(address.Authority, shown.Fingerprint) : null;
        }
    }

    private HttpClient CreateClient(string? trusted)
    {
        var handler = new SocketsHttpHandler
        {
            // A redirect or a proxy would lead elsewhere.
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            // Each call checks the address and the certificate again.
            PooledConnectionLifetime = TimeSpan.Zero,
            SslOptions = { AllowTlsResume = false },
            ConnectCallback = async (context, ct) => new NetworkStream(await Connect(context.DnsEndPoint, ct), ownsSocket: true),
        };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
        {
            if (errors != SslPolicyErrors.None && certificate?.GetCertHashString(HashAlgorithmName.SHA256) is { } shown && shown != trusted)
                throw new CertificateException(trusted is null ? $"对方的{NotTrusted}" : $"对方已更换证书，新{NotTrusted}", shown);
            return certificate is not null;
        };
        return new(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    private async Task<string> Ping(Uri address, string? trusted, CancellationToken ct)
    {
        if (address.Scheme == "rtsp")
            return await AnswersRtsp(address, ct) ? "" : "对方不是视频服务";
        using var http = CreateClient(trusted);
        using var request = new HttpRequestMessage(HttpMethod.Head, address);
        using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct);
        // Some cameras do not know HEAD. A platform says by 500 and more that it does not reach the camera.
        return (int)answer.StatusCode >= 500 && answer.StatusCode != HttpStatusCode.NotImplemented ? $"对方出错（{(int)answer.StatusCode}）" : "";
    }

    private static DnsEndPoint ToRtspEndPoint(Uri address) => new(address.IdnHost, address.Port > 0 ? address.Port : 554);

    private string BuildAuthorization(Uri address, CameraLogin? login, IReadOnlyList<string> challenges, string method, string target)
    {
        if (login is null)
            throw new LoginException(NeedsAccount);
        if (rejectedLogins.TryGetValue((address.AbsoluteUri, login.Id), out var at) && clock.GetUtcNow() - at < WrongLoginPause)
            throw new LoginException(WrongLogin);
        return login.Answer(challenges, method, target, address.Scheme == "https")
            ?? throw new LoginException(
                challenges.Any(CameraLogin.IsBasic)
                    ? $"{NeedsAccount}：对方只接受明文认证，请在摄像机上改用摘要认证（Digest），或勾选“允许明文认证”"
                    : $"{NeedsAccount}：对方的认证方式不受支持，请改用摘要认证（Digest），算法选 MD5"
            );
    }

    private LoginException RecordRejection(Uri address, CameraLogin login)
    {
        rejectedLogins[(address.AbsoluteUri, login.Id)] = clock.GetUtcNow();
        return new(WrongLogin);
    }

    private async Task<HttpResponseMessage> Send(HttpClient http, HttpMethod method, Uri address, CameraLogin? login, CancellationToken ct)
    {
        for (string? authorization = null; ; )
        {
            using var request = new HttpRequestMessage(method, address);
            if (authorization is not null)
                request.Headers.TryAddWithoutValidation("Authorization", authorization);
            var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct);
            if (answer.StatusCode != HttpStatusCode.Unauthorized)
                return answer;
            List<string> challenges = answer.Headers.NonValidated.TryGetValues("WWW-Authenticate", out var sent) ? [.. sent] : [];
            answer.Dispose();
            authorization = authorization is null
                ? BuildAuthorization(address, login, challenges, method.Method, address.PathAndQuery)
                : throw RecordRejection(address, login!);
        }
    }

    private async Task<RtspAnswer?> Describe(Uri address, CameraLogin? login, CancellationToken ct)
    {
        var target = $"rtsp://{address.Authority}{address.PathAndQuery}";
        await using var first = new NetworkStream(await Connect(ToRtspEndPoint(address), ct), ownsSocket: true);
        var answer = await Ask(first, "CSeq: 1");
        if (answer?.Status != 401)
            return answer;
        var headers = $"CSeq: 2\r\nAuthorization: {BuildAuthorization(address, login, answer.Challenges, "DESCRIBE", target)}";
        try
        {
            // Most servers accept their nonce on the same connection only. Others close it after the challenge.
            answer = await Ask(first, headers);
        }
        catch (IOException)
        {
            await using var second = new NetworkStream(await Connect(ToRtspEndPoint(address), ct), ownsSocket: true);
            answer = await Ask(second, headers);
        }
        return answer?.Status == 401 ? throw RecordRejection(address, login!) : answer;

        async Task<RtspAnswer?> Ask(Stream line, string extraHeaders)
        {
            await line.WriteAsync(
                Encoding.UTF8.GetBytes($"DESCRIBE {target} RTSP/1.0\r\n{extraHeaders}\r\nAccept: application/sdp\r\nUser-Agent: Qingjian\r\n\r\n"),
                ct
            );
            return await RtspAnswer.Read(line, ct);
        }
    }

    private async Task<byte[]> Fetch(Uri address, CameraLogin? login, string? trusted, CancellationToken ct)
    {
        using var http = CreateClient(trusted);
        using var answer = await Send(http, HttpMethod.Get, address, login, ct);
        answer.EnsureSuccessStatusCode();
        await using var content = await answer.Content.ReadAsStreamAsync(ct);
        using var pictureBytes = new MemoryStream();
        var buffer = new byte[1 << 16];
        for (int read; (read = await content.ReadAsync(buffer, ct)) > 0; )
        {
            pictureBytes.Write(buffer, 0, read);
            if (pictureBytes.Length > LargestPicture)
                return [];
        }
        return pictureBytes.ToArray() is [0xFF, 0xD8, 0xFF, ..] or [0x89, 0x50, 0x4E, 0x47, ..] ? pictureBytes.ToArray() : [];
    }

    private static async Task<string> RunWithTimeout(int seconds, Func<CancellationToken, Task<string>> ask, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(TimeSpan.FromSeconds(seconds));
        try
        {
            return await ask(limit.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return $"{seconds}秒内未应答";
        }
        catch (LoginException fault)
        {
            return fault.Message;
        }
        catch (HttpRequestException fault) when (fault.InnerException is ForeignAddressException foreign)
        {
            throw foreign;
        }
        catch (HttpRequestException fault) when (fault.StatusCode is { } status)
        {
            return $"对方拒绝（{(int)status}）";
        }
        catch (HttpRequestException fault) when (fault.HttpRequestError == HttpRequestError.SecureConnectionError)
        {
            return (fault.GetBaseException() as CertificateException)?.Message ?? "无法建立加密连接：该端口不是 https，或对方的加密方式过旧";
        }
        catch (Exception fault) when (fault is HttpRequestException or SocketException or IOException)
        {
            return "无法连接";
        }
    }

    // OPTIONS asks what the server can do: no login, no stream (RFC 2326, 10.1).
    private async Task<bool> AnswersRtsp(Uri address, CancellationToken ct)
    {
        using var socket = await Connect(ToRtspEndPoint(address), ct);
        var bare = new UriBuilder(address) { UserName = "", Password = "" }.Uri;
        await socket.SendAsync(Encoding.ASCII.GetBytes($"OPTIONS {bare.AbsoluteUri} RTSP/1.0\r\nCSeq: 1\r\n\r\n"), ct);
        var head = new byte[5];
        for (var read = 0; read < head.Length; )
        {
            var more = await socket.ReceiveAsync(head.AsMemory(read), ct);
            if (more == 0)
                return false;
            read += more;
        }
        return head.AsSpan().SequenceEqual("RTSP/"u8);
    }

    // Returns the checked IP address to connect to, because a name may resolve to another address a moment later.
    private async Task<IPEndPoint> ResolveAllowed(DnsEndPoint endPoint, CancellationToken ct)
    {
        if (options.Value.Networks.Length == 0)
            throw new ForeignAddressException();
        var found = IPAddress.TryParse(endPoint.Host.Trim('[', ']'), out var literal) ? [literal] : await Dns.GetHostAddressesAsync(endPoint.Host, ct);
        var address = found.Select(each => each.IsIPv4MappedToIPv6 ? each.MapToIPv4() : each).FirstOrDefault(options.Value.Allows)
            ?? throw new ForeignAddressException();
        return new(address, endPoint.Port);
    }

    private async Task<Socket> Connect(DnsEndPoint endPoint, CancellationToken ct)
    {
        var address = await ResolveAllowed(endPoint, ct);
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, ct);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private sealed class ForeignAddressException : Exception;

    private sealed class CertificateException(string message, string fingerprint) : Exception(message)
    {
        public string Fingerprint => fingerprint;
    }

    private sealed class LoginException(string message) : Exception(message);
}
