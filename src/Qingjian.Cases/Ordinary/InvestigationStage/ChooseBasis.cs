using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.HeldEvidence;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>选定法律依据 (处罚法 art 37, 从旧兼从轻): all candidates are shown and stored, and a person chooses one and gives the reason.</summary>
internal sealed class ChooseBasis(CaseServices services, CaseLaw law, Statutes statutes, RecordFindings findings) : CaseAction<ChooseBasis.Request>(services)
{
    /// <param name="Key">Key of the candidate, e.g. V003/code, or V040/code/plan#defied for a further tier.</param>
    /// <param name="Reason">选择理由.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(string Key, string Reason, long Version) : IRequest, IHasReason
    {
        /// <summary>The base amount in yuan or the number of units, if the chosen fine or the other law's fine is calculated from such a value. Null takes
        /// the amount that the record states.</summary>
        public decimal? Counted { get; init; }

        /// <summary>违反的条款, where the catalogue knows none, or with <see cref="DutyReason"/> in place of the catalogue's.</summary>
        public string? Violated { get; init; }

        /// <inheritdoc cref="LawChoice.DutyReason"/>
        public string? DutyReason { get; init; }

        /// <inheritdoc cref="LawChoice.Found"/>
        public IReadOnlyList<Aggravation>? Found { get; init; }

        /// <inheritdoc cref="LawChoice.Condition"/>
        public string? Condition { get; init; }

        /// <inheritdoc cref="LawChoice.Compared"/>
        public string? Compared { get; init; }

        /// <inheritdoc cref="LawChoice.OldLawReason"/>
        public string? OldLawReason { get; init; }

        /// <summary>Number of the violation; null is the first.</summary>
        public int? Violation { get; init; }
    }

    // An audit or a contract that is found later may show another amount than the one that was named on site.
    private static readonly Rule<(CaseWork Work, decimal? Entered, decimal? Recorded)> BaseAgrees = new(
        "base-contradicted",
        "罚款基数与现场检查笔录一致，或另有证据",
        "行政处罚法第四十条",
        async it =>
            it is { Entered: { } entered, Recorded: { } recorded }
            && entered != recorded
            && !(await it.Work.LoadEvidence()).Any(piece => piece is { Origin: "file", Point: not ProofPoint.Party } && !piece.CameWithClue())
                ? $"现场检查笔录记载的金额是{recorded:0.##}元。另有审计报告、合同等证据时，请先“登记证据”。"
                : null
    )
    {
        Field = "counted",
    };

    protected override Rule<CaseWork>[] Rules => [CaseRules.NotDaily, CaseRules.Handler];

    protected override IEnumerable<RuleHeading> ResultRules => [.. BasisRules.Choice, .. BasisRules.Reasons, BasisRules.DutyOfActDay, BaseAgrees];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        if (!caseFile.FindViolation(request.Violation).Try(out var one, out var why))
            return why;
        var previous = one;
        one = law.MoveToCauseOf(one, request.Key);
        HigherFine.RecordReplaced(work, previous, one);
        var candidates = law.ListCandidates(caseFile, one, work.Today);
        if (candidates.FirstOrDefault(c => c.Key == request.Key) is not { } chosen)
            return Refusal.OfField("no-candidate", "key", "所选依据不在候选范围内，请刷新后重新选择。");
        var recordedBase = RecordFinding.FindFineBase(await findings.ListForViolation(caseFile, one, work.Cancellation), chosen, candidates);
        if (await BaseAgrees.Check((work, request.Counted, recordedBase)) is { } contradiction)
            return contradiction;
        List<Aggravation> aggravations = [.. Enum.GetValues<Aggravation>().Where(each => each != chosen.GetTier().If && request.Found?.Contains(each) == true)];
        var basis = new LawChoice(chosen, candidates, request.Reason.Trim(), work.Caller.Name, work.Now)
        {
            Counted = request.Counted ?? recordedBase,
            Found = aggravations,
            Compared = UserInput.Optional(request.Compared),
            NamesEarlierDuty = !chosen.InForceOnActDay,
            Power = law.FindPowerDocument(chosen, caseFile.Division, work.Today),
        };
        var applied = law.ApplyBasis(caseFile, one with { Law = basis }, work.Today, ImposedPenalty.Unknown);
        basis = basis with
        {
            Within = applied.Compared?.Only,
            Condition =
                aggravations.Count > 0 || chosen.GetTier().If is not null || applied.Compared?.Only is not null ? UserInput.Optional(request.Condition) : null,
            OldLawReason = applied.Compared is null ? null : UserInput.Optional(request.OldLawReason),
        };
        var dutyTyped = chosen.ViolatedLaw.Length == 0 || UserInput.Optional(request.DutyReason) is not null;
        applied = applied with { Choice = basis, DutyTyped = dutyTyped, ConditionWaits = chosen.GetTier().Id is null };
        if (BasisRules.Choice.Concat(BasisRules.Reasons).FindFirstRefusal(applied) is { } barred)
            return barred;
        // A case that ends without a penalty need not fall within the old law, so these facts are not required until the report.
        if (basis.Condition is null)
            basis = basis with { Within = null };
        if (chosen.ViolatedLaw.Length == 0)
        {
            if (string.IsNullOrWhiteSpace(request.Violated))
                return Refusal.OfField("required", "violated", "请填写违反的条款（目录中没有，请查对法律原文）。");
            if (SourcesOfLaw.CheckDuty(TypedBasis.ParseCitations(request.Violated, statutes)) is { } notLaw)
                return Refusal.OfField("duty-unread", "violated", notLaw);
            basis = basis with { Chosen = chosen with { ViolatedLaw = request.Violated!.Trim() } };
        }
        else if (UserInput.Optional(request.DutyReason) is { } dutyReason)
        {
            List<Refusal> faults = [];
            var duty = TypedBasis.FormatCitations(TypedBasis.ReadCitations(faults, "violated", "违反的条款", request.Violated ?? "", one.ActTo, statutes));
            if (faults.Join() is { } refusal)
                return refusal with { Code = "duty-unread" };
            if (duty != chosen.ViolatedLaw)
                basis = basis with { Chosen = chosen with { ViolatedLaw = duty }, DutyReason = dutyReason };
        }
        if (BasisRules.DutyOfActDay.CheckNow(applied with { Choice = basis }) is { } dutyRefusal)
            return dutyRefusal;
        // An amount that was assessed against a different range is not valid for the new range.
        var resetAssessment = one.Assessment is not null && (one.Law?.Range() != basis.Range() || one.Assessment.Confirmed > basis.MaxFine());
        caseFile.SetViolation(one with { Law = basis, Assessment = resetAssessment ? null : one.Assessment });
        if (one.Law?.Chosen.Key != chosen.Key && caseFile.RetitleFromBasis(one.Number, law, work.Today) is { } duplicateRefusal)
            return duplicateRefusal;
        caseFile.EvidenceVersion++;
        var tierNote = chosen.Tier?.When is { } when ? $"（{when}）" : "";
        var dutyNote = basis.DutyReason is null ? "" : $"；违反的条款改为{basis.Chosen.ViolatedLaw}";
        work.AddHistory(
            caseFile.PrefixViolation(
                one.Number,
                $"选定法律依据：{chosen.PenaltyLaw}{tierNote}{dutyNote}{(resetAssessment ? "；罚款幅度已变，须重新裁量" : "")}"
            )
        );
        return null;
    }
}
