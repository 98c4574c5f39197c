using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The test button: one message at once, also in quiet hours and over a channel that is still switched off; tried once.</summary>
internal static class TestChannel
{
    private const string DefaultKind = "order.overdue";

    /// <param name="Address">Mail address or number to send to; not asked of a robot.</param>
    /// <param name="Kind">The kind of message whose text is tested: a robot may require a keyword that an edited template lacks. Null for the default
    /// text.</param>
    internal sealed record Request(string? Address, string? Kind = null);

    /// <param name="Sent">Whether the receiver took it.</param>
    /// <param name="Fault">Why not.</param>
    /// <param name="Text">The text that was sent.</param>
    internal sealed record Result(bool Sent, string? Fault, string Text);

    public static void Map(RouteGroupBuilder channels) =>
        channels.MapPost("/{id}/test", Handle).Requires(Permission.ManageSettings).WithSummary("测试消息通道");

    [Signals("messages")]
    private static async Task<Outcome<Result>> Handle(
        string id,
        Request request,
        PlatformDb db,
        MessageSender sender,
        IEnumerable<MessageKind> kinds,
        CancellationToken ct
    )
    {
        if (await db.Channels.AsNoTracking().FirstOrDefaultAsync(c => c.Id == id, ct) is not { } channel)
            return Refusal.NotFound;
        if (SubscriptionActions.ParseAddress(channel.Kind, request.Address) is not { } address)
            return SubscriptionActions.RefuseAddress(channel.Kind);
        var template = request.Kind is { } kind ? (await db.Templates.AsNoTracking().FirstOrDefaultAsync(t => t.Kind == kind, ct))?.Text : null;
        var notice = new OutsideNotice("test", "", "测试", db.Caller.Division, EnterpriseId: null, []);
        // A text service validates each value, so only the values of a real message prove anything.
        var (testKind, sampleNotice) = MessageChannel.IsText(channel.Kind)
            ? (MessageKind.FindByCode(kinds, request.Kind ?? DefaultKind), await LoadSampleNotice(request.Kind ?? DefaultKind, db, ct))
            : (new MessageKind("test", "通道测试"), notice);
        var message = PlaceMessages.CreateMessage(
            channel,
            db.Caller.Name,
            address,
            notice,
            MessageText.BuildForChannel(channel, template ?? testKind.Template, testKind, sampleNotice, db.Now),
            db.Now,
            subscription: null,
            test: true
        );
        var result = await sender.Deliver(channel, message, ct);
        SendMessages.Settle(message, channel, result, db.Now, []);
        db.Messages.Add(message);
        var title = $"测试消息通道“{channel.Name}”：{(result.Fault is null ? "已发出" : "未发出")}";
        await db.Commit(new AuditRecord("message.test", "message-channel", channel.Id, title) { Reason = result.Fault }, ct);
        return new Result(result.Fault is null, result.Fault, message.Text);
    }

    private static async Task<OutsideNotice> LoadSampleNotice(string kind, PlatformDb db, CancellationToken ct) =>
        await db.Messages.AsNoTracking().Where(m => m.Kind == kind).OrderByDescending(m => m.Position).FirstOrDefaultAsync(ct) is { } latest
            ? new(kind, latest.Level, latest.Number, latest.Division, EnterpriseId: null, [])
            : MessageText.CreateExample(kind, db.Now);
}
