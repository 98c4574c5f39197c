using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Core.Duplicates;

/// <summary>A POST that is sent again with the same <c>Idempotency-Key</c> gets the first answer and does nothing. A request that wrote nothing, such as
/// a refused one, is not remembered.</summary>
public static class RepeatedRequests
{
    /// <summary>The header that carries the key.</summary>
    public const string Header = "Idempotency-Key";

    private const int MinKeyLength = 16,
        MaxAnswerBytes = 4 << 20;
    private static readonly TimeSpan Retention = TimeSpan.FromDays(1);

    internal static Task Run(HttpContext http, RequestDelegate next)
    {
        if (!HttpMethods.IsPost(http.Request.Method) || http.Request.Headers[Header] is not [{ } key, ..] || InnerCalls.IsInner(http))
            return next(http);
        var caller = http.RequestServices.GetRequiredService<CallerContext>().Current;
        var isRefused = caller.Role is null && http.GetEndpoint()?.Metadata.GetMetadata<AccessRule>() is not { Permission: null };
        // Signing in answers with a cookie, which cannot be given a second time.
        if (isRefused || http.Request.Path.StartsWithSegments("/api/session"))
            return next(http);
        return key.Length < MinKeyLength
            ? BodyLimits.Refuse(http, Refusal.Of("bad-request", $"{Header} 应是至少{MinKeyLength}个随机字符，例如一个 UUID。").WithStatus(400))
            : RunOnce(http, next, $"{caller.PersonId}\n{key}");
    }

    private static async Task RunOnce(HttpContext http, RequestDelegate next, string key)
    {
        var (services, ct) = (http.RequestServices, http.RequestAborted);
        var secret = await DigestRequest(http.Request, key, ct);
        var (id, database) = (Convert.ToHexStringLower(SHA256.HashData(secret)), services.GetRequiredService<MainDatabase>());
        await using var lease = await services.GetRequiredService<Leases>().Take($"request {id}", ct, forReading: true);
        const string find = "SELECT answer FROM platform_sent_request WHERE id = @p0";
        if (await database.Rows(find, row => row.IsDBNull(0) ? null : row.GetString(0), ct, id) is [var stored])
        {
            await (stored is null ? AnswerLost().ExecuteAsync(http) : StoredAnswer.Decrypt(stored, secret).Send(http.Response, ct));
            return;
        }
        using var pending = PendingRequest.Begin(id);
        var answer = await RunToItsEnd(http, next, pending);
        if (pending.HasWritten && answer.Body.Length <= MaxAnswerBytes)
            await Remember(services, id, answer.Encrypt(secret));
        await answer.Send(http.Response, ct);
    }

    // The digest is the encryption key of the stored answer, which may hold initial passwords. Only the sender of the request can calculate it again.
    private static async Task<byte[]> DigestRequest(HttpRequest request, string key, CancellationToken ct)
    {
        // A browser writes another boundary into each copy of an upload.
        var content = $"{request.ContentLength}";
        if (request.HasJsonContentType())
        {
            request.EnableBuffering(MaxAnswerBytes);
            content = Convert.ToHexString(await SHA256.HashDataAsync(request.Body, ct));
            request.Body.Position = 0;
        }
        return SHA256.HashData(Encoding.UTF8.GetBytes($"{key}\n{request.Path}{request.QueryString}\n{content}"));
    }

    // Once something is written, the sender's disconnecting no longer cancels the work, because the sender will ask for the answer again.
    private static async Task<StoredAnswer> RunToItsEnd(HttpContext http, RequestDelegate next, PendingRequest pending)
    {
        var (output, aborted) = (http.Response.Body, http.RequestAborted);
        using var body = new MemoryStream();
        using var cancel = new CancellationTokenSource();
        await using var watch = aborted.Register(() =>
        {
            if (!pending.HasWritten)
                cancel.Cancel();
        });
        (http.Response.Body, http.RequestAborted) = (body, cancel.Token);
        try
        {
            await next(http);
            await http.Response.BodyWriter.FlushAsync(CancellationToken.None);
            return new(http.Response.StatusCode, http.Response.ContentType, http.Response.Headers.ContentDisposition, body.ToArray());
        }
        finally
        {
            (http.Response.Body, http.RequestAborted) = (output, aborted);
        }
    }

    private static async Task Remember(IServiceProvider services, string id, string answer)
    {
        var database = services.GetRequiredService<MainDatabase>();
        var expiredBefore = services.GetRequiredService<TimeProvider>().GetUtcNow() - Retention;
        try
        {
            await database.Execute("UPDATE platform_sent_request SET answer = @p1 WHERE id = @p0", CancellationToken.None, id, answer);
            await database.Execute("DELETE FROM platform_sent_request WHERE at < @p0", CancellationToken.None, expiredBefore.ToUnixTimeMilliseconds());
        }
        // The work is done, so the sender must still get the answer.
        catch (Exception fault) when (fault.IsDiskFull() || fault.IsStoreAway())
        {
            services.GetRequiredService<ILogger<StoredAnswer>>().LogWarning(fault, "The answer to a request could not be stored.");
        }
    }

    private static Refusal AnswerLost() => Refusal.Of("already-sent", "该项提交已经保存过，但当时未能返回结果。请刷新后核对，请勿重复提交。").WithStatus(409);
}
