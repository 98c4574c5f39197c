namespace Qingjian.Matters.Help.Requests;

internal enum HelpState
{
    [Label("待答复", Tone.Near)]
    Waiting,

    [Label("已约定", Tone.Accent)]
    Agreed,

    [Label("已答复", Tone.Good)]
    Answered,

    [Label("已帮扶", Tone.Good)]
    Held,

    [Label("未受理", Tone.Paused)]
    Declined,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>咨询帮扶: an enterprise asks its bureau, which answers in writing or comes on an agreed day and says what it advised.</summary>
internal sealed class HelpRequest : IStateful<HelpState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Topic { get; init; }
    public required string Question { get; init; }

    /// <summary>When the enterprise would like somebody to come; null for an answer in writing.</summary>
    public DateOnly? WantedOn { get; init; }
    public required string AskedBy { get; init; }
    public DateTimeOffset AskedAt { get; init; }

    /// <summary>The deadline for answering or for agreeing on a day.</summary>
    public DateTimeOffset DueAt { get; set; }

    /// <summary>The agreed day.</summary>
    public DateOnly? Day { get; set; }

    /// <summary>Who comes, as the enterprise is told.</summary>
    [FormField("帮扶人员", Picker = Picker.People)]
    public string Visitors { get; set; } = "";

    /// <summary>The answer in writing, or what was advised on site.</summary>
    [FormField("答复和建议", MaxLength = 4000)]
    public string Advice { get; set; } = "";
    public HelpState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "help",
            "咨询帮扶",
            $"{EnterpriseName}：{Topic}",
            AskedBy,
            State.InChinese(),
            $"/help-requests/{Id}",
            State switch
            {
                HelpState.Waiting =>
                [
                    new InboxEntry("答复", AskedAt)
                    {
                        Permission = Permission.CheckOrders,
                        Due = DueAt,
                        EscalatesWhenDue = true,
                    },
                ],
                HelpState.Agreed =>
                [
                    new InboxEntry("登记帮扶", AskedAt)
                    {
                        Permission = Permission.CheckOrders,
                        Due = Day is { } day ? BeijingTime.EndOf(day) : null,
                        EscalatesWhenDue = true,
                    },
                ],
                _ => [],
            }
        );
}
