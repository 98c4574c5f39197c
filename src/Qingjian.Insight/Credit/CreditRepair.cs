namespace Qingjian.Insight.Credit;

internal enum CreditRepairState
{
    [Label("待审核", Tone.Near)]
    Asked,

    [Label("准予修复", Tone.Good)]
    Granted,

    [Label("不予修复", Tone.Bad)]
    Refused,
}

/// <summary>信用修复: a party asks that its decision be shown no longer.</summary>
internal sealed class CreditRepair : IStateful<CreditRepairState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string PublicationId { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string Party { get; init; }

    /// <summary>Number of the decision.</summary>
    public required string Number { get; init; }

    /// <summary>What the party says it has done.</summary>
    public required string Statement { get; init; }
    public IReadOnlyList<string> FileIds { get; init; } = [];
    public DateTimeOffset AskedAt { get; init; }
    public DateTimeOffset DueAt { get; set; }

    /// <summary>The bureau's answer, which the party can read.</summary>
    [FormField("答复", MaxLength = 1000)]
    public string Answer { get; set; } = "";
    public CreditRepairState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new("credit-repair", "信用修复", $"{Party} {Number}", Party, State.InChinese(), $"/credit-repairs/{Id}", [.. InboxEntries()]);

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State == CreditRepairState.Asked)
            yield return new InboxEntry("准予修复", AskedAt)
            {
                Permission = Permission.Publish,
                Due = DueAt,
                EscalatesWhenDue = true,
            };
        yield return new InboxEntry("", AskedAt)
        {
            Box = InboxBox.Done,
            Permission = Permission.StateDefence,
            Path = $"/my-penalties/{PublicationId}",
        };
    }
}

/// <summary>From the application to the answer.</summary>
internal static class RepairStateMachine
{
    public static readonly StateMachine<CreditRepair, CreditRepairState> Table = new StateMachine<CreditRepair, CreditRepairState>(
        "credit-repair",
        "信用修复申请"
    )
        .UserAction<GrantRepair, EmptyRequest>("grant", "准予修复", Permission.Publish, Transition.From(CreditRepairState.Asked).To(CreditRepairState.Granted))
        .UserAction<RefuseRepair, ReasonRequest>(
            "refuse",
            "不予修复",
            Permission.Publish,
            Transition.From(CreditRepairState.Asked).To(CreditRepairState.Refused)
        );
}
