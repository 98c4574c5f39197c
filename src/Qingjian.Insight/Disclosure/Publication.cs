namespace Qingjian.Insight.Disclosure;

/// <summary>公开: the masked text of one decision on its way to the public site. The published copy is a row of its own.</summary>
[SearchIndex(nameof(Number), nameof(Title), nameof(ConfirmedByName))]
internal sealed class Publication : IStateful<PublicationState>
{
    public required string Id { get; init; }
    public required string CaseId { get; init; }
    public required string PaperId { get; init; }
    public required string Number { get; init; }
    public required string Title { get; init; }
    public required string Division { get; init; }
    public PublicationState State { get; set; }
    public long Version { get; set; }

    public required List<PublicField> Fields { get; set; }

    /// <summary>People's choices on whether to hide doubtful words.</summary>
    public List<Platform.Documents.Masking.Decided> Decided { get; set; } = [];
    public DateOnly DecidedOn { get; init; }

    /// <summary>For a decision that changes another: the date of the original decision. The term runs from that date, and the change is not a new
    /// penalty.</summary>
    public DateOnly? FirstDecidedOn { get; init; }

    /// <summary>Whether this is an on-the-spot penalty, in which case <see cref="CaseId"/> identifies that penalty.</summary>
    public bool OnTheSpot { get; init; }

    /// <summary>Last day to publish: seven working days after the decision; null while the calendar does not cover that day.</summary>
    public DateOnly? DueOn { get; set; }
    public DateOnly? NotBefore { get; set; }
    public bool Provisional { get; set; }
    public List<string> Working { get; set; } = [];

    public DateTimeOffset PreparedAt { get; init; }
    public string? ConfirmedBy { get; set; }
    public string? ConfirmedByName { get; set; }
    public DateTimeOffset? PublishedAt { get; set; }
    public DateTimeOffset? WithdrawnAt { get; set; }
    public string? WithdrawnByName { get; set; }
    public string? WithdrawnReason { get; set; }

    /// <summary>Digest of the published text.</summary>
    public string? Sha256 { get; set; }

    /// <summary>The enterprise on file that it is about.</summary>
    public string? PartyId { get; set; }
    public bool NoPenalty { get; init; }

    /// <summary>Whether the violation is serious, so that the longer term applies.</summary>
    public bool Serious { get; set; }

    /// <summary>First day on which credit repair may be asked for.</summary>
    public DateOnly? RepairFrom { get; set; }

    /// <summary>Last day on which it is shown.</summary>
    public DateOnly? ShownUntil { get; set; }

    /// <summary>The last application for credit repair.</summary>
    public string? RepairId { get; set; }

    /// <summary>Set while withholding the decision is proposed or approved.</summary>
    public WithholdingGround? WithheldFor { get; set; }
    public string? WithheldReason { get; set; }
    public string? WithheldAskedBy { get; set; }

    /// <summary>Day on which the decision was changed, revoked, held unlawful or void.</summary>
    public DateOnly? FellOn { get; set; }
    public string? FellHow { get; set; }

    /// <summary>One sentence on how the decision was undone, suitable for the public.</summary>
    public string? FallReason { get; set; }

    /// <summary>Last day to withdraw after the decision was undone. If the calendar does not cover it, the earliest possible day.</summary>
    public DateOnly? WithdrawBy { get; set; }

    /// <summary>Why changed monitoring results forbid to publish or report the decision now; null while they do not.</summary>
    public string? Hold { get; set; }
    public DateTimeOffset? HeldAt { get; set; }

    /// <summary>The day of the penalty, however often it was changed.</summary>
    public DateOnly PenalisedOn() => FirstDecidedOn ?? DecidedOn;

    /// <summary>Refuses further publication once the decision has been undone; null while it is in force.</summary>
    public Refusal? CheckStillInForce() => FellOn is null ? null : Refusal.Of("decision-fell", $"{FallReason}不得再公开或使用（《行政处罚法》第四十八条）。");

    /// <summary>Refuses to publish or use a decision that has a hold; null without one.</summary>
    public static Refusal? CheckNotHeld(string? hold) => hold is null ? null : Refusal.Of("decision-held", $"该决定暂停公开和使用。{hold}");

    /// <summary>Last day to withdraw what was sent to others. If the decision is still in force the law sets no deadline, and this program allows the same
    /// period.</summary>
    public DateOnly GetTakeDownDeadline(Rulebook book, DateOnly today) =>
        WithdrawBy ?? book.Calendar.WorkdaysAfter(today, book.DeadlinesOn(today)!["disclosure_withdraw"].Limit).Day;

    InboxSummary IStateful.DescribeForInbox() =>
        new("publication", "决定公开", $"{Number} {Title}", "处罚决定", State.InChinese(), $"/publication/{Id}", [.. InboxEntries()]);

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State == PublicationState.Published && Hold is not null)
            yield return new InboxEntry("监测结果有变化，核对是否撤回公开", HeldAt ?? PreparedAt) { Permission = Permission.Publish };
        if (State == PublicationState.Prepared && Hold is null)
            yield return new InboxEntry("核对脱敏文本并公开", PreparedAt)
            {
                Permission = Permission.Publish,
                Act = "publish",
                Due = ToEndOfDay(DueOn),
            };
        if (State == PublicationState.Withholding)
            yield return new InboxEntry("批准不予公开", PreparedAt)
            {
                Permission = Permission.DecideCases,
                Except = [WithheldAskedBy ?? ""],
                Due = ToEndOfDay(DueOn),
                EscalatesWhenDue = true,
            };
        if (State == PublicationState.Fallen)
            yield return new InboxEntry("撤回公开", FellOn is { } fell ? BeijingTime.StartOf(fell) : PreparedAt)
            {
                Permission = Permission.Publish,
                Due = ToEndOfDay(WithdrawBy),
                EscalatesWhenDue = true,
            };
    }

    /// <summary>The last instant of a day in Beijing time; null if the day is unknown.</summary>
    public static DateTimeOffset? ToEndOfDay(DateOnly? last) => last is { } known ? BeijingTime.EndOf(known) : null;
}

/// <summary>Queries on publications that other folders use.</summary>
internal static class PublicationQueries
{
    /// <summary>The publications of a case that are withheld, or proposed to be.</summary>
    public static IQueryable<Publication> WhereWithheld(this IQueryable<Publication> all, string caseId) =>
        all.Where(p => p.CaseId == caseId && p.WithheldFor != null);
}

/// <summary>What the public site reads: nothing but the published text. Has no area, so that everybody may read it.</summary>
internal sealed class PublicDecision
{
    public required string Id { get; init; }
    public required string Number { get; init; }
    public required string Party { get; init; }
    public string? CreditCode { get; init; }
    public string? LegalRepresentative { get; init; }
    public required string Cause { get; init; }
    public required string Facts { get; init; }
    public required string Place { get; init; }
    public required string Basis { get; init; }
    public required string Result { get; init; }
    public Money? Fine { get; init; }
    public required string Agency { get; init; }
    public required string AreaCode { get; init; }
    public DateOnly DecidedOn { get; init; }
    public DateTimeOffset PublishedAt { get; init; }
    public required string Sha256 { get; init; }

    /// <summary>Set on withdrawal. The text is no longer shown; the number and the reason remain.</summary>
    public DateTimeOffset? WithdrawnAt { get; set; }
    public string? WithdrawnReason { get; set; }
    public DateOnly? ShownUntil { get; set; }

    /// <summary>Set when its term is over or credit was repaired; number and note stay.</summary>
    public DateTimeOffset? EndedAt { get; set; }
    public string? EndNote { get; set; }
}
