using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Judgement;
using Qingjian.Vocabulary;

namespace Qingjian.Cases.Ordinary;

/// <summary>当事人 as the registry knew it when the case was proposed.</summary>
internal sealed record Party(PartyKind Kind, string Name, string? CreditCode, string? LegalRepresentative, string Address, string? Phone)
{
    /// <summary>Name with code and representative, as papers begin.</summary>
    public string Described =>
        Kind == PartyKind.Organisation
            ? $"{Name}（统一社会信用代码：{CreditCode ?? "无"}；法定代表人（负责人）：{LegalRepresentative ?? "未登记"}；地址：{Address}）"
            : $"{Name}（身份证件号码：{CreditCode ?? "未登记"}；住址：{Address}）";
}

internal enum PartyKind
{
    Organisation,
    Person,
}

/// <summary>A person on the case in a role that excludes others (<see cref="CaseSeparation"/>).</summary>
internal sealed record CaseRole(string PersonId, string Name, CaseRoleKind Role, string? Certificate, string Post, DateOnly From);

internal enum CaseRoleKind
{
    Investigator,
    FilingApprover,
    Reviewer,
    LegalReviewer,
    HearingChair,
    Voter,
    Decider,
    CloseApprover,

    /// <summary>Investigated until he was replaced; stays apart from all that an investigator does.</summary>
    FormerInvestigator,

    /// <summary>听证员, beside the chair.</summary>
    HearingAssessor,

    /// <summary>Was to sit in the hearing and withdrew.</summary>
    WithdrawnFromHearing,
}

/// <summary>立案: the four conditions (办法30 art 19), each with the word it rests on.</summary>
internal sealed record Filing(string Reason, FilingConditions Conditions, string ProposedBy, string ProposedByName, DateTimeOffset ProposedAt)
{
    public string? Opinion { get; init; }
    public string? DecidedByName { get; init; }
    public DateTimeOffset? DecidedAt { get; init; }
}

/// <param name="PrimaFacie">有涉嫌违反法律法规规章的行为（初步证据）.</param>
/// <param name="Punishable">依法应当或者可以给予行政处罚.</param>
/// <param name="OwnJurisdiction">属于本机关管辖.</param>
/// <param name="WithinLimitation">未超过追责期限.</param>
internal sealed record FilingConditions(bool PrimaFacie, bool Punishable, bool OwnJurisdiction, bool WithinLimitation)
{
    /// <summary>What the act did; decides how long it may be punished.</summary>
    public HarmDone Harm { get; init; }
}

/// <summary>危害后果, as far as the time to punish depends on it (处罚法 art 36, 法典 art 1054).</summary>
internal enum HarmDone
{
    None,

    /// <summary>环境污染、生态破坏等危害后果.</summary>
    Pollution,

    /// <summary>涉及公民生命健康安全且有危害后果.</summary>
    LifeOrHealth,
}

/// <summary>The chosen legal basis, with every candidate that was shown (rules 0.1, 0.2: the system never picks silently).</summary>
internal sealed record LawChoice(LawCandidate Chosen, IReadOnlyList<LawCandidate> Candidates, string Reason, string ByName, DateTimeOffset At)
{
    /// <summary>Cost of disposal or total investment in yuan, where a fine counts from it; how often, where the fine is for each time.</summary>
    public decimal? Counted { get; init; }

    /// <summary>The range of the chosen basis in yuan; null while what it is counted from is not known.</summary>
    public FineRange? Range() => Chosen.Range(Counted);
}

/// <summary>One row of the catalogue as it stood.</summary>
internal sealed record LawCandidate(
    string Code,
    string Name,
    string Regime,
    DateOnly? ValidFrom,
    DateOnly? ValidTo,
    string ViolatedLaw,
    string PenaltyLaw,
    decimal? FineMin,
    decimal? FineMax,
    string FineBasis,
    string Aggravated,
    bool HearingPossible,
    bool InForceOnActDay,
    string Trust
)
{
    /// <summary>The item of the article, where the cause falls under one of several.</summary>
    public string? Item { get; init; }
    public string? ItemName { get; init; }

    /// <summary>A smaller cost counts as this much, yuan.</summary>
    public decimal? FineBaseFloor { get; init; }

    /// <summary>Tells the regimes and items of one cause apart.</summary>
    public string Key => Item is null ? $"{Code}/{Regime}" : $"{Code}/{Regime}/{Item}";

    /// <summary>The range in yuan; null while what it is counted from is not known.</summary>
    public FineRange? Range(decimal? counted) =>
        FineBasis == "yuan_per_time" && counted is { } times
            ? new((FineMin ?? 0) * times, FineMax * times)
            : FineRange.Of(FineMin, FineMax, FineBasis, FineBaseFloor, counted);
}

/// <summary>裁量: a calculated suggestion and the amount a person confirmed, frozen with its inputs.</summary>
internal sealed record FineAssessment(
    string TableId,
    string TableTitle,
    string TableDigest,
    bool ExampleOnly,
    IReadOnlyList<FactorChoice> Choices,
    IReadOnlyList<string> Working,
    decimal? Suggested,
    string Adjustment,
    decimal Confirmed,
    string Reason,
    string ByName,
    DateTimeOffset At
)
{
    /// <summary>The amount lies beyond what the table allows, or nobody's table stands behind it: the heads discuss it first.</summary>
    public bool BeyondTable { get; init; }

    /// <summary>The calculation as one paragraph; null without a table.</summary>
    public string? Paragraph { get; init; }

    /// <summary>Names of the factors that nobody knew, and that count at their mildest (ruling U10).</summary>
    public IReadOnlyList<string> Unknown { get; init; } = [];

    /// <summary>What the file knew of the circumstances then.</summary>
    public IReadOnlyList<Known> Known { get; init; } = [];

    /// <summary>Items of the lists for which it was lowered, as a paper says them.</summary>
    public IReadOnlyList<string> Grounds { get; init; } = [];

    /// <summary>Why the confirmed amount is not the table's; null where it is.</summary>
    public string? Deviation { get; init; }
    public DeviationApproval? Approval { get; init; }

    /// <summary>How the amount stood out from like cases, and what the officer said to it; null where it did not, or nothing was said.</summary>
    public string? Outlier { get; init; }
    public string? OutlierReason { get; init; }

    /// <summary>A head has to approve the deviation; what goes beyond the table the heads discuss instead.</summary>
    public bool AwaitsApproval => Deviation is not null && !BeyondTable && Approval is null;
}

internal sealed record DeviationApproval(string Opinion, string ByName, DateTimeOffset At);

/// <summary>A factor as chosen, and the evidence that proves it.</summary>
internal sealed record FactorChoice(string FactorId, string FactorName, string OptionId, string OptionText, decimal Percent, IReadOnlyList<string> EvidenceIds)
{
    /// <summary>Its value in a formula; null in a table of percents.</summary>
    public decimal? Grade { get; init; }

    /// <summary>What the file said to this factor, and to which other grade that led, if so.</summary>
    public string? Source { get; init; }
}

/// <summary>案件调查报告 (DOC16).</summary>
internal sealed record Report(
    string Course,
    string Conclusion,
    Penalty Proposed,
    bool Complex,
    bool PublicInterest,
    string PaperId,
    string ByName,
    DateTimeOffset At
);

/// <summary>A penalty: a warning, a fine, other kinds, or several of them.</summary>
/// <param name="Warning">警告.</param>
/// <param name="Fine">Yuan.</param>
/// <param name="Other">Further kinds from <see cref="PenaltyKinds"/>.</param>
/// <param name="OtherBasis">The article that provides for the kinds which the basis of the case does not know.</param>
internal sealed record Penalty(bool Warning, decimal? Fine, IReadOnlyList<string> Other, string? OtherBasis = null)
{
    /// <summary>没收违法所得, yuan; null where nothing is confiscated.</summary>
    public decimal? Confiscated { get; init; }

    /// <summary>What falls on each violation, in their order, where there are several; null for one.</summary>
    public IReadOnlyList<PenaltyPart>? Parts { get; init; }

    public Money? Amount => Fine is { } yuan ? new Money(yuan) : null;

    /// <summary>不予处罚.</summary>
    public bool IsNone() => this is { Warning: false, Fine: null, Other.Count: 0 };

    /// <summary>Yuan for one violation; null where it has no fine, or a change of the decision has named the sum alone.</summary>
    public decimal? FineFor(int violation) => Parts is null ? (violation == 1 ? Fine : null) : Parts.ElementAtOrDefault(violation - 1)?.Fine;

    /// <summary>Why one of several violations is not punished, as a paper says it; null where it is.</summary>
    public string? PardonOf(int violation) => Parts?.ElementAtOrDefault(violation - 1)?.Pardon;
}

/// <param name="Fine">Yuan; the fine of the penalty is their sum.</param>
/// <param name="Pardon">Why it is not punished.</param>
internal sealed record PenaltyPart(decimal? Fine, string? Pardon)
{
    /// <summary>Those other kinds of the penalty, the warning included, that its article provides for.</summary>
    public IReadOnlyList<string> Kinds { get; init; } = [];
}

/// <summary>案件审查 or 法制审核: item by item, on one version of facts and evidence.</summary>
internal sealed record Review(
    IReadOnlyList<ReviewItem> Items,
    string Opinion,
    int EvidenceVersion,
    string PaperId,
    string ById,
    string ByName,
    DateTimeOffset At
)
{
    /// <summary>Of a legal review: what qualified the reviewer that day (处罚法 art 58); null where the register said nothing.</summary>
    public string? Qualification { get; init; }

    /// <summary>The review that an act with ticks has just made.</summary>
    public static Review Of(CaseWork work, string opinion, string paperId) =>
        new(
            [.. work.Approval!.Items.Select(item => new ReviewItem(item.Name, item.Passed, item.Note))],
            opinion.Trim(),
            work.Case.EvidenceVersion,
            paperId,
            work.Caller.PersonId,
            work.Caller.Name,
            work.Now
        );
}

internal sealed record ReviewItem(string Name, bool Passed, string Note);

/// <summary>事先告知 (DOC18) and what it offered.</summary>
internal sealed record Notice(string PaperId, Penalty Penalty, bool HearingOffered, string HearingReason, DateTimeOffset IssuedAt)
{
    /// <summary>Beijing day of receipt; starts the five working days.</summary>
    public DateOnly? ReceivedOn { get; init; }
}

/// <summary>陈述申辩: what the party said, asked or gave up, and what was made of it.</summary>
internal sealed record Defence
{
    public string? Statement { get; init; }
    public IReadOnlyList<string> FileIds { get; init; } = [];
    public DateTimeOffset? StatedAt { get; init; }
    public string? StatedByName { get; init; }
    public DateTimeOffset? WaivedAt { get; init; }
    public string? WaivedByName { get; init; }

    /// <summary>Signed paper of the waiver, or null where the enterprise signed it in its own account.</summary>
    public string? WaiverFileId { get; init; }

    /// <summary>The same of a hearing that was waived afterwards, by itself.</summary>
    public string? HearingWaiverFileId { get; init; }
    public string? WaiverText { get; init; }
    public bool HearingWaived { get; init; }
    public DateTimeOffset? HearingAskedAt { get; init; }

    /// <summary>Who speaks for the party in the hearing.</summary>
    public IReadOnlyList<HearingAgent> Agents { get; init; } = [];

    /// <summary>Each argument with the finding on it (办法30 art 45: never heavier because of the defence).</summary>
    public IReadOnlyList<ArgumentFinding> Findings { get; init; } = [];
    public DateTimeOffset? AnsweredAt { get; init; }
    public string? AnsweredByName { get; init; }
    public string? AnswerPaperId { get; init; }

    /// <summary>A statement that nobody has answered yet.</summary>
    public bool Unanswered => Statement is not null && AnsweredAt is null;

    /// <summary>What is still to be answered when the notice falls: it goes along, a waiver does not.</summary>
    public Defence? Open(HearingRecord? hearing)
    {
        var asked = hearing?.RecordedAt is null ? HearingAskedAt : null;
        return Unanswered ? this with { HearingAskedAt = asked, HearingWaived = false }
            : asked is not null ? new Defence { HearingAskedAt = asked, Agents = Agents }
            : null;
    }
}

internal sealed record ArgumentFinding(string Argument, bool Accepted, string Reason);

/// <summary>集体讨论 (DOC24).</summary>
internal sealed record Discussion(
    DateOnly On,
    string Place,
    IReadOnlyList<Vote> Votes,
    string RecorderName,
    string Conclusion,
    int EvidenceVersion,
    string PaperId,
    DateTimeOffset At
)
{
    public bool Agreed => Votes.Count(v => v.Agrees) * 2 > Votes.Count;
}

internal sealed record Vote(string PersonId, string Name, string Duty, bool Agrees, string Opinion);

/// <summary>决定 (DOC25 or DOC26).</summary>
internal sealed record Decision(Penalty Penalty, bool NoPenalty, string Reason, string Number, string PaperId, DateOnly On, string ByName, DateTimeOffset At)
{
    public DateOnly? ReceivedOn { get; init; }
}

/// <summary>执行: due day, payments, late fee.</summary>
internal sealed record Execution(IReadOnlyList<Payment> Payments)
{
    public string? DemandPaperId { get; init; }
    public DateOnly? DemandedOn { get; init; }
    public DateOnly? AppliedToCourtOn { get; init; }
    public string? CourtPaperId { get; init; }
    public string? Court { get; init; }
    public DateOnly? CourtAcceptedOn { get; init; }

    /// <summary>案号 of the court.</summary>
    public string? CourtNumber { get; init; }
    public IReadOnlyList<CourtRuling> Rulings { get; init; } = [];

    /// <summary>The last application to pay later or in parts.</summary>
    public Deferral? Deferral { get; init; }

    /// <summary>Reviews and suits against the decision, in their order.</summary>
    public IReadOnlyList<Contest> Contests { get; init; } = [];

    /// <summary>What the party said to the demand; only the last can be unanswered.</summary>
    public IReadOnlyList<Objection> Objections { get; init; } = [];
}

internal sealed record Payment(DateOnly On, decimal Principal, decimal LateFee, string ReceiptNo, string Channel, string ByName)
{
    /// <summary>Of confiscated gains, yuan.</summary>
    public decimal Confiscated { get; init; }

    /// <summary>All of it, yuan.</summary>
    public decimal Sum() => Principal + Confiscated + LateFee;
}

/// <summary>责令改正 (DOC15) with its own clock and re-inspection.</summary>
internal sealed record Rectification(string PaperId, string Content, DateOnly Due, DateTimeOffset IssuedAt)
{
    public DateOnly? ServedOn { get; init; }

    /// <summary>Beijing day for which the covert re-inspection is planned; never shown to the party.</summary>
    public DateOnly? PlannedOn { get; init; }
    public DateOnly? ReinspectedOn { get; init; }
    public ReinspectionFinding? Finding { get; init; }
    public string? FindingNote { get; init; }
    public string? ReinspectedByName { get; init; }
}

internal enum ReinspectionFinding
{
    Corrected,
    Continuing,
    Stopped,
    Refused,
}

/// <summary>中止调查 (办法30 art 35).</summary>
internal sealed record Suspension(DateOnly From, string Reason, string ByName)
{
    public DateOnly? Until { get; init; }
}

/// <summary>结案 (DOC41).</summary>
internal sealed record Closing(string Ground, string Result, string ProposedBy, string ProposedByName, DateTimeOffset ProposedAt)
{
    public string? PaperId { get; init; }
    public string? ApprovedByName { get; init; }
    public DateOnly? On { get; init; }

    /// <summary>归档; from then on nothing is done to the case (办法30 art 80).</summary>
    public Archived? Archived { get; init; }
}

/// <param name="On">Beijing day.</param>
/// <param name="Number">档号.</param>
/// <param name="Term">保管期限.</param>
/// <param name="ByName">Who filed it.</param>
internal sealed record Archived(DateOnly On, string Number, ArchiveTerm Term, string ByName);

internal enum ArchiveTerm
{
    [Says("永久")]
    Permanent,

    [Says("30年")]
    ThirtyYears,

    [Says("10年")]
    TenYears,
}

/// <summary>申请延期: an officer asks for more time to decide (办法30 art 57); the heads answer.</summary>
internal sealed record ExtensionRequest(string Reason, string ById, string ByName, DateOnly On)
{
    /// <summary>同意延期 or 不同意延期; null while nobody has answered.</summary>
    public string? Answer { get; init; }
    public string? AnswerReason { get; init; }
    public string? AnsweredByName { get; init; }
    public DateOnly? AnsweredOn { get; init; }
    public bool Open => Answer is null;
}
