using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.RecordedSteps;

namespace Qingjian.Cases.Measures.Seizures;

internal enum SeizureState
{
    [Label("待审批", Tone.Near)]
    Proposed,

    [Label("已批准", Tone.Accent)]
    Approved,

    /// <summary>Carried out in an emergency; the head has not approved yet.</summary>
    [Label("待补办审批", Tone.Near)]
    Unapproved,

    [Label("查扣中", Tone.Accent)]
    Seized,

    /// <summary>Its term is over and it was not lifted.</summary>
    [Label("超期应解除", Tone.Near)]
    Overdue,

    /// <summary>The release is decided and not served.</summary>
    [Label("解除待送达", Tone.Near)]
    Released,

    [Label("待领回", Tone.Blue)]
    ToReturn,

    [Label("公告领回", Tone.Blue)]
    Announced,

    [Label("逾期未领", Tone.Paused)]
    Unclaimed,

    [Label("已解除", Tone.Good)]
    Ended,

    [Label("未实施", Tone.Paused)]
    Dropped,

    /// <summary>The items were confiscated, destroyed or sold.</summary>
    [Label("已没收或处置", Tone.Good)]
    Disposed,

    /// <summary>The police took the items with the crime.</summary>
    [Label("已随案移送", Tone.Good)]
    Transferred,
}

internal enum SeizureKind
{
    /// <summary>Sealed where it stands.</summary>
    [Label("查封")]
    Sealing,

    /// <summary>Taken away.</summary>
    [Label("扣押")]
    Impounding,
}

/// <summary>A testing period of which the party is notified in writing (强制法 art 25).</summary>
/// <param name="PaperId">The notice.</param>
/// <param name="From">First Beijing day.</param>
/// <param name="To">Last Beijing day.</param>
/// <param name="Excluded">The notice was served in time, so the days do not count towards the term.</param>
internal sealed record TestDays(string PaperId, DateOnly From, DateOnly To, bool Excluded)
{
    public int CountDays() => To.DayNumber - From.DayNumber + 1;
}

/// <summary>Some items were released while the seizure went on (强制法 art 28).</summary>
/// <param name="PaperId">The decision.</param>
/// <param name="Number">Its number.</param>
/// <param name="On">Its Beijing day.</param>
/// <param name="Things">What it released.</param>
/// <param name="Left">What was still held after it.</param>
internal sealed record PartRelease(string PaperId, string Number, DateOnly On, IReadOnlyList<HeldThing> Things, IReadOnlyList<HeldThing> Left)
{
    /// <summary>Beijing day on which the party got the decision.</summary>
    public DateOnly? ServedOn { get; init; }

    /// <summary>Beijing day on which the party got the impounded items back.</summary>
    public DateOnly? ReturnedOn { get; init; }
}

/// <summary>查封、扣押 (强制法 arts 18-28, 查封办法): a coercive measure on what causes the discharge, for a term that is extended once at most.</summary>
internal sealed class Seizure : Restraint, IStateful<SeizureState>, IHoldsFiles
{
    /// <summary>Keys of its clocks.</summary>
    public const string Term = "seizure",
        Backfill = "seizure_backfill",
        Check = "seizure_release_check",
        Service = "seizure_release_serve",
        Claim = "seizure_claim";

    /// <summary>The states in which the items are held.</summary>
    public static readonly SeizureState[] HoldingStates = [SeizureState.Unapproved, SeizureState.Seized, SeizureState.Overdue];

    /// <summary>The states in which the items are held or may still be seized.</summary>
    public static readonly SeizureState[] OpenStates = [SeizureState.Proposed, SeizureState.Approved, .. HoldingStates];

    public SeizureState State { get; set; }
    public SeizureKind Kind { get; init; }

    /// <summary>Whether the seizure is mandatory rather than discretionary.</summary>
    public bool Required { get; init; }

    /// <summary>The ground's id in <c>law/measures</c>; null for a seizure that was proposed before grounds were held against the file.</summary>
    public string? GroundId { get; init; }

    /// <summary>Names of the evidence and the uploads that the officers gave for the ground.</summary>
    public List<string> GroundProofs { get; init; } = [];

    /// <summary>The violations of the case did not show the ground when the seizure was proposed.</summary>
    public bool NeedsReview { get; init; }
    public GroundReview? Review { get; set; }

    /// <summary>The case is major or of wide effect, so the heads deliberate together (查封办法 art 10).</summary>
    public bool Major { get; init; }
    public Discussion? Deliberation { get; set; }

    /// <summary>Beijing day on which the decision was made and handed to the party on site; null if the party was absent or the seizure was entered
    /// later, and once that service is recorded.</summary>
    public DateOnly? HandedOverOn { get; set; }

    /// <summary>The last day of the term without its extension, until the extension is served in time.</summary>
    public DateOnly? ServeExtensionBy { get; set; }

    /// <summary>Beijing day from which the officers are asked to inspect the seals.</summary>
    public DateOnly? InspectSealsOn { get; set; }
    public ReleaseCall? ReleaseCall { get; set; }

    [FormField("理由", MaxLength = 2000)]
    public required string Reason { get; init; }

    /// <summary>The list of the decision; <see cref="RemainingThings"/> is what remains of it.</summary>
    public required List<HeldThing> Things { get; set; }

    /// <summary>Oldest first.</summary>
    public List<PartRelease> Releases { get; set; } = [];
    public DateTimeOffset? ApprovedAt { get; set; }

    /// <summary>Beijing day from which reminders of the approaching end are shown.</summary>
    public DateOnly? WarnOn { get; set; }
    public List<TestDays> Tests { get; set; } = [];

    /// <summary>The party's application for release while it is not answered.</summary>
    public string? Application { get; set; }

    /// <summary>The officers' report to the head; cleared once the head has decided.</summary>
    public string? Report { get; set; }

    /// <summary>Stored files that came with any of its steps.</summary>
    public List<string> FileIds { get; set; } = [];

    public override string Word => Kind.InChinese();

    public override string TitleOf(string kind) => kind.Replace("查封/扣押", Word, StringComparison.Ordinal);

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material switch
        {
            FileMaterial.Proposal => ItemMaterial.FromTexts(
                ("法定情形", $"{Ground}（{(Required ? "应当" : "可以")}实施）"),
                ("依据", CaseText.FormatArticle(Basis)),
                ("理由", Reason),
                ("证明该情形的材料", GroundProofs.Count > 0 ? string.Join('、', GroundProofs) : null),
                ("法制审核", Review?.Describe()),
                ("集体审议", Deliberation?.Conclusion)
            ),
            FileMaterial.Things => RemainingThings().Select(thing => thing.ToItemMaterial()),
            FileMaterial.Course =>
            [
                .. ItemMaterial.FromTexts(DescribeExecution(), ("解除申请", Application), ("承办人报告", Report)),
                .. ItemMaterial.Files("所附材料", FileIds),
            ],
            _ => [],
        };

    public override InboxSummary DescribeForInbox() => BuildInboxSummary("seizure", "查封扣押", State.InChinese(), $"/seizures/{Id}", InboxEntries());

    public override bool HoldsGoods() => State == SeizureState.Seized;

    public override string? DescribeClosingBlocker() =>
        State switch
        {
            SeizureState.Proposed or SeizureState.Approved => "实施查封扣押或决定不再实施（查封扣押办法第四条）",
            SeizureState.Unapproved or SeizureState.Seized or SeizureState.Overdue => "解除查封、扣押（行政强制法第二十七条、第二十八条）",
            SeizureState.ToReturn or SeizureState.Announced => "退还扣押的财物（行政强制法第二十八条）",
            _ => Unserved > 0 ? "送达查封扣押的文书（查封扣押办法第二十一条）" : null,
        };

    public override string? CheckStep(RecordedStep step) => PerishableGoods.CheckSale(HeldThings(), step);

    /// <summary>The items that no partial release has freed.</summary>
    public IReadOnlyList<HeldThing> RemainingThings() => Releases is [.., var last] ? last.Left : Things;

    /// <summary>The items that are currently held.</summary>
    public IReadOnlyList<HeldThing> HeldThings() => InEffectAt is not null && EndedOn is null ? RemainingThings() : [];

    /// <summary>Partial releases whose items were taken away and have not been returned.</summary>
    public List<PartRelease> ListUnreturned() => Kind == SeizureKind.Impounding ? Releases.FindAll(part => part.ReturnedOn is null) : [];

    /// <summary>Records that the items of these releases were returned on a Beijing day.</summary>
    public void MarkReturned(List<PartRelease> parts, DateOnly on) =>
        Releases = Releases.ConvertAll(part => parts.Contains(part) ? part with { ReturnedOn = on } : part);

    public override IReadOnlyList<DateOnly> PartsReleasedOn() => Releases.ConvertAll(part => part.On);

    public IEnumerable<string> Files() => FileIds;

    public void AddFiles(IEnumerable<StoredFile> stored) => FileIds = [.. FileIds.Union(stored.Select(one => one.Id))];

    /// <summary>Plans the next inspection of the seals, counted from a Beijing day on which the officers saw them.</summary>
    public void PlanInspection(DateOnly seenOn, SeizureFacts facts)
    {
        if (Kind == SeizureKind.Sealing && !(InspectSealsOn > seenOn.AddDays(facts.InspectSealsDays)))
            InspectSealsOn = seenOn.AddDays(facts.InspectSealsDays);
    }

    /// <summary>The last day for the premises that are still sealed, whose term no test pauses; null if that is the last day of the whole seizure.</summary>
    public DateOnly? FindLastDayOfPremises() =>
        Tests.Exists(test => test.Excluded) && RemainingThings().Any(thing => thing.IsPremises())
            ? EndsOn?.AddDays(-Tests.Where(test => test.Excluded).Sum(test => test.CountDays()))
            : null;

    /// <summary>Ends the seizure and its clocks on a Beijing day.</summary>
    public async Task End(CaseWork work, DateOnly on, string result)
    {
        (EndedOn, Application, Report) = (on, null, null);
        // A service clock keeps running, because a partial release must still be served.
        foreach (var clock in (await work.Clocks.FindRunning(Id, work.Cancellation)).Where(clock => clock.Key != Service))
            clock.End(on, result, work.Now);
    }

    /// <summary>Refuses once the seizure's term is over, even before the system has recorded that.</summary>
    public Refusal? CheckNotOverdue(DateOnly today) => (ServeExtensionBy ?? EndsOn) < today ? OverdueRefusal() : null;

    public Refusal OverdueRefusal() =>
        Refusal.Of(
            "seizure-overdue",
            $"{Word}期限已经届满，不能再延长、扣除或维持，应当立即解除（行政强制法第二十五条、第二十八条）。"
                + (ServeExtensionBy is null ? "" : "延期通知书未在原期限内送达；如已经送达，请登记送达。")
        );

    /// <summary>Copies the last day of the term from its clock, and updates the reminder day.</summary>
    public async Task SyncEndDate(CaseWork work, MeasureLaw law)
    {
        EndsOn = (await work.Clocks.FindRunning(Id, Term, work.Cancellation))!.DueOn;
        WarnOn = EndsOn?.AddDays(-law.On(work.Today).SeizureWarnDays);
    }

    // A release has a clock for its service, an extension must arrive within the first term, and the decision is handed over on site (行政强制法 art 24).
    protected override DateTimeOffset? FindServiceDue() =>
        State == SeizureState.Released || Releases.Exists(part => part.ServedOn is null) ? DueAt
        : ServeExtensionBy is { } lastDay ? BeijingTime.EndOf(lastDay)
        : HandedOverOn is { } day && HoldingStates.Contains(State) && Unserved > Tests.Count ? BeijingTime.EndOf(day)
        : null;

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (InEffectAt is not null)
            yield return EntryForParty("") with
            {
                Box = InboxBox.Done,
            };
        if (State == SeizureState.Seized && WarnOn is { } day)
            foreach (var entry in new[] { EntryForOfficers("即将期满，报请延长或解除"), EntryForOthers(Permission.DecideCases, "即将期满，延长或解除") })
                yield return entry with
                {
                    Box = InboxBox.Urged,
                    ShowsFrom = BeijingTime.StartOf(day),
                    ShowsUntil = DueAt,
                    EscalatesWhenDue = false,
                };
        foreach (var entry in ListStateEntries())
            yield return entry;
        if (HoldingStates.Contains(State) && ListUnreturned().Exists(part => part.ServedOn is not null))
            yield return EntryForOfficers("登记部分领回");
        if (State == SeizureState.Seized)
            foreach (var entry in ListDatedEntries())
                yield return entry;
    }

    private IEnumerable<InboxEntry> ListDatedEntries()
    {
        if (ServeExtensionBy is { } serveBy)
            yield return EntryForOfficers("在原期限内送达延期通知书") with
            {
                Box = InboxBox.Urged,
                Due = BeijingTime.EndOf(serveBy),
                EscalatesWhenDue = false,
            };
        if (FindLastDayOfPremises() is { } lastDay)
            yield return EntryForOthers(Permission.DecideCases, "解除场所、设施的查封") with
            {
                ShowsFrom = BeijingTime.StartOf(lastDay),
                Due = BeijingTime.EndOf(lastDay),
            };
        if (InspectSealsOn is { } inspectOn && ReleaseCall is not { Binding: true })
            yield return EntryForOfficers("检视封存情况") with
            {
                ShowsFrom = BeijingTime.StartOf(inspectOn),
            };
    }

    private IEnumerable<InboxEntry> ListApprovalEntries(string step)
    {
        if (NeedsReview && Review is null)
            yield return EntryForOthers(Permission.LegalReview, "审核查封扣押的情形");
        yield return EntryForOthers(Permission.DecideCases, Major && Deliberation is null ? "集体审议查封扣押" : step);
    }

    private IEnumerable<InboxEntry> ListStateEntries() =>
        State switch
        {
            SeizureState.Unapproved or SeizureState.Seized when ReleaseCall is { Binding: true } =>
            [
                EntryForOthers(Permission.DecideCases, "立即解除") with
                {
                    Due = ActedAt,
                },
                EntryForOfficers("催请负责人立即解除"),
            ],
            SeizureState.Proposed => ListApprovalEntries("审批查封扣押"),
            SeizureState.Approved => [EntryForOfficers("实施查封扣押")],
            SeizureState.Unapproved => ListApprovalEntries("补办审批"),
            SeizureState.Seized when Report is not null => [EntryForOthers(Permission.DecideCases, "决定解除、延长或维持")],
            SeizureState.Seized when ReleaseCall is { Answered: false } =>
            [
                EntryForOthers(Permission.DecideCases, "决定是否解除"),
                EntryForOfficers("核查是否仍需查封扣押，报请决定"),
            ],
            SeizureState.Seized when Application is not null => [EntryForOfficers("核查解除申请")],
            SeizureState.Seized => [EntryForOfficers("期满前报请决定") with { ShowsUntil = InspectSealsOn is { } day ? BeijingTime.StartOf(day) : null }],
            SeizureState.Overdue => [EntryForOthers(Permission.DecideCases, "立即解除"), EntryForOfficers("催请负责人立即解除")],
            SeizureState.Released => [EntryForOfficers("送达解除决定")],
            SeizureState.ToReturn or SeizureState.Announced => [EntryForOfficers("登记领回")],
            SeizureState.Dropped => [NoticeForOfficers(ReleaseCall is null ? "负责人决定不予实施" : "案件已结束，不再实施", InboxBox.Returned)],
            _ => [],
        };
}
