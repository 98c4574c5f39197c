using System.Text.Json.Serialization;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.ResponsiblePersons;
using Qingjian.Cases.Ordinary.Rounds;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Ordinary;

/// <summary>
/// 案件: one penalty case of the ordinary procedure. What each stage found is kept as that stage's record; nothing that an earlier stage or the
/// registry knows is typed again. Papers, evidence and deadlines are rows of their own.
/// </summary>
[SearchIndex(nameof(Number), nameof(ClueNumber), nameof(Title))]
internal sealed class Case : IStateful<CaseState>, INumbered, IOfEnterprise
{
    [UnderSeal]
    public required string Id { get; init; }

    /// <summary>Number of the filing approval, e.g. 演环立〔2026〕3号; empty until filing is proposed.</summary>
    public required string Number { get; set; }

    /// <summary>案由, e.g. 演示某某污水处理有限公司超标排放水污染物案.</summary>
    public required string Title { get; set; }
    public CaseState State { get; set; } = CaseState.Filing;
    public long Version { get; set; }

    public required string Division { get; init; }
    public string? EnterpriseId { get; set; }

    /// <summary>The agency in whose name papers are issued. Its name is the one it had when the case was proposed; its other details are those of the latest
    /// paper.</summary>
    public required Agency Agency { get; set; }

    [Encrypted("当事人的证件号码和住址", InLists = Party.Unreadable)]
    public required Party Party { get; set; }

    /// <summary>A change of the party that awaits a head's approval.</summary>
    [JsonIgnore]
    [Encrypted("当事人的证件号码和住址", InLists = "null")]
    public PartyChange? PartyChange { get; set; }

    /// <summary>For a case against a responsible person (双罚): the firm's case from which it arose and whose evidence it shares.</summary>
    [JsonIgnore]
    [SealedWith]
    public string? FirmCaseId { get; init; }

    /// <summary>The cases against responsible persons that arose from this case.</summary>
    [JsonIgnore]
    public List<LinkedCase> Linked { get; set; } = [];

    // The origin of the case.
    [SealedWith]
    public required string ClueId { get; init; }
    public required string ClueNumber { get; init; }
    public required string ThreadId { get; init; }
    public required string SourceCode { get; init; }
    public string? InspectionId { get; init; }
    public string? OrderId { get; init; }

    /// <summary>Beijing day the clue was found.</summary>
    public DateOnly FoundOn { get; init; }

    // 违法事实 of the first violation
    public required string Place { get; set; }
    public required string Facts { get; set; }

    /// <summary>First and last Beijing day of the act; the law is chosen by the last.</summary>
    public DateOnly ActFrom { get; set; }
    public DateOnly ActTo { get; set; }

    /// <summary>V-code of the catalogue, e.g. V003.</summary>
    public required string CauseCode { get; set; }
    public required string CauseName { get; set; }

    /// <summary>The violations after the first; <see cref="CaseViolations"/> reads and writes all violations in the same way.</summary>
    [JsonIgnore]
    public List<Violation> Further { get; set; } = [];

    /// <summary>Counts changes of facts and evidence; a review of an older version no longer stands (评查细则 items 17, 19).</summary>
    public int EvidenceVersion { get; set; } = 1;

    /// <summary>Everybody who has acted on the case in a role that must stay separate.</summary>
    public List<CaseRole> Roles { get; set; } = [];

    // the stages' records
    public required Filing Filing { get; set; }
    public DateOnly? FiledOn { get; set; }
    public LawChoice? Law { get; set; }
    public FineAssessment? Assessment { get; set; }
    public Report? Report { get; set; }

    /// <summary>The last report that was sent back, which the next one starts from.</summary>
    [JsonIgnore]
    public Report? ReturnedReport { get; set; }

    /// <summary>What the case had reached each time it went back to investigation, oldest first.</summary>
    [JsonIgnore]
    public List<EarlierRound> EarlierRounds { get; set; } = [];
    public Review? Review { get; set; }
    public Notice? Notice { get; set; }
    public Defence? Defence { get; set; }
    public HearingRecord? Hearing { get; set; }
    public Review? LegalReview { get; set; }
    public Discussion? Discussion { get; set; }
    public Decision? Decision { get; set; }
    public Execution? Execution { get; set; }
    public Rectification? Rectification { get; set; }

    /// <summary>The orders to rectify before the present one, oldest first.</summary>
    [JsonIgnore]
    public List<Rectification> EarlierOrders { get; set; } = [];

    /// <summary>For a case of 按日连续处罚: the case of the first fine.</summary>
    [JsonIgnore]
    [SealedWith]
    public string? OriginalId { get; init; }

    [JsonIgnore]
    public DailyFine? Daily { get; set; }
    public Suspension? Suspension { get; set; }

    /// <summary>Further visits that its officers asked for.</summary>
    [JsonIgnore]
    public List<CaseVisit> Visits { get; set; } = [];

    /// <summary>The latest request for somebody's recusal from the case.</summary>
    [JsonIgnore]
    public RecusalRequest? Recusal { get; set; }

    [JsonIgnore]
    public MonitorReview? MonitorReview { get; set; }

    /// <summary>Null for a case that has never depended on the result of a sample.</summary>
    [JsonIgnore]
    public CaseResults? Results { get; set; }

    /// <summary>The last request to extend the time of the case.</summary>
    public ExtensionRequest? Extension { get; set; }
    public Closing? Closing { get; set; }

    /// <summary>Its decisions that were changed, revoked, held unlawful or void, oldest first.</summary>
    [JsonIgnore]
    public List<UndoneDecision> Undone { get; set; } = [];

    [JsonIgnore]
    public List<Refund> Refunds { get; set; } = [];

    /// <summary>Last Beijing day to ask the court to enforce, or the earliest that may be; null when no such time runs.</summary>
    [JsonIgnore]
    public DateOnly? CourtBy { get; set; }

    /// <summary>Last Beijing day of the party's present time to pay, after which the agency takes its next step; null when no such time runs.</summary>
    [JsonIgnore]
    public DateOnly? PayBy { get; set; }

    /// <summary>The measures that the law requires but that are omitted, each with its reason.</summary>
    [JsonIgnore]
    public List<Forgone> Forgone { get; set; } = [];

    /// <summary>The sub-procedures of the case, in the order in which they began.</summary>
    [JsonIgnore]
    public List<TrackName> Tracks { get; set; } = [];

    /// <summary>How many of its orders on production were made by mistake or fell with an earlier decision.</summary>
    [JsonIgnore]
    public int VoidCurbs { get; set; }

    /// <summary>Day the masked decision went public; reported by the publication workflow.</summary>
    public DateOnly? PublishedOn { get; set; }

    /// <summary>Why the decision is lawfully not public, in Chinese; reported by the publication workflow.</summary>
    [JsonIgnore]
    public string? Unpublished { get; set; }

    /// <summary>True once a paper of the case was served: from then on the party sees its case.</summary>
    public bool ToldParty { get; set; }
    public DateTimeOffset CreatedAt { get; init; }

    /// <summary>Beijing day on which it was imported from the time before this program; null for one that began here.</summary>
    [JsonIgnore]
    public DateOnly? ImportedOn { get; init; }

    /// <summary>When somebody last acted on it.</summary>
    [JsonIgnore]
    public DateTimeOffset ActedAt { get; set; }

    /// <summary>Last Beijing day of the clock that ends first among those the agency watches; null while none is known.</summary>
    [JsonIgnore]
    public DateOnly? DueOn { get; set; }

    /// <summary>The earliest last day among the limits on the agency's own work, before any shift. Reminders to the agency use this day.</summary>
    [JsonIgnore]
    public DateOnly? WorkDueOn { get; set; }

    /// <summary>Last Beijing day on which the party may state its case; null when no such time runs or its end is not known yet.</summary>
    [JsonIgnore]
    public DateOnly? HeardUntil { get; set; }

    /// <summary>Whether the case was sent back to investigation and has not been resubmitted.</summary>
    [JsonIgnore]
    public bool SentBack { get; set; }

    /// <summary>A court has fined the party for the same act (处罚法 art 35).</summary>
    [JsonIgnore]
    public bool FinedByCourt { get; set; }

    /// <summary>Digests of the rules that were unconfirmed when the case passed review, in the format of <see cref="NameList"/>; null once its notice is
    /// made.</summary>
    [JsonIgnore]
    public string? AwaitedRules { get; set; }

    /// <summary>Whether this object is not a stored case but a stand-in for an on-the-spot penalty (<see cref="ISpotPenaltyCases"/>).</summary>
    [JsonIgnore]
    public bool OnTheSpot { get; init; }

    /// <summary>The owner under which the case's clocks are stored.</summary>
    public ClockOwner ClockOwner() => new(OnTheSpot ? "spot-penalty" : "case", Id, Division);

    /// <summary>The penalty most recently decided, notified or proposed; null while the officers investigate.</summary>
    public Penalty? LatestPenalty() => State == CaseState.Investigating ? null : Decision?.Penalty ?? Notice?.Penalty ?? Report?.Proposed;

    /// <summary>The decision in force, as it was first made. Its date is the date of the penalty, because a change is not a new penalty.</summary>
    public Decision? FirstDecision() => FirstDecision(Decision, Undone);

    public static Decision? FirstDecision(Decision? standing, IEnumerable<UndoneDecision> undone) =>
        standing is null
            ? null
            : undone.Reverse().TakeWhile(each => each.How is UndoneHow.Changed or UndoneHow.HeldUnlawful).LastOrDefault()?.Decision ?? standing;

    /// <summary>Ids under which the case's papers and deadlines are stored: its own, those of its sub-procedures, and those of the orders made on
    /// site.</summary>
    public List<string> ListOwnerIds() => [Id, .. ListCompanions().Select(each => each.Id)];

    /// <summary>The entities whose papers and evidence are in this case's file.</summary>
    public List<TrackName> ListCompanions() =>
        [.. Tracks, .. Orders().Select(order => order.SiteOrderId).OfType<string>().Select(id => new TrackName("site-order", id))];

    /// <summary>Every order to rectify, round by round.</summary>
    public List<Rectification> Orders() => Rectification is null ? [] : [.. EarlierOrders, Rectification];

    /// <summary>Whether a re-inspection ever found an order to rectify not obeyed.</summary>
    public bool HasDefiedOrder() => Orders().Exists(order => order.IsDefied());

    /// <summary>Whether the article or the penalty requires something within a term (限期) that no served order has set yet.</summary>
    public bool IsTermUnset() =>
        Party.Post is null
        && Daily is null
        && !Orders().Exists(order => order.ServedOn is not null)
        && this.Violations()
            .Select(one => one.Law?.Chosen.Orders ?? "")
            .Concat(Report?.Proposed.Other ?? [])
            .Any(words => words.Contains("限期", StringComparison.Ordinal));

    /// <summary>Whether the case ends because a court has fined the party. It does not end if the officers have proposed a penalty other than a fine.</summary>
    public bool EndsByTransfer() =>
        FinedByCourt
        && CaseStateMachine.Undecided.Contains(State)
        && (State is CaseState.Filed or CaseState.Investigating || Report?.Proposed.Fine is not null);

    /// <summary>The two officers who investigate.</summary>
    public IEnumerable<CaseRole> Investigators => Roles.Where(r => r.Role == CaseRoleKind.Investigator);

    /// <summary>Whether a person is one of its two officers.</summary>
    public bool IsHandledBy(string? personId) => Investigators.Any(each => each.PersonId == personId);

    /// <summary>Stores the time of the last action and the due dates of the running clocks, for the inbox.</summary>
    public void RecordAction(DateTimeOffset at, IReadOnlyCollection<DeadlineInstance> running)
    {
        ActedAt = at;
        UpdateDueDates(running);
    }

    /// <summary>Stores the due dates of the running clocks, for the inbox.</summary>
    public void UpdateDueDates(IReadOnlyCollection<DeadlineInstance> running)
    {
        DueOn = running.Where(clock => clock.Watched && clock.Key is not ("statement" or "hearing_request")).Min(clock => clock.DueOn);
        WorkDueOn = running
            .Where(clock => clock.Key is "case_filing" or "decision" or "service" or "daily_reinspection" or "court_enforcement")
            .Min(clock => clock.UnshiftedOn);
        HeardUntil = running.FirstOrDefault(clock => clock.Key == "statement")?.DueOn;
        CourtBy = running.Where(clock => clock.Key == CourtWindow.Key).Min(clock => clock.DueOn ?? clock.NotBefore);
        PayBy = CollectionStep.FindEndOfWaiting(running);
        if (Rectification is { } order)
            Rectification = order with { ReinspectBy = running.Where(clock => clock.Key == "daily_reinspection").Max(clock => clock.DueOn) };
    }

    /// <summary>A new statement by the party returns the case to the stage at which statements are answered. Without a served notice there is no such
    /// stage.</summary>
    public void ReturnToNotified()
    {
        if (State is CaseState.LegalReview or CaseState.Collective && Notice?.ReceivedOn is not null)
            State = CaseState.Notified;
    }

    string? IStateful.ParentId => ThreadId;

    InboxSummary IStateful.DescribeForInbox() =>
        new(
            "case",
            "案件",
            Number.Length > 0 ? $"{Number} {Title}" : Title,
            Agency.ShortName,
            State.InChinese(),
            $"/cases/{Id}",
            [.. CaseInboxEntries.ListEntries(this)]
        )
        {
            Group = WorkGroup.Cases,
            Matter = CaseInboxEntries.DescribeMatter(this),
        };
}
