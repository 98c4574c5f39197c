using Microsoft.AspNetCore.Mvc;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The endpoint where a text gateway reports the delivery of the messages it accepted. The key in the address authenticates the gateway.</summary>
internal static class Receipts
{
    private const int LongestBody = 1 << 20;

    // Carriers report within 72 hours.
    private static readonly TimeSpan ReportWindow = TimeSpan.FromDays(4);

    public static void Map(RouteGroupBuilder receipts) =>
        receipts
            .MapPost("/{channelId}/{key}", Handle)
            .Open()
            .WithMetadata(FromOutside.Allowed, new RequestSizeLimitAttribute(LongestBody))
            .WithSummary("短信网关报告送达情况，凭地址中的密钥");

    /// <summary>A key that nobody guesses.</summary>
    public static string NewKey() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    /// <summary>The address that the administrator enters at the gateway, relative to the installation's address; null when the channel has no key that can be
    /// decrypted.</summary>
    public static string? PathOf(MessageChannel channel, SecretBox box) =>
        DecryptKey(channel, box) is { } key ? $"/api/messages/receipts/{channel.Id}/{key}" : null;

    [Signals("messages")]
    private static async Task<Outcome<StableReceiptAnswer>> Handle(
        string channelId,
        string key,
        HttpRequest request,
        PlatformDb db,
        CallerContext caller,
        SecretBox box,
        CancellationToken ct
    )
    {
        caller.Current = Caller.System;
        var channel = await db.Channels.AsNoTracking().FirstOrDefaultAsync(c => c.Id == channelId, ct);
        if (
            channel is null
            || DecryptKey(channel, box) is not { } storedKey
            || !CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(storedKey), Encoding.UTF8.GetBytes(key))
        )
            return Refusal.NotFound;
        using var body = new MemoryStream();
        await request.Body.CopyToAsync(body, ct);
        var reports = DeliveryReport.Read(EncodedText.Read(body.ToArray()) ?? "", channel.Kind, channel.Settings.Delivered);

        var since = db.Now - ReportWindow;
        var sent = await db.Messages.Where(m => m.ChannelId == channelId && m.State == MessageState.Sent && m.SentAt > since).ToListAsync(ct);
        foreach (var report in reports)
            // A report about a message that is already settled, or that another program sent, matches nothing. It is still acknowledged, so that the gateway
            // need not repeat it.
            if (sent.Find(report.IsAbout) is { } message)
            {
                sent.Remove(message);
                await db.Commit(Settle(message, report, db.Now), ct);
            }
        return new StableReceiptAnswer(0, "接收成功", 0, "OK");
    }

    private static AuditRecord Settle(OutsideMessage message, DeliveryReport report, DateTimeOffset now)
    {
        if (report.Arrived)
        {
            (message.State, message.DeliveredAt) = (MessageState.Delivered, now);
            return new AuditRecord("message.delivered", "message", message.Id, $"{message.Number} 经{message.ChannelName}送达手机");
        }
        (message.State, message.Fault) = (MessageState.Undelivered, $"手机未收到：{report.Says}");
        return new AuditRecord("message.undelivered", "message", message.Id, $"{message.Number} 经{message.ChannelName}没有送达手机")
        {
            Reason = message.Fault,
        };
    }

    private static string? DecryptKey(MessageChannel channel, SecretBox box)
    {
        try
        {
            return channel.SealedReceiptKey is { } key ? box.Open(key) : null;
        }
        catch (CryptographicException) // sealed by keys that are gone
        {
            return null;
        }
    }
}
