using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>发送记录: every message with its result; a dead message can be sent again.</summary>
internal static class MessageRecords
{
    /// <param name="ChannelId">One channel.</param>
    /// <param name="Kind">One kind of message.</param>
    internal sealed record Filter(string? ChannelId = null, string? Kind = null);

    internal sealed record Row(
        string Id,
        string Division,
        string ChannelName,
        string ChannelKind,
        string Kind,
        string KindWord,
        string Level,
        string Number,
        string Contact,
        string Address,
        string Text,
        bool Test,
        MessageState State,
        string StateWord,
        DateTimeOffset MadeAt,
        DateTimeOffset? NextAt,
        int Attempts,
        DateTimeOffset? SentAt,
        string? Fault,
        DateTimeOffset? DeliveredAt
    );

    private static readonly ListDefinition<OutsideMessage, Row> Definition = new(
        "外发消息发送记录",
        Permission.ManageSettings,
        ("message.export", "list", "messages"),
        Rows
    )
    {
        ToRows = Show,
        Topic = "messages",
        SearchNumbers = [m => m.Number],
        SearchTexts = [m => m.Contact, m => m.ChannelName],
        Tabs = new Tabs<OutsideMessage, MessageState>(m => m.State),
        Sort = "-madeAt",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["madeAt"] = m => m.Position,
            ["sentAt"] = m => m.SentAt,
            ["nextAt"] = m => m.NextAt,
            ["attempts"] = m => m.Attempts,
            ["number"] = m => m.Number,
        },
        ["number"] = new("编号", 24),
        ["state"] = new("状态"),
        ["kindWord"] = new("类别", 17),
        ["level"] = new("级别", r => new ColouredLabel(MessageLevel.Describe(r.Level), ToneOf(r.Level)), 11) { FormatAs = CellKind.State },
        ["channelName"] = new("通道", 19),
        ["contact"] = new("收件人", 24),
        ["address"] = new("地址", 20) { EmptyText = "整个群" },
        ["text"] = new("内容", 60) { Hidden = true },
        ["madeAt"] = new("生成时间"),
        ["sentAt"] = new("发出时间") { EmptyText = "未发出" },
        ["deliveredAt"] = new("送达时间") { EmptyText = "没有回执", Hidden = true },
        ["attempts"] = new("次数", 12),
        ["nextAt"] = new("下次发送") { EmptyText = "不再发送", Hidden = true },
        ["fault"] = new("未送达原因", 29),
    };

    public static void Map(RouteGroupBuilder records)
    {
        Definition.Map<Filter>(records);
        records.MapPost("/{id}/resend", Resend).Requires(Permission.ManageSettings).WithSummary("重发一条消息");
    }

    [Signals("messages")]
    private static async Task<Refusal?> Resend([ById<PlatformDb>] OutsideMessage message, PlatformDb db, IEnumerable<MessageKind> kinds, CancellationToken ct)
    {
        if (message.State is MessageState.Sent or MessageState.Delivered)
            return Refusal.Of("message-sent", "该条消息已经发出，不再重发。");
        if (message.Test)
            return Refusal.Of("message-test", "测试消息不重发，请在通道上再次点击“测试”。");
        if (await db.Channels.AsNoTracking().FirstOrDefaultAsync(c => c.Id == message.ChannelId, ct) is { } channel)
            TemplateParameters.Refill(message, channel, kinds);
        (message.State, message.Attempts, message.NextAt) = (MessageState.Waiting, 0, db.Now);
        await db.Commit(new AuditRecord("message.resend", "message", message.Id, $"重发消息{message.Number}"), ct);
        return null;
    }

    /// <summary>Masks an address, leaving enough to recognise it.</summary>
    public static string MaskAddress(string address)
    {
        var at = address.IndexOf('@', StringComparison.Ordinal);
        if (at > 0)
            return $"{address[..Math.Min(2, at)]}***{address[at..]}";
        return address.Length >= 7 ? $"{address[..3]}****{address[^4..]}" : address;
    }

    private static IQueryable<OutsideMessage> Rows(PlatformDb db, ListQuery query, Filter filter) =>
        db.Messages.AsNoTracking().Between(query, m => m.MadeAt).WhereEquals(m => m.ChannelId, filter.ChannelId).WhereEquals(m => m.Kind, filter.Kind);

    private static Tone ToneOf(string level) =>
        level switch
        {
            "blue" => Tone.Blue,
            "yellow" => Tone.Near,
            "orange" => Tone.Orange,
            "red" => Tone.Bad,
            _ => Tone.Plain,
        };

    private static Row Show(OutsideMessage m, IEnumerable<MessageKind> kinds) =>
        new(
            m.Id,
            m.Division,
            m.ChannelName,
            MessageChannel.DescribeKind(m.ChannelKind),
            m.Kind,
            kinds.FirstOrDefault(kind => kind.Code == m.Kind)?.Name ?? "通道测试",
            m.Level,
            m.Number,
            m.Contact,
            MaskAddress(m.Address),
            m.Text,
            m.Test,
            m.State,
            m.State.InChinese(),
            m.MadeAt,
            m.NextAt,
            m.Attempts,
            m.SentAt,
            m.Fault,
            m.DeliveredAt
        );
}
