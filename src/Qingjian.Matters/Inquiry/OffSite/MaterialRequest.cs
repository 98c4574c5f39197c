namespace Qingjian.Matters.Inquiry.OffSite;

internal enum MaterialState
{
    [Label("待提交", Tone.Near)]
    Asked,

    [Label("已提交", Tone.Blue)]
    Given,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,

    [Label("已查收", Tone.Good)]
    Accepted,
}

/// <summary>调取材料: papers that an enterprise is asked for, and what it gave.</summary>
internal sealed class MaterialRequest : IStateful<MaterialState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }

    [FormField("所需材料", MaxLength = 1000)]
    public required string What { get; init; }

    [FormField("提交期限", DaysAhead = 365)]
    public DateOnly DueOn { get; set; }
    public required string AskedBy { get; init; }

    /// <summary>Null in a request of an earlier release.</summary>
    public string? AskedById { get; init; }
    public DateTimeOffset AskedAt { get; init; }
    public string? Answer { get; set; }
    public IReadOnlyList<string> FileIds { get; set; } = [];

    /// <summary>When the enterprise last sent something; null while it still has to.</summary>
    public DateTimeOffset? GivenAt { get; set; }

    /// <summary>Why the papers were returned, until the enterprise has sent others.</summary>
    public string? ReturnedFor { get; set; }
    public MaterialState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "material-request",
            "调取材料",
            $"{EnterpriseName}：{What}",
            AskedBy,
            State.InChinese(),
            $"/material-requests/{Id}",
            State switch
            {
                MaterialState.Asked =>
                [
                    new InboxEntry("提交材料", AskedAt)
                    {
                        Permission = Permission.AnswerOrders,
                        Due = BeijingTime.EndOf(DueOn),
                        EscalatesWhenDue = true,
                    },
                ],
                MaterialState.Given =>
                [
                    new InboxEntry("查收材料", GivenAt ?? AskedAt) { Permission = Permission.CheckOrders, People = AskedById is null ? [] : [AskedById] },
                ],
                _ => [],
            }
        );
}
