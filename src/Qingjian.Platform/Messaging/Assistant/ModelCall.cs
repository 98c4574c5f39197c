using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Messaging.Assistant;

internal enum ModelCallResult
{
    /// <summary>The call is running, or the program ended before the call did.</summary>
    [Label("暂无结果", Tone.Blue)]
    Sent,

    [Label("已回答", Tone.Good)]
    Answered,

    [Label("失败", Tone.Bad)]
    Failed,

    [Label("已取消", Tone.Paused)]
    Cancelled,

    [Label("未发出", Tone.Near)]
    Withheld,
}

/// <summary>The log of one call. It is committed before anything is sent.</summary>
internal sealed class ModelCall : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public DateTimeOffset At { get; init; }
    public required string PersonId { get; init; }
    public required string Person { get; init; }
    public required string Purpose { get; init; }
    public string? Subject { get; set; }

    /// <summary>The first of <see cref="About"/>; empty for none.</summary>
    [UnderSeal]
    public required string ObjectId { get; init; }
    public required IReadOnlyList<string> About { get; init; }
    public required string Service { get; init; }
    public required string Model { get; init; }

    /// <summary>The system message as it was sent.</summary>
    public string Instruction { get; set; } = "";

    /// <summary>The user message as it was sent.</summary>
    [Encrypted("智能助手收发的内容")]
    public string? Sent { get; set; }

    /// <summary>The answer with its placeholders, or what the service said of a failure, which may quote the request.</summary>
    [Encrypted("智能助手收发的内容")]
    public string? Received { get; set; }
    public ModelCallResult Result { get; set; }

    /// <summary>The program's own message.</summary>
    public string? Failure { get; set; }
    public long? Milliseconds { get; set; }
    public long? InputTokens { get; set; }
    public long? OutputTokens { get; set; }
}
