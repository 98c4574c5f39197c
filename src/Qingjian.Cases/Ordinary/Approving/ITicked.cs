using Qingjian.Cases.Ordinary.NoticeStage;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>The request of an act whose items stand in <c>law/approval-items</c>. The act need not check, keep or print them.</summary>
internal interface ITicked : IRequest
{
    /// <summary>Label of the items in forms and papers.</summary>
    const string Label = "审核事项";

    /// <summary>What was looked at; an item that is left out is not ticked.</summary>
    IReadOnlyList<ReviewItem>? Items { get; }

    /// <summary>The request says no, where one act takes either answer.</summary>
    bool Refuses() => false;
}

/// <summary>An act that takes the ticks and an opinion.</summary>
internal sealed record Ticked(
    long Version,
    [FormField("意见和理由", MaxLength = 2000)] string Reason,
    [FormField(ITicked.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
) : ITicked, IHasReason;
