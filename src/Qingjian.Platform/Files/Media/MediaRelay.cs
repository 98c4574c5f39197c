using System.Net;
using System.Net.Http.Headers;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.Media;

/// <summary>Opens a WebRTC session, or renews one.</summary>
/// <param name="Sdp">The browser's offer, to open a session.</param>
/// <param name="Session">Without an offer: the session to renew. One that is not renewed for 30 seconds is disconnected.</param>
public sealed record MediaOffer(string? Sdp = null, string? Session = null);

/// <summary>An open WebRTC session.</summary>
/// <param name="Session">The id by which the session is renewed.</param>
/// <param name="Sdp">The media server's answer; null at a renewal.</param>
public sealed record MediaAnswer(string Session, string? Sdp);

/// <summary>Passes a browser's offer to the media server by WHEP or WHIP. The endpoint that calls it has checked the caller's right to the path.</summary>
public sealed class MediaRelay
{
    private const int LongestOffer = 64 * 1024;

    private readonly MediaConnection connection;
    private readonly MediaSessions sessions;
    private readonly CallerContext caller;
    private readonly AuditTrail auditTrail;

    internal MediaRelay(MediaConnection connection, MediaSessions sessions, CallerContext caller, AuditTrail auditTrail) =>
        (this.connection, this.sessions, this.caller, this.auditTrail) = (connection, sessions, caller, auditTrail);

    private static Refusal UnreadableOffer => Refusal.Of("media-offer", "未能建立视频连接。请刷新页面再试，或换用新版浏览器。");

    /// <summary>Lets the caller receive a stream. The action is audited when a session opens, and not at its renewals.</summary>
    public Task<Outcome<MediaAnswer>> Watch(string path, MediaOffer offer, AuditRecord audit, CancellationToken ct) =>
        RelayOffer("whep", path, offer, audit, ct);

    /// <summary>Lets the caller send a stream, whose path begins with <c>call-</c>. It is recorded for a day if the path ends in <c>-field</c>.</summary>
    public Task<Outcome<MediaAnswer>> Publish(string path, MediaOffer offer, AuditRecord audit, CancellationToken ct) =>
        RelayOffer("whip", path, offer, audit, ct);

    /// <summary>Disconnects one person, or with null everybody, from these paths now, if the media server can be reached.</summary>
    public async Task Disconnect(IReadOnlyCollection<string> paths, string? personId, CancellationToken ct)
    {
        try
        {
            foreach (var session in (await sessions.ListOpen(ct)).Where(session => paths.Contains(session.Path)))
                if (personId is null || session.Query == QueryOf(personId))
                    await sessions.Disconnect(session, ct);
        }
        catch (MediaServerException)
        {
            // The sessions end all the same, because they can no longer be renewed.
        }
    }

    private async Task<Outcome<MediaAnswer>> RelayOffer(string protocol, string path, MediaOffer offer, AuditRecord audit, CancellationToken ct)
    {
        var query = QueryOf(caller.Current.PersonId);
        try
        {
            if (offer is { Sdp: null, Session: { } session })
                return await sessions.Renew(new(session, path, query), ct)
                    ? new MediaAnswer(session, Sdp: null)
                    : Refusal.Of("media-interrupted", "画面已中断，正在重新连接。");
            if (offer.Sdp is not { Length: > 0 and <= LongestOffer } sdp)
                return UnreadableOffer;
            // The browser calls the media server, never the other way round: an offer must not make it send packets to addresses of the sender's choice.
            var lines = sdp.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Where(line => !line.Contains("candidate", StringComparison.OrdinalIgnoreCase));
            using var body = new StringContent(string.Concat(lines.Select(line => line + "\r\n")), new MediaTypeHeaderValue("application/sdp"));
            using var answer = await connection.Send(MediaPort.Signalling, HttpMethod.Post, $"{Uri.EscapeDataString(path)}/{protocol}?{query}", body, ct);
            var responseText = await answer.Content.ReadAsStringAsync(ct);
            if (answer.StatusCode != HttpStatusCode.Created || !answer.Headers.TryGetValues("ID", out var ids))
                return ToRefusal(answer, responseText);
            await auditTrail.Record(audit, ct);
            return new MediaAnswer(ids.First(), responseText);
        }
        catch (MediaServerException fault)
        {
            return Refusal.Of("media-missing", fault.Message);
        }
    }

    private static string QueryOf(string personId) => $"by={Uri.EscapeDataString(personId)}";

    private static Refusal ToRefusal(HttpResponseMessage answer, string responseText) =>
        answer.StatusCode == HttpStatusCode.NotFound || responseText.Contains("timed out", StringComparison.Ordinal)
            ? Refusal.Of("media-waiting", "尚未收到画面，正在等待。")
        : responseText.Contains("codec", StringComparison.Ordinal)
            ? Refusal.Of("media-codec", "该浏览器不支持该视频的编码。请换用新版浏览器；如为摄像机画面，请将其编码改为 H.264。")
        : answer.StatusCode == HttpStatusCode.BadRequest ? UnreadableOffer
        : throw MediaConnection.ToException(answer);
}
