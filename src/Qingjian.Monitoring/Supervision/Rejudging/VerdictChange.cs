namespace Qingjian.Monitoring.Supervision.Rejudging;

internal enum VerdictChangeState
{
    [Label("待复核", Tone.Near)]
    Open,

    [Label("已复核", Tone.Good)]
    Reviewed,

    /// <summary>No exceedance, warning or order is touched.</summary>
    [Label("无需复核", Tone.Paused)]
    Minor,
}

/// <summary>One verdict that came out differently, in Chinese words.</summary>
internal sealed record ChangedVerdict(string Period, string Factor, string Before, string After);

/// <summary>An order that rested on one of the earlier verdicts.</summary>
internal sealed record AffectedOrder(string Id, string Number);

/// <summary>判定变更: the verdicts of one outlet and day that changed because its flags are now read differently, or its limits have changed. A person
/// decides what becomes of the orders and cases that rest on them.</summary>
internal sealed class VerdictChange : IStateful<VerdictChangeState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string OutletId { get; init; }
    public required string OutletName { get; init; }
    public DateOnly Day { get; init; }
    public required string Cause { get; init; }
    public required string Summary { get; init; }

    /// <summary>How many values keep a cut flag because their raw packets cannot be read.</summary>
    public int Lost { get; init; }
    public IReadOnlyList<ChangedVerdict> Lines { get; init; } = [];
    public IReadOnlyList<AffectedOrder> Orders { get; init; } = [];
    public DateTimeOffset FoundAt { get; init; }
    public VerdictChangeState State { get; set; }
    public long Version { get; set; }

    // An order may have become a case, so the enforcement officers see it too.
    public InboxSummary DescribeForInbox() =>
        new(
            "verdict-change",
            "判定变更",
            $"{EnterpriseName} {BeijingTime.InChinese(Day)}",
            OutletName,
            State.InChinese(),
            $"/verdict-changes/{Id}",
            State == VerdictChangeState.Open
                ? [new InboxEntry("复核", FoundAt) { Permission = Orders.Count > 0 ? Permission.CheckOrders : Permission.ReviewData }]
                : []
        )
        {
            Matter = Summary,
            Alike = $"{OutletId} {Orders.Count > 0}",
        };
}
