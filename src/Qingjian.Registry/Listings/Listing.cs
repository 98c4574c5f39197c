namespace Qingjian.Registry.Listings;

internal enum ListingState
{
    [Label("待审核", Tone.Near)]
    Proposed,

    [Label("在列", Tone.Accent)]
    Listed,

    [Label("不予列入", Tone.Paused)]
    Refused,

    [Label("已移出", Tone.Paused)]
    Removed,
}

/// <summary>名单条目: a source on one of the lists of <c>law/source-lists</c>, from the proposal to its removal.</summary>
[StoredName("registry.listing")]
internal sealed class Listing : IStateful<ListingState>, IOfEnterprise, IKeepsHistory
{
    public required string Id { get; init; }
    public required string Division { get; set; }
    public required string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }

    /// <summary>Code of the list.</summary>
    public required string List { get; init; }
    public required string ListName { get; init; }
    public string Category { get; init; } = "";

    /// <summary>Year of a yearly list; null for the others.</summary>
    public int? Year { get; set; }

    /// <summary>Why the source is to be listed; for a yearly list, the document that decided it.</summary>
    [FormField("列入理由", MaxLength = 500)]
    public required string Reason { get; init; }
    public DateTimeOffset ProposedAt { get; init; }

    /// <summary>The person who proposed the listing, who may not decide on it.</summary>
    public required string ProposedBy { get; init; }

    [FormField("列入日期")]
    public DateOnly? From { get; set; }

    /// <summary>Last day on the list, inclusive.</summary>
    [FormField("截止日期")]
    public DateOnly? Until { get; set; }
    public string RemovedFor { get; set; } = "";
    public ListingState State { get; set; }
    public DateTimeOffset Since { get; set; }
    string IKeepsHistory.FileId => EnterpriseId!;
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "listing",
            "名单",
            $"{EnterpriseName}：{ListName}",
            Reason,
            State.InChinese(),
            $"/listings/{Id}",
            State == ListingState.Proposed ? [new InboxEntry("审核", ProposedAt) { Permission = Permission.DispatchTasks, Except = [ProposedBy] }] : []
        );
}
