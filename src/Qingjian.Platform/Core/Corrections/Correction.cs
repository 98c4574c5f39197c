using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Corrections;

internal enum CorrectionState
{
    [Label("待批准", Tone.Near)]
    Waiting,

    [Label("已生效", Tone.Good)]
    Done,

    [Label("未批准", Tone.Bad)]
    Refused,

    [Label("已取消", Tone.Paused)]
    TakenBack,
}

internal enum CorrectionPurpose
{
    [Label("更正")]
    Correct,

    [Label("撤回")]
    Withdraw,
}

internal enum CorrectionCause
{
    [Label("选错对象")]
    WrongObject,

    [Label("录入笔误")]
    Typo,

    [Label("来件有误")]
    WrongSource,

    [Label("重复登记")]
    EnteredTwice,

    [Label("其他")]
    Other,
}

internal enum ConsequenceKind
{
    [Label("随之更正", Tone.Good)]
    Follows,

    [Label("请您决定", Tone.Near)]
    ToDecide,

    [Label("不变")]
    Unchanged,

    [Label("程序问题", Tone.Bad)]
    Unlawful,
}

/// <summary>One field, old beside new.</summary>
/// <param name="Key">Name of the field; empty for what only comes along with another, such as the address of an enterprise.</param>
/// <param name="Label">Chinese label.</param>
/// <param name="Old">As people read it.</param>
/// <param name="New">The new value as a form sends it.</param>
/// <param name="OldValue">As a form sends it.</param>
/// <param name="NewValue">The new value as a form sends it.</param>
internal sealed record CorrectedValue(string Key, string Label, string Old, string New, string OldValue = "", string NewValue = "");

/// <summary>What a correction does to something else, or leaves alone.</summary>
/// <param name="Kind">The kind of consequence.</param>
/// <param name="Subject">What it is about, e.g. a task by its number.</param>
/// <param name="Text">What happens to it.</param>
/// <param name="Choice">Of something to decide: the words beside its box, which also name it in a request.</param>
/// <param name="Chosen">The box is ticked.</param>
internal sealed record CorrectionConsequence(ConsequenceKind Kind, string Subject, string Text, string? Choice = null, bool Chosen = false);

/// <summary>更正 or 撤回 of one entity: what was requested, by whom and why, and who approved it. Every module maps this class, so that a correction commits with
/// its entity.</summary>
internal sealed class Correction : IStateful<CorrectionState>
{
    [UnderSeal]
    public required string Id { get; init; }

    /// <summary>The entity's division; until the correction takes effect the requester's, if he belongs to a higher bureau.</summary>
    public required string Division { get; set; }
    public required string ObjectType { get; init; }

    [SealedWith, NamesVisit]
    public required string ObjectId { get; init; }

    /// <summary>Chinese label of the entity type, the entity's number and target, and its page.</summary>
    public required string Kind { get; init; }
    public required string Title { get; init; }
    public required string Path { get; init; }
    public CorrectionPurpose Purpose { get; init; }

    /// <summary>E.g. 更正被反映方.</summary>
    public required string Summary { get; init; }

    /// <summary>State of the entity when the correction was requested.</summary>
    public required string ObjectState { get; init; }
    public IReadOnlyList<CorrectedValue> Changes { get; init; } = [];
    public IReadOnlyList<CorrectionConsequence> Consequences { get; set; } = [];

    /// <summary>Ids of all entities that the correction changes, each between bars.</summary>
    public required string Touches { get; init; }
    public CorrectionCause Cause { get; init; }
    public required string Reason { get; init; }
    public IReadOnlyList<string> FileIds { get; init; } = [];
    public required string AskedById { get; init; }
    public required string AskedBy { get; init; }
    public DateTimeOffset AskedAt { get; init; }

    /// <summary>Anybody who holds this permission or the other approver's may approve, except the requester.</summary>
    public Permission Approver { get; init; }
    public Permission? OtherApprover { get; init; }

    /// <summary>Why a second person has to agree; null where nobody relies on the entity yet.</summary>
    public string? ApprovalWhy { get; init; }
    public string? DecidedBy { get; set; }
    public DateTimeOffset? DecidedAt { get; set; }
    public CorrectionState State { get; set; }
    public long Version { get; set; }

    public bool IsAskedBy(Caller caller) => caller.Is(AskedById);

    public bool CanBeApprovedBy(Caller caller) => !IsAskedBy(caller) && Approvers().Any(caller.May);

    public InboxSummary DescribeForInbox() =>
        new(
            "correction",
            "更正撤回",
            $"{Summary}：{Title}",
            AskedBy,
            State.InChinese(),
            $"/corrections/{Id}",
            State == CorrectionState.Waiting
                ? [.. Approvers().Select(permission => new InboxEntry($"批准{Purpose.InChinese()}", AskedAt) { Permission = permission, Except = [AskedById] })]
                : []
        );

    private Permission[] Approvers() => OtherApprover is { } other ? [Approver, other] : [Approver];
}
