using Qingjian.Judgement.Causes;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Mobile.Sightings;

internal enum SightingState
{
    [Label("待补办审批", Tone.Near)]
    Unapproved,

    [Label("已登记线索", Tone.Blue)]
    Reported,

    [Label("已补办审批", Tone.Good)]
    Approved,

    [Label("未批准，转为线索", Tone.Paused)]
    Refused,
}

/// <summary>现场发现: something discovered on site without a task. It becomes a clue. If two officers inspected at once, a leader decides on the approval
/// afterwards.</summary>
internal sealed class Sighting : IStateful<SightingState>, IWithdrawable
{
    /// <summary>国办发〔2024〕54号 says only 及时. The project takes the hours that 行政强制法 art 19 gives a measure on the spot.</summary>
    public const int HoursToApprove = 24;

    public required string Id { get; init; }

    [FormField("所在区县")]
    public required string Division { get; init; }
    public required string NotebookId { get; init; }
    public required string PersonId { get; init; }
    public required string PersonName { get; init; }
    public bool ByGridWorker { get; init; }
    public DateTimeOffset FoundAt { get; init; }

    /// <summary>When the server first received it.</summary>
    public DateTimeOffset ReportedAt { get; init; }

    /// <summary>The source, else the party, else the place.</summary>
    public required string Target { get; set; }

    [FormField("地点")]
    public required string Place { get; set; }

    /// <summary>Degrees; null where the phone could not say.</summary>
    public double? Longitude { get; init; }
    public double? Latitude { get; init; }
    public required string Element { get; init; }

    [FormField("现场情况", MaxLength = 4000)]
    public required string Matter { get; set; }

    // 当事人; what is not known is null or empty.
    [FormField("当事人类别", Optional = true)]
    public PartyForm? PartyForm { get; set; }

    [FormField("当事人", MaxLength = 100, Optional = true)]
    public string PartyName { get; set; } = "";

    [FormField("统一社会信用代码", MaxLength = 18, Optional = true)]
    public string CreditCode { get; set; } = "";

    [FormField("法定代表人或经营者", MaxLength = 50, Optional = true)]
    public string Representative { get; set; } = "";

    [FormField("住所", Optional = true)]
    public string Address { get; set; } = "";

    [Encrypted("检查和询问笔录", InLists = "")]
    public string PartyIdentity { get; set; } = "";

    /// <summary>The note from which the party was last taken, so that sending it again undoes no correction.</summary>
    public int PartyNote { get; set; }

    // 当场检查; null for a mere clue.
    public string? SecondId { get; set; }
    public string? SecondName { get; set; }

    /// <summary>The second officer was corrected after the approval, whose paper still names the previous officer.</summary>
    public bool SecondChanged { get; set; }

    /// <summary>Why it could not wait for an approval.</summary>
    public string? Urgency { get; set; }
    public DateTimeOffset? BegunAt { get; set; }
    public DateTimeOffset? DueAt { get; set; }
    public DateTimeOffset? DecidedAt { get; set; }
    public string? RefusedFor { get; set; }

    [UnderSeal, SealedWith]
    public string? ClueId { get; set; }
    public string? EnterpriseId { get; set; }

    /// <summary>Somebody decided that it is no source for the register, such as a lorry.</summary>
    public bool NeedsNoFile { get; set; }
    public SightingState State { get; set; }
    public long Version { get; set; }

    string? IStateful.ParentId => ClueId ?? NotebookId;

    public InboxSummary DescribeForInbox() =>
        new("sighting", "现场发现", Target, PersonName, State.InChinese(), $"/sightings/{Id}", [.. InboxEntries()])
        {
            EnterpriseId = EnterpriseId,
            Matter = State == SightingState.Unapproved ? $"因{Urgency}当场检查" : null,
        };

    private IEnumerable<InboxEntry> InboxEntries()
    {
        string[] crew = [PersonId, SecondId ?? PersonId];
        if (State == SightingState.Unapproved)
        {
            yield return new InboxEntry("补办审批", ReportedAt, WorkGroup.Approve)
            {
                Permission = Permission.ApproveFiling,
                Except = crew,
                Due = DueAt,
                EscalatesWhenDue = true,
            };
            yield return new InboxEntry("提醒局领导审批", ReportedAt)
            {
                Permission = Permission.DispatchTasks,
                Due = DueAt,
                EscalatesWhenDue = true,
                ShowsFrom = DueAt,
            };
        }
        if (State == SightingState.Approved && SecondChanged)
            yield return new InboxEntry("批准更正检查人员", DecidedAt ?? ReportedAt) { Permission = Permission.ApproveFiling, Except = crew };
        if (State == SightingState.Approved && EnterpriseId is null && !NeedsNoFile)
            yield return new InboxEntry("建立污染源档案", DecidedAt ?? ReportedAt) { Permission = Permission.Inspect, People = crew };
    }
}
