using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>Builds a case from a clue and the officer's input, for both the proposal and its preview. It stores nothing.</summary>
internal sealed class NewCase(MattersDb db, CausePicks picks, CaseLaw law)
{
    /// <summary>Builds the case without its cause, which <see cref="ApplyCauseAndBasis"/> adds.</summary>
    public Case BuildCase(Clue clue, CaseDraft draft, ProposeFiling.Request request, Party party, Agency agency, IEnumerable<CaseRole> officers) =>
        new()
        {
            Id = NewId.Make(),
            Number = "",
            Title = "",
            Division = clue.Division,
            EnterpriseId = party.MatchesSource(draft.Party) ? draft.SourceId : null,
            Agency = agency,
            Party = draft.Party.Revise(party, $"提请立案时填写（{db.Caller.Name}）", db.Now),
            ClueId = clue.Id,
            ClueNumber = clue.Number,
            ThreadId = clue.ThreadId,
            SourceCode = clue.SourceCode,
            InspectionId = draft.InspectionId,
            OrderId = clue.OrderId,
            FoundOn = draft.FoundOn,
            Place = draft.Place,
            Facts =
                !string.IsNullOrWhiteSpace(request.Facts) ? request.Facts.Trim()
                : draft.Facts.Length > 0 ? draft.Facts
                : $"线索（{clue.Number}）反映的事项，具体事实有待调查",
            ActFrom = request.ActFrom ?? draft.ActFrom,
            ActTo = request.ActTo ?? draft.ActTo,
            CauseCode = request.CauseCode,
            CauseName = "",
            Roles = [.. officers],
            Filing = new Filing(request.Reason.Trim(), request.Conditions, db.Caller.PersonId, db.Caller.Name, db.Now),
            Results = draft.ResultFacts.Length > 0 ? new(draft.ResultFacts, []) : null,
            CreatedAt = db.Now,
        };

    /// <summary>Sets the cause and title, and makes the requested tier the legal basis if that needs no further findings.</summary>
    /// <returns>A sentence explaining why the basis is left to the investigation; empty if the basis was set or none was requested.</returns>
    public Outcome<string> ApplyCauseAndBasis(Case caseFile, ProposeFiling.Request request)
    {
        if (!picks.ApplyCause(caseFile.Violations()[0], request, caseFile.Division).Try(out var one, out var why))
            return why;
        var openBasisNote = "";
        if (request.BasisKey is not null && !one.IsTyped())
        {
            var candidates = law.ListCandidates(one.CauseCode, one.ActTo, db.Today);
            if (candidates.FirstOrDefault(each => each.Key == request.BasisKey) is not { } chosen)
                return Refusal.OfField("no-candidate", "basisKey", "所选档次不属于该案由，或在行为终了日不适用，请重新选择。");
            var basis = new LawChoice(chosen, candidates, "按立案的案由确定，适用行为发生时的法律。", db.Caller.Name, db.Now);
            var applied = law.ApplyBasis(caseFile, one with { Law = basis }, db.Today, ImposedPenalty.Unknown);
            if (BasisRules.FitsParty.CheckNow(applied) is { } partyRefusal)
                return Refusal.OfField(partyRefusal.Code, "basisKey", "所选档次不适用于该类当事人，请改选档次，或核对当事人类别。");
            openBasisNote = applied.Foreign ?? applied.Unassigned?.Message ?? ExplainOpenBasis(applied);
            one = one with
            {
                CauseKey = chosen.Row(),
                Title = law.FindOtherTitle(one) ?? chosen.Title ?? one.Title,
                Law = openBasisNote.Length == 0 ? basis : null,
            };
        }
        caseFile.SetViolation(one);
        caseFile.Retitle();
        return openBasisNote;
    }

    private string ExplainOpenBasis(AppliedBasis applied)
    {
        var (basis, chosen) = (applied.Choice, applied.Chosen);
        var why =
            chosen.ValidTo < db.Today || basis.Candidates.Any(each => !each.InForceOnActDay) ? "行为终了后法律有修改，须比较新旧法（从旧兼从轻）"
            : chosen.FineBaseName() is { } counted ? $"罚款按{counted}计算，须先查明"
            : chosen.ViolatedLaw.Length == 0 ? "目录没有写明违反的条款，须查对原文"
            : BasisRules.Reasons.FindFirstRefusal(applied with { Compared = null }) is not null ? $"“{basis.DescribeConditions()}”须先查明"
            : BasisRules.Choice.FindFirstRefusal(applied)?.Message.TrimEnd('。');
        return why is null ? "" : $"{why}，法律依据留待调查中选定。";
    }
}
