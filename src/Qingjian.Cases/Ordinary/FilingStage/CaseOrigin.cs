using Qingjian.Cases.Ordinary.HeldEvidence;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Judgement.Forms;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Mobile.Sightings;
using Qingjian.Matters.Samples;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>What a clue and its inspection already say, ready to be taken into a case.</summary>
internal sealed record CaseDraft(
    string ClueId,
    string ClueNumber,
    string SourceCode,
    DateOnly FoundOn,
    Agency? Agency,
    Party Party,
    string Place,
    string Facts,
    DateOnly ActFrom,
    DateOnly ActTo,
    string? InspectionId,
    string? InspectionNumber,
    IReadOnlyList<DraftOfficer> Officers,
    IReadOnlyList<string> SuggestedCauses,
    IReadOnlyList<CauseChoice> Causes
)
{
    /// <summary>The source whose firm <see cref="Party"/> is; null if the clue has none, or the officers found somebody else there.</summary>
    public string? SourceId { get; init; }

    /// <summary>The branch that may take the case in its own name today; null where none may.</summary>
    public Agency? Branch { get; init; }

    /// <summary>现场负责人 of the record, who may be the party itself; null if the record names none.</summary>
    public PersonOnSite? OnSite { get; init; }

    /// <summary>The causes of an exceedance of waste water or gas; null for any other matter.</summary>
    public ExceedanceCauses? Exceedance { get; init; }

    /// <summary>The first ground of the order that was served on the visit, by its key in the catalogue; null without one.</summary>
    public string? OrderedCause { get; init; }

    /// <summary>The cause that the findings or the noise level of the record point to, by its key in the catalogue; null where they do not decide.</summary>
    public string? FoundCause { get; init; }

    /// <summary>The passage of the facts that states the results of the visit's samples; empty where none exceeds.</summary>
    public string ResultFacts { get; init; } = "";

    /// <summary>立案理由, for the officer to read and change.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Where the party, the facts and the cause were taken from, in words; empty for a value that has to be entered.</summary>
    public DraftSources Sources { get; init; } = new("", "", "");

    /// <summary>Answers of the interviews that name a time. The act may have begun before the visit.</summary>
    public IReadOnlyList<string> SaidOfDays { get; init; } = [];

    /// <summary>The environmental element of the clue, e.g. water.</summary>
    public string Element { get; init; } = "";

    /// <summary>Last Beijing day to decide on the filing; null while the calendar does not reach.</summary>
    public DateOnly? DueOn { get; init; }
}

internal sealed record DraftSources(string Party, string Facts, string Cause);

internal sealed record PersonOnSite(string Name, string IdNumber);

internal sealed record DraftOfficer(string PersonId, string Name, string Certificate);

/// <summary>A cause to choose from, with the article and range that hold for the day of the act.</summary>
internal sealed record CauseChoice(
    string Code,
    string Name,
    string Element,
    string PenaltyLaw,
    decimal? FineMin,
    decimal? FineMax,
    string FineBasis,
    string Trust
);

/// <summary>Assembles a case from the places that already hold its facts: the clue, the sealed inspection record and the registry.</summary>
internal sealed partial class CaseOrigin(
    MattersDb db,
    VisitEvidence visits,
    Holdings holdings,
    HeldResults results,
    RecordFindings recordFindings,
    IClips clips,
    PartyReader parties,
    IAgencies agencies,
    CaseLaw law,
    Rulebook book,
    IOfficers officers,
    IssuingPowers powers,
    PermitStatements permits
)
{
    private const int MaxSuggested = 5;
    private static readonly Func<Clue, bool> IsHearsay = Clue.IsHearsay.Compile();

    /// <summary>Builds the draft of a clue together with other clues on the same matter, merging their dates and text.</summary>
    public Task<CaseDraft> BuildDraft(Clue clue, IReadOnlyList<Clue> relatedClues, CancellationToken ct) => BuildDraft(clue, relatedClues, actTo: null, ct);

    /// <summary>Builds the draft with the last Beijing day of the act that an officer entered; null takes the day from the clues.</summary>
    public async Task<CaseDraft> BuildDraft(Clue clue, IReadOnlyList<Clue> relatedClues, DateOnly? actTo, CancellationToken ct)
    {
        List<Clue> all = [.. relatedClues.Prepend(clue).OrderBy(each => each.FactFrom ?? each.FoundAt)];
        var record = await Record(clue, ct);
        var order = await FindSiteOrder(record, ct);
        var orderedCause = order is null ? null : OrderWording.FindCauseKey(order, book);
        var (party, isSource) = await parties.ReadParty(clue, record, order, ct);
        var found = BeijingTime.DayOf(clue.FoundAt);
        // The date of a complaint is not a date of the act.
        var first = all.Min(each =>
            record is not null && each is { SourceCode: "public_complaint", FactFrom: null } ? BeijingTime.DayOf(record.StartedAt) : FirstDay(each)
        );
        var to = all.Max(each => LastDay(each) ?? BeijingTime.DayOf(record?.StartedAt ?? each.FoundAt));
        var exceedances = (await results.ListForFiling(clue.Id, record?.Id, ct)).FindAll(SampleVerdict.ProvesExceedance);
        var resultFacts = ResultText.DraftFacts(exceedances);
        var visit = record is null ? null : VisitDraft.Build(record, recordFindings, exceedances);
        if (visit?.Days is { } days && all.TrueForAll(each => each.VerdictIds.Count == 0))
            (first, to) = days;
        // The offence is the discharge on the day of sampling, whenever the clue arose or the report came.
        if (exceedances.Count > 0 && all.TrueForAll(each => each.VerdictIds.Count == 0))
            (first, to) = (exceedances.Min(each => each.GetDay()), exceedances.Max(each => each.GetDay()));
        if (actTo is { } last)
            (first, to) = (last < first ? last : first, last);
        // The signed record takes precedence over a sighting, and a grid worker's report establishes no facts.
        var (ids, recorded) = (all.ConvertAll(each => each.Id), record is not null);
        var sightingClueIds = await db.Set<Sighting>()
            .Where(each => ids.Contains(each.ClueId!) && (recorded || each.ByGridWorker))
            .Select(each => each.ClueId)
            .ToListAsync(ct);
        // The record also takes precedence over a suspicion from a model or a tracing, and a mismatch between tables establishes no facts.
        var established = all.FindAll(each =>
            each is { SourceCode: not "public_complaint", SourceSubcode: not ("grid" or Clue.CrossChecked) }
            && !(recorded && IsHearsay(each))
            && !sightingClueIds.Contains(each.Id)
        );
        var causes = law.ListCauses(to < first ? first : to);
        var foundCause = all.TrueForAll(each => each.VerdictIds.Count == 0) ? FindCauseKey(visit, to < first ? first : to) : null;
        var suggested = SuggestCauses(clue, record, ComposeFacts(record is null ? all : established, record, datedFindings: null), to < first ? first : to);
        return new CaseDraft(
            clue.Id,
            clue.Number,
            clue.SourceCode,
            found,
            await agencies.FindForDivision(clue.Division, ct),
            party,
            record?.Content.Place is { Length: > 0 } place ? place : clue.Place,
            resultFacts.Length == 0
                ? DescribeDischarge(clue) + ComposeFacts(established, record, visit?.Facts)
                : AddFindings(resultFacts, established, record, visit),
            first,
            to < first ? first : to,
            record?.Id,
            record?.Number,
            record is null ? [] : [.. record.Crew.Select(c => new DraftOfficer(c.PersonId, c.Name, c.Certificate))],
            suggested,
            [.. causes.Select(c => new CauseChoice(c.Code, c.Name, c.Element, c.PenaltyArticle, c.FineMin, c.FineMax, c.FineBasis, c.Trust.Word()))]
        )
        {
            SourceId = isSource ? clue.EnterpriseId : null,
            Branch = await FindBranch(clue.Division, ct),
            OnSite = record?.Content is { SiteContact.Length: > 0 } siteContent ? new(siteContent.SiteContact, siteContent.SiteContactIdentity) : null,
            Exceedance = await ProposeExceedance(clue, isSource, record, exceedances, suggested, to < first ? first : to, ct),
            OrderedCause = orderedCause,
            FoundCause = foundCause,
            ResultFacts = resultFacts,
            Reason = Reason(clue, record, order, exceedances),
            Sources = new(
                string.Join('、', party.History!.Select(revision => revision.Source).Distinct()),
                record is not null ? $"现场检查笔录（{record.Number}）"
                    : established.Count > 0 ? $"线索（{clue.Number}）"
                    : "",
                order is not null && orderedCause is not null ? $"责令改正决定书（{order.Number}）"
                    : foundCause is not null ? $"现场检查笔录（{record!.Number}）"
                    : ""
            ),
            SaidOfDays =
            [
                .. from interview in record?.Content.Interviews ?? []
                from row in interview.Rows
                where PeriodPattern.IsMatch(row.Answered)
                select $"{interview.Person}：{row.Answered}",
            ],
            Element = clue.Element,
            DueOn = clue.FilingDue,
        };
    }

    /// <summary>Lists the clues on the same matter that go into the same case: all, except those outside the dates that the officer entered.</summary>
    public async Task<IReadOnlyList<Clue>> ListRelatedClues(Clue clue, DateOnly? from, DateOnly? to, CancellationToken ct) =>
        (await db.ListConfirmedWith(clue, ct)).FindAll(other => OverlapsDays(other, from ?? DateOnly.MinValue, to ?? DateOnly.MaxValue));

    /// <summary>Whether a clue's period overlaps these Beijing days. A clue without its own period always does.</summary>
    private static bool OverlapsDays(Clue clue, DateOnly from, DateOnly to) => LastDay(clue) is not { } last || (FirstDay(clue) <= to && last >= from);

    private static DateOnly FirstDay(Clue clue) => BeijingTime.DayOf(clue.FactFrom ?? clue.FoundAt);

    // A period ends at midnight of the next day; the act's last day is the one before.
    private static DateOnly? LastDay(Clue clue) => clue.FactTo is { } last ? BeijingTime.DayOf(last.AddMilliseconds(-1)) : null;

    /// <summary>Gathers the evidence of a new case: the visit, verdicts, clips of cameras, the clue's files, and what else the bureau holds on the
    /// party.</summary>
    public async Task<IReadOnlyList<CaseEvidence>> GatherEvidence(Clue clue, IReadOnlyList<Clue> relatedClues, Case caseFile, CancellationToken ct)
    {
        var record = await Record(clue, ct);
        var pieces = record is null ? [] : await visits.LoadPieces(record, caseFile, ct);
        foreach (var verdictClue in relatedClues.Prepend(clue).Where(each => each.VerdictIds.Count > 0).OrderBy(FirstDay))
            pieces.Add(
                new(
                    EvidenceKind.Electronic,
                    "自动监测数据及判定记录",
                    "verdict",
                    verdictClue.VerdictIds[0],
                    FileId: null,
                    Sha256: null,
                    caseFile.FoundOn,
                    "污染源自动监控平台",
                    verdictClue.Content
                )
            );
        pieces.AddRange(SampleEvidence.ListPieces(await results.ListImportedSamples(clue.Id, ct), caseFile));
        pieces.AddRange(await LoadClipPieces(relatedClues.Prepend(clue), caseFile, ct));
        pieces.AddRange(
            clue.FileIds.Select(
                (id, at) =>
                    new EvidencePiece(
                        EvidenceKind.Documentary,
                        IsComparedSheet(at) ? CaseEvidence.ComparedSheet : $"{CaseEvidence.CluePrefix}{at + 1}",
                        "file",
                        id,
                        id,
                        Sha256: null,
                        caseFile.FoundOn,
                        // Papers print this, and whoever entered a clue may be a neighbour of the party.
                        caseFile.Agency.Name,
                        IsComparedSheet(at) ? "案件的来源" : clue.Content
                    )
            )
        );
        if (record is not null)
            pieces.AddRange(await holdings.LoadForFiling(caseFile, [clue.Id, .. relatedClues.Select(each => each.Id)], ct));
        return EvidencePiece.ToEvidenceRows(db, caseFile, pieces, 0);

        bool IsComparedSheet(int at) => at == 0 && clue is { SourceSubcode: Clue.CrossChecked, Origin: not null };
    }

    // A clip may not have been watched yet, so its description claims only that it shows a place at a time.
    private async Task<IEnumerable<EvidencePiece>> LoadClipPieces(IEnumerable<Clue> clues, Case caseFile, CancellationToken ct)
    {
        List<KeptClip> kept = [];
        foreach (var clue in clues)
            if (clue is { OutletId: { } outlet, FactFrom: { } from, FactTo: { } until })
                kept.AddRange(await clips.ListForCase(outlet, from, until, ct));
        return kept.DistinctBy(clip => clip.Sha256)
            .Select(clip => new EvidencePiece(
                EvidenceKind.AudioVisual,
                $"监控录像“{clip.Camera}”",
                "file",
                clip.FileId,
                clip.FileId,
                clip.Sha256,
                BeijingTime.DayOf(clip.From),
                caseFile.Agency.Name,
                $"{clip.Period}该点位的现场情况"
            ));
    }

    private async Task<Agency?> FindBranch(string division, CancellationToken ct) =>
        powers.BranchMayPunish(db.Today) && await officers.FindCovering(division, OrganisationKind.Branch, ct) is { } branch
            ? branch.AsAgency(await agencies.FindForDivision(division, ct))
            : null;

    // Finds the record of this clue's own visit. A clue without its own visit uses the latest record of its thread.
    private async Task<Inspection?> Record(Clue clue, CancellationToken ct) =>
        await db
            .Inspections.AsNoTracking()
            .Where(i => i.State == InspectionState.Sealed && (clue.TaskId != null ? i.TaskId == clue.TaskId : i.ThreadId == clue.ThreadId))
            .OrderByDescending(i => i.SealedAt)
            .FirstOrDefaultAsync(ct);

    private async Task<SiteOrder?> FindSiteOrder(Inspection? record, CancellationToken ct) =>
        record?.NotebookId is { } visit
            ? await db.Set<SiteOrder>()
                .AsNoTracking()
                .Where(each => each.NotebookId == visit && each.State != SiteOrderState.Revoked)
                .OrderByDescending(each => each.MadeAt)
                .FirstOrDefaultAsync(ct)
            : null;

    // The reason states only what is on file. The officer ticks whether the four conditions are met.
    private static string Reason(Clue clue, Inspection? record, SiteOrder? order, List<RecordedMeasurement> exceedances) =>
        record is null
            ? $"根据线索（{clue.Number}），当事人涉嫌违法，建议立案调查。"
            : $"根据{PaperWords.Of(BeijingTime.DayOf(record.StartedAt))}的《现场检查（勘察）笔录》（{record.Number}）"
                + (exceedances.Exists(each => each.ReportNo.Length > 0) ? "、《监测报告》" : "")
                + $"{(record.Content.Interviews.Count > 0 ? "和《调查询问笔录》" : "")}，当事人涉嫌违法{(order is null ? "" : $"，已责令改正（{order.Number}）")}，建议立案调查。";

    [GeneratedRegex(@"[0-9一二两三四五六七八九十半几去今](?:个多?)?(?:年|月|周|星期|天)")]
    private static partial Regex PeriodPattern { get; }

    // A verdict describes measured values, but the punishable act is the discharge.
    private static string DescribeDischarge(Clue clue) =>
        clue is { VerdictIds.Count: > 0, OutletName: { } outlet, Element: "water" or "air" }
            ? $"通过{OutletNames.FormatForPaper(outlet)}排放{(clue.Element == "water" ? "废水" : "废气")}，"
            : "";

    // The results replace the text of the clue that they raised, and the words of a record that found nothing or waited for them.
    private static string AddFindings(string resultFacts, List<Clue> clues, Inspection? record, VisitDraft? visit)
    {
        var verdictFacts = clues.Where(each => each.VerdictIds.Count > 0).Select(each => each.Content);
        var findings = record is { Content.Found: true } && visit is { Facts.Length: > 0 } ? verdictFacts.Append(visit.Facts) : verdictFacts;
        return resultFacts + string.Concat(findings.Select(Passages.WithFullStop));
    }

    // Joins the verdict's sentence and the officers' findings, both unchanged. A complaint's text only suggests causes, and only while no record
    // exists, because nobody has verified it.
    private static string ComposeFacts(List<Clue> clues, Inspection? record, string? datedFindings)
    {
        var findings = FoundFacts.Extract(record?.Content.Violation ?? "", record?.Checklist);
        // Officers who confirm a clue leave its text in the record, so that text is not repeated.
        var clueOnlyFacts = clues
            .Select(clue => FoundFacts.Extract(clue.Content, record?.Checklist))
            .Distinct()
            .Where(said => !findings.Contains(said, StringComparison.Ordinal));
        return clueOnlyFacts.Append(datedFindings ?? findings).Aggregate((before, next) => next.Length == 0 ? before : $"{before.TrimEnd('。')}。{next}");
    }

    private IReadOnlyList<string> SuggestCauses(Clue clue, Inspection? record, string facts, DateOnly actDay)
    {
        // The order is: causes that clearly match the facts, causes from the measured values and the checklist, then other matches of the facts.
        var hits = book.Causes(actDay).Search(facts, clue.Element, actDay);
        var codes = hits.Where(hit => hit.Sure).Select(hit => hit.Row.Code).Append(FindExceedanceCause(clue)).OfType<string>().ToList();
        if (record?.Checklist is { } list)
            codes.AddRange(list.ListFindings(record.Content.Answers).SelectMany(each => each.Question.ViolationCodes));
        codes.AddRange(hits.Take(MaxSuggested).Select(hit => hit.Row.Code));
        return [.. codes.Distinct().Where(code => law.FindCause(code, actDay) is not null)];
    }

    private string? FindCauseKey(VisitDraft? visit, DateOnly actDay) =>
        visit?.Cause is { } code ? book.Causes(actDay).ListRows(code).FirstOrDefault(row => row.HoldsOn(actDay) && row.Item == visit.Item)?.Key : null;

    private async Task<ExceedanceCauses?> ProposeExceedance(
        Clue clue,
        bool isSource,
        Inspection? record,
        List<RecordedMeasurement> exceedances,
        IReadOnlyList<string> suggested,
        DateOnly actDay,
        CancellationToken ct
    )
    {
        var discharges = exceedances.FindAll(each => each.Medium is MeasuredMedium.Water or MeasuredMedium.Air);
        var measured =
            discharges is [var first, ..] ? (first.Medium == MeasuredMedium.Water ? RivalCauses.OverWaterStandard : RivalCauses.OverAirStandard)
            : clue is { VerdictIds.Count: > 0, Element: "water" or "air" } ? FindExceedanceCause(clue)
            : null;
        var described = suggested is [var likeliest and (RivalCauses.OverWaterStandard or RivalCauses.OverAirStandard), ..] ? likeliest : null;
        if ((measured ?? described) is not { } ofStandard)
            return null;
        // The sentence of a verdict names the source of its limit in brackets.
        var exceedsPermit =
            discharges.Count > 0
                ? discharges.TrueForAll(each => each.Verdict.Limit?.Document.StartsWith("排污许可证", StringComparison.Ordinal) == true)
                : measured is not null && clue.Content.Contains("（排污许可证", StringComparison.Ordinal);
        var causes = ExceedanceCauses.Propose(ofStandard, exceedsPermit, await permits.List(isSource ? clue.EnterpriseId : null, record, actDay, ct));
        // Where only the words of the facts suggest an exceedance, the search decides whether they are clear enough.
        return measured is null && causes.Decided is not null ? null : causes;
    }

    private static string? FindExceedanceCause(Clue clue) =>
        clue.FactorCode is null || clue.FactLimit is null ? null
        : clue.Element == "water" ? RivalCauses.OverWaterStandard
        : RivalCauses.OverAirStandard;
}
