using Qingjian.Cases.Ordinary.InvestigationStage;

namespace Qingjian.Cases.Ordinary.SiteOrders;

internal enum SiteOrderState
{
    [Label("待复查", Tone.Near)]
    Open,

    [Label("拒不改正", Tone.Bad)]
    Defied,

    /// <summary>The order is followed up in its case.</summary>
    [Label("已并入案件", Tone.Blue)]
    InCase,

    [Label("已办结", Tone.Good)]
    Closed,

    [Label("已撤销", Tone.Paused)]
    Revoked,
}

/// <summary>现场责令改正 (办法30 art 9, 按日办法 art 8): an order to rectify that two officers made and served on a visit. It takes effect on service; a head reviews it
/// afterwards.</summary>
internal sealed class SiteOrder : IStateful<SiteOrderState>, IHoldsFiles
{
    /// <summary>Key of the time for the re-inspection in <c>law/deadlines</c>.</summary>
    public const string Clock = "daily_reinspection";

    [UnderSeal]
    public required string Id { get; init; }
    public long Version { get; set; }
    public SiteOrderState State { get; set; }
    public required string Division { get; init; }

    [SealedWith]
    public required string NotebookId { get; init; }

    /// <summary>The source that was visited, in whose file it stands; null while the place has none.</summary>
    public string? EnterpriseId { get; init; }
    public required string Number { get; init; }
    public required string PartyName { get; init; }
    public required string Cause { get; init; }
    public required string Demand { get; init; }

    /// <summary>The last Beijing day for rectifying; the day of the order itself for 立即改正.</summary>
    public DateOnly MendBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>The officers' ids, in the format of <see cref="NameList"/>.</summary>
    public required string OfficerIds { get; init; }
    public required string Officers { get; init; }
    public string PaperId { get; set; } = "";

    [FormField("送达日期")]
    public DateOnly ServedOn { get; init; }

    [FormField("收件人", MaxLength = 50)]
    public required string Receiver { get; init; }

    [FormField("收件人身份", MaxLength = 100)]
    public required string Relation { get; init; }

    /// <summary>The stored sheet that was signed.</summary>
    public required string ReceiptId { get; init; }

    /// <summary>Last instant for the re-inspection.</summary>
    public DateTimeOffset DueAt { get; set; }

    /// <summary>What the server found wrong with it on arrival, for whoever reviews it.</summary>
    public string? Doubts { get; set; }
    public string? ReviewedBy { get; set; }
    public DateOnly? ReinspectedOn { get; set; }
    public ReinspectionFinding? Finding { get; set; }
    public string? FindingNote { get; set; }
    public string? ReinspectedBy { get; set; }

    /// <summary>The record of the re-inspection.</summary>
    public List<string> FileIds { get; set; } = [];

    [SealedWith]
    public string? CaseId { get; set; }

    /// <summary>Sets the re-inspection deadline, counted from the service. After an inconclusive re-inspection within the order's term, it is counted from the
    /// end of that term.</summary>
    public void SetDue(Rulebook book) =>
        DueAt = BeijingTime.EndOf((Finding is null && FindingNote is not null ? MendBy : ServedOn).AddDays(book.DeadlinesOn(ServedOn)?[Clock].Limit ?? 0));

    string? IStateful.ParentId => NotebookId;

    public InboxSummary DescribeForInbox() =>
        new("site-order", "现场责令改正", $"{Number} {PartyName}", Officers, State.InChinese(), $"/site-orders/{Id}", [.. InboxEntries()])
        {
            Matter = Cause,
            EnterpriseId = EnterpriseId,
        };

    IEnumerable<string> IHoldsFiles.Files() => [ReceiptId, .. FileIds];

    private IEnumerable<InboxEntry> InboxEntries()
    {
        string[] crew = [.. NameList.Split(OfficerIds)];
        if (ReviewedBy is null && State != SiteOrderState.Revoked)
            yield return new("审核", MadeAt) { Permission = Permission.TriageClues, Except = crew };
        if (State == SiteOrderState.Defied)
            yield return new("立案或另行处理", MadeAt) { Permission = Permission.TriageClues };
        if (State != SiteOrderState.Open)
            yield break;
        yield return new("登记复查", MadeAt)
        {
            Permission = Permission.HandleTasks,
            People = crew,
            Due = DueAt,
            EscalatesWhenDue = true,
        };
        yield return new("安排复查", MadeAt)
        {
            Permission = Permission.DispatchTasks,
            Due = DueAt,
            EscalatesWhenDue = true,
            ShowsFrom = BeijingTime.EndOf(MendBy),
        };
    }
}
