namespace Qingjian.Matters.Measures;

internal enum MeasureState
{
    [Label("已提请", Tone.Near)]
    Asked,

    [Label("执行中", Tone.Bad)]
    InForce,

    [Label("已解除", Tone.Good)]
    Lifted,

    [Label("未同意", Tone.Paused)]
    Declined,
}

internal enum MeasureKind
{
    [Label("停电")]
    Power,

    [Label("停水")]
    Water,

    [Label("停气")]
    Gas,

    [Label("限制贷款")]
    Credit,

    [Label("其他")]
    Other,
}

/// <summary>联动措施: what another authority is asked to do about an enterprise, whether it did, and until when.</summary>
internal sealed class LinkedMeasure : IStateful<MeasureState>, IWithdrawable
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    [FormField("企业")]
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }

    [FormField("措施")]
    public MeasureKind Kind { get; init; }

    /// <summary>The authority or company that carries it out.</summary>
    [FormField("执行单位", MaxLength = 60, Picker = Picker.Unit)]
    public required string By { get; init; }

    /// <summary>The decision it rests on.</summary>
    [FormField("依据", MaxLength = 300)]
    public required string Basis { get; init; }
    public required string AskedBy { get; init; }
    public DateTimeOffset AskedAt { get; init; }

    [FormField("开始执行")]
    public DateOnly? From { get; set; }

    [FormField("执行到")]
    public DateOnly? Until { get; set; }
    public IReadOnlyList<string> FileIds { get; set; } = [];
    public MeasureState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "linked-measure",
            "联动措施",
            $"{EnterpriseName}：{Kind.InChinese()}",
            AskedBy,
            State.InChinese(),
            $"/linked-measures/{Id}",
            State switch
            {
                MeasureState.Asked => [new InboxEntry("登记执行", AskedAt) { Permission = Permission.ExecuteDecisions }],
                MeasureState.InForce =>
                [
                    new InboxEntry("解除", AskedAt)
                    {
                        Permission = Permission.ExecuteDecisions,
                        Due = Until is { } day ? BeijingTime.EndOf(day) : null,
                        EscalatesWhenDue = true,
                    },
                ],
                _ => [],
            }
        )
        {
            EnterpriseId = EnterpriseId,
        };
}
