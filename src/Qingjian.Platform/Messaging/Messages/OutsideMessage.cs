using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Where a message stands.</summary>
internal enum MessageState
{
    /// <summary>待发送.</summary>
    [Label("待发送", Tone.Blue)]
    Waiting,

    /// <summary>静默暂缓: waits for the end of the quiet hours.</summary>
    [Label("静默暂缓", Tone.Paused)]
    Held,

    /// <summary>重试中: the receiver did not take it; tried again later.</summary>
    [Label("重试中", Tone.Near)]
    Retrying,

    /// <summary>已发送: the receiver took it.</summary>
    [Label("已发送", Tone.Good)]
    Sent,

    /// <summary>已送达: the gateway reports that the telephone got the message.</summary>
    [Label("已送达", Tone.Good)]
    Delivered,

    /// <summary>未送达: the gateway took it, and reports that the telephone did not get it.</summary>
    [Label("未送达", Tone.Bad)]
    Undelivered,

    /// <summary>发送失败: not tried again until somebody resends it.</summary>
    [Label("发送失败", Tone.Bad)]
    Dead,
}

/// <summary>One message to one contact, stored as it was sent.</summary>
internal sealed class OutsideMessage : IDivisionScoped
{
    public long Position { get; init; }
    public required string Id { get; init; }
    public required string ChannelId { get; init; }
    public required string ChannelName { get; init; }
    public ChannelKind ChannelKind { get; init; }
    public string? SubscriptionId { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string Kind { get; init; }
    public required string Level { get; init; }
    public required string Number { get; init; }
    public required string Contact { get; init; }
    public required string Address { get; init; }
    public required string Text { get; set; }

    /// <summary>Sent by the test button.</summary>
    public bool Test { get; init; }
    public MessageState State { get; set; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>The time of the next attempt; while the message is being sent, the time at which another process may take it over; null once it is
    /// finished.</summary>
    public DateTimeOffset? NextAt { get; set; }
    public int Attempts { get; set; }
    public DateTimeOffset? SentAt { get; set; }

    /// <summary>Identifies the message in the receiver's later reports: the receiver's number for it, or the whole response that contains that
    /// number.</summary>
    public string? Reference { get; set; }

    /// <summary>When delivery to the telephone was reported.</summary>
    public DateTimeOffset? DeliveredAt { get; set; }
    public string? Fault { get; set; }
}

/// <summary>Levels of orders as messages name them.</summary>
public static class MessageLevel
{
    public static int Rank(string level) =>
        level switch
        {
            "blue" => 1,
            "yellow" => 2,
            "orange" => 3,
            "red" => 4,
            _ => 0,
        };

    public static string Describe(string level) =>
        level switch
        {
            "blue" => "蓝色",
            "yellow" => "黄色",
            "orange" => "橙色",
            "red" => "红色",
            _ => "一般",
        };
}
