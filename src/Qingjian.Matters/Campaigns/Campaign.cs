namespace Qingjian.Matters.Campaigns;

internal enum CampaignState
{
    [Label("筹备中", Tone.Near)]
    Preparing,

    [Label("进行中", Tone.Accent)]
    Running,

    [Label("已结束", Tone.Good)]
    Ended,
}

internal enum CampaignKind
{
    [Label("专项行动")]
    Special,

    [Label("监督帮扶")]
    Assistance,

    [Label("联合执法")]
    Joint,

    /// <summary>Noise around schools before examinations.</summary>
    [Label("绿色护考")]
    Exams,

    /// <summary>A survey: everything that it finds is registered as a source.</summary>
    [Label("排查")]
    Survey,
}

internal enum Presence
{
    [Label("线下")]
    OnSite,

    [Label("线上")]
    Online,
}

/// <summary>A group with its duty and who is in it, also of other authorities.</summary>
/// <param name="Name">E.g. 法制审核组.</param>
/// <param name="Duty">What it does.</param>
/// <param name="Members">Names of colleagues, separated by 、; older groups keep the text as it was typed.</param>
internal sealed record CampaignGroup(string Name, string Duty, string Members)
{
    /// <summary>Names of the outside departments that take part; null for none.</summary>
    public string? Partners { get; init; }
}

/// <summary>专项行动, or a round of 监督帮扶: points that groups visit within a period, with the resulting figures.</summary>
internal sealed class Campaign : IStateful<CampaignState>, IShared, IWithdrawable
{
    /// <summary>The kinds that are 专项检查.</summary>
    public static readonly CampaignKind[] InspectionKinds = [CampaignKind.Special, CampaignKind.Joint];

    public required string Id { get; init; }
    public required string Division { get; init; }
    public CampaignKind Kind { get; init; }

    [FormField("方式")]
    public Presence Presence { get; init; }

    [FormField("名称", MaxLength = 60)]
    public required string Title { get; set; }

    /// <summary>What is inspected, on what grounds, and how.</summary>
    [FormField("方案", MaxLength = 5000)]
    public required string Scheme { get; set; }

    /// <summary>Codes in the catalogue of matters: the checklist of its inspections.</summary>
    public IReadOnlyList<string> Matters { get; init; } = [];

    /// <summary>Hours of the day, e.g. 22:00 to 06:00; empty for any.</summary>
    [FormField("时段", MaxLength = 40, Optional = true)]
    public string Hours { get; set; } = "";

    [FormField("开始")]
    public DateOnly From { get; set; }

    [FormField("结束")]
    public DateOnly Until { get; set; }
    public IReadOnlyList<CampaignGroup> Groups { get; set; } = [];
    public required string BegunBy { get; init; }
    public DateTimeOffset BegunAt { get; init; }

    /// <summary>The written summary of the results.</summary>
    [FormField("总结", MaxLength = 5000)]
    public string? Summary { get; set; }

    public CampaignApproval? Approval { get; set; }
    public CampaignFiling? Filing { get; set; }

    /// <summary>Null while it is not public.</summary>
    public CampaignNotice? Notice { get; set; }

    /// <summary>The counties in which it has points: each sees the campaign and its own part of it.</summary>
    public string Guests { get; set; } = "";
    public CampaignState State { get; set; }
    public long Version { get; set; }

    /// <summary>Refuses a group name that the campaign does not have.</summary>
    public Refusal? CheckGroup(string? group, string field) =>
        group is null || Groups.Any(each => each.Name == group)
            ? null
            : Refusal.OfField(
                "campaign-group",
                field,
                Groups.Count == 0 ? "尚未分组，请先编组。" : $"未找到该组，现有：{string.Join("、", Groups.Select(each => each.Name))}。"
            );

    public Refusal? CheckApproved() => Approval is null ? Refusal.Of("campaign-unapproved", "尚未登记批准。请先点击“登记批准”。") : null;

    public InboxSummary DescribeForInbox() =>
        new("campaign", "专项行动", Title, BegunBy, State.InChinese(), $"/campaigns/{Id}", [.. EntriesAfterApproval(), .. InboxEntries()]);

    private InboxEntry[] InboxEntries() =>
        State switch
        {
            CampaignState.Preparing => [new InboxEntry("启动", BegunAt) { Permission = Permission.DispatchTasks }],
            CampaignState.Running =>
            [
                new InboxEntry("检查点位", BeijingTime.StartOf(From)) { Permission = Permission.CheckOrders, Due = BeijingTime.EndOf(Until) },
                .. NameList
                    .Split(Guests)
                    .Select(county => new InboxEntry("检查点位", BeijingTime.StartOf(From))
                    {
                        Permission = Permission.CheckOrders,
                        Due = BeijingTime.EndOf(Until),
                        Division = county,
                    }),
                new InboxEntry("结束", BeijingTime.StartOf(Until))
                {
                    Permission = Permission.DispatchTasks,
                    Due = BeijingTime.EndOf(Until),
                    ShowsFrom = BeijingTime.StartOf(Until),
                    EscalatesWhenDue = true,
                },
            ],
            _ => [],
        };

    // A campaign ordered by a higher body is published by that body.
    private IEnumerable<InboxEntry> EntriesAfterApproval()
    {
        if (Approval is not { } approval || State == CampaignState.Ended)
            yield break;
        if (Filing is null)
            yield return new InboxEntry("登记备案", BeijingTime.StartOf(approval.On)) { Permission = Permission.DispatchTasks };
        else if (Notice is null && !approval.FromAbove)
            yield return new InboxEntry("向社会公布", BeijingTime.StartOf(Filing.On)) { Permission = Permission.DispatchTasks };
    }
}
