using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>Previews the case that the current form would make of a clue: its title, the evidence present and missing, and the approval form. A half-filled
/// form is accepted too. Nothing is stored.</summary>
internal sealed class PreviewFiling(MattersDb db, CaseOrigin origin, NewCase newCase, CaseLaw law, ElementLaw elements, UnitHeads heads, OneFine oneFine)
{
    /// <param name="Title">Null before a cause is chosen.</param>
    /// <param name="Law">What to know of old and new law, or why the basis is left to the investigation.</param>
    /// <param name="Lapsed">Why the act may no longer be punished.</param>
    /// <param name="Hearing">The fine from which this party must be offered a hearing.</param>
    /// <param name="BeforeReport">To be proved, or its lack explained, before the report.</param>
    /// <param name="BeforeNotice">Without these no notice goes out.</param>
    /// <param name="Has">The evidence that goes into the file.</param>
    /// <param name="ToUnitHead">Whether the proposal goes to the head of the unit first.</param>
    internal sealed record Outlook(
        string? Title,
        string? Law,
        string? Lapsed,
        string Hearing,
        IReadOnlyList<Gap> BeforeReport,
        IReadOnlyList<Gap> BeforeNotice,
        IReadOnlyList<ProofItem> Has,
        bool ToUnitHead,
        ReadPaper.PaperSheet Sheet
    )
    {
        /// <summary>Other cases and penalties of the party that may be about the same act.</summary>
        public IReadOnlyList<SameAct> Doubles { get; init; } = [];
    }

    /// <param name="How">What usually fills it.</param>
    /// <param name="Field">The part of the form in which it can be filled at once.</param>
    internal sealed record Gap(string What, string How, string? Field = null);

    public static void Map(RouteGroupBuilder clues) =>
        clues.MapPost("/{clue}/case-preview", Handle).Requires(Permission.InvestigateCases).WithSummary("预览提请立案：案件名称、案卷还缺什么、立案审批表");

    private static Task<Outcome<Outlook>> Handle(string clue, ProposeFiling.Request request, PreviewFiling preview, CancellationToken ct) =>
        preview.Read(clue, request, ct);

    private async Task<Outcome<Outlook>> Read(string id, ProposeFiling.Request request, CancellationToken ct)
    {
        if (await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } clue)
            return Refusal.NotFound;
        var relatedClues = await origin.ListRelatedClues(clue, request.ActFrom, request.ActTo, ct);
        var draft = await origin.BuildDraft(clue, relatedClues, ct);
        if ((request.OwnName ? draft.Branch : draft.Agency) is not { } agency)
            return ProposeFiling.NoAgency;
        if (FilingRules.ActDays.CheckNow((request.ActFrom ?? draft.ActFrom, request.ActTo ?? draft.ActTo, db.Today)) is { } dayRefusal)
            return dayRefusal;
        var officers = draft.Officers.Take(2).Select(one => new CaseRole(one.PersonId, one.Name, CaseRoleKind.Investigator, one.Certificate, "", db.Today));
        var caseFile = newCase.BuildCase(clue, draft, request, ReadPartialParty(request.Party, draft.Party), agency, officers);
        var hasCause =
            newCase.ApplyCauseAndBasis(caseFile, request).Try(out var openBasisNote, out _)
            || newCase.ApplyCauseAndBasis(caseFile, request with { BasisKey = null }).Try(out openBasisNote, out _);
        await heads.RequestOpinion(caseFile, db.Caller, ct);
        var (one, evidence) = (caseFile.Violations()[0], await origin.GatherEvidence(clue, relatedClues, caseFile, ct));
        var candidates = law.ListCandidates(caseFile, one, db.Today);
        var unproven = (await elements.LoadProofs(caseFile, evidence, db, ct)).Where(each => each.EvidenceIds.Count == 0);
        var duplicates = hasCause ? await oneFine.ListUnexplained(caseFile, ct) : [];
        if (duplicates.Count > 0)
            await oneFine.RecordExplanation(caseFile, request.AnotherAct, ct);
        var chosen = one.Law?.Chosen ?? candidates.FirstOrDefault(each => each.Key == request.BasisKey);
        return new Outlook(
            hasCause ? caseFile.Heading() : null,
            openBasisNote is { Length: > 0 }
                ? openBasisNote
                : OldOrLighter.Note(candidates, one.ActTo, db.Today) ?? OldOrLighter.DescribeContinuingAct(candidates, one.ActFrom),
            law.CheckLimitation(one)?.Message,
            law.GetHearingThreshold(caseFile.Division, db.Today).Describe(caseFile.Party.CountsAs()),
            [.. unproven.Select(each => new Gap(each.Element.Name, each.Element.How)), .. ListReportGaps(caseFile, chosen, evidence, request)],
            [.. ListNoticeGaps(caseFile, request)],
            ProofItem.FromEvidence(caseFile, evidence),
            caseFile.Filing.Unit!.IsPending(),
            ReadPaper.PaperSheet.Of(new(PaperCode.FilingApproval, agency.Name, "立案审批表", Number: null, FilingApproval.BuildProposal(caseFile)))
        )
        {
            Doubles = duplicates,
        };
    }

    // An incomplete number is ignored, so that the party's name still appears.
    private static Party ReadPartialParty(PartyInput? typed, Party known) =>
        typed is null ? known
        : typed.Read(known).Try(out var party, out _) || (typed with { CreditCode = null, IdNumber = null, Phone = null }).Read(known).Try(out party, out _)
            ? party
        : known with { Name = UserInput.Line(typed.Name) };

    private static IEnumerable<Gap> ListReportGaps(Case caseFile, LawCandidate? chosen, IReadOnlyList<CaseEvidence> evidence, ProposeFiling.Request request)
    {
        if (caseFile.Law is null)
            yield return new("法律依据和档次", "调查中对照条文选定", "causeCode");
        if (chosen?.GetTier().Further.Any(each => each is { Order: Ordered.Shall, If: null } && each.Kinds.Contains(PenaltyKinds.Confiscation)) == true)
            yield return new("违法所得数额", "条文规定应当没收：合同、销售记录和转账流水");
        foreach (var person in request.Responsible?.Persons.Where(each => !string.IsNullOrWhiteSpace(each?.Name)) ?? [])
            yield return new($"{person.Name.Trim()}应负的责任", "任职文件、分工和本人的询问笔录");
        if (caseFile.RestsOnUnreviewedData(evidence))
            yield return new("自动监测数据的审核", "经法制和技术审核才能作为证据");
    }

    private static IEnumerable<Gap> ListNoticeGaps(Case caseFile, ProposeFiling.Request request)
    {
        foreach (var word in caseFile.Party.ListMissingFields())
            yield return new($"当事人的{word}", "决定书须载明", "party.name");
        foreach (var person in request.Responsible?.Persons.Where(each => !string.IsNullOrWhiteSpace(each?.Name)) ?? [])
            if (string.IsNullOrWhiteSpace(person.IdNumber) || string.IsNullOrWhiteSpace(person.Address))
                yield return new($"{person.Name.Trim()}的证件号码和住址", "对其作出的决定书须载明", "responsible.persons");
        if (caseFile.HasTypedBasis())
            yield return new("法制审核确认自填的依据", "不论罚款多少");
    }
}
