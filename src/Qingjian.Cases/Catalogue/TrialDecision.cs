using Qingjian.Cases.Guide;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Catalogue;

/// <summary>试出决定书: the decision of an invented case under one tier, even of a draft, with the minimum fine and every penalty that the tier orders
/// unconditionally.</summary>
internal static class TrialDecision
{
    // The invented base in yuan, for a fine that is calculated from an amount.
    private const decimal InventedBase = 1_000_000;

    /// <param name="code">The cause's code.</param>
    /// <param name="number">Its version, as <see cref="ReadCause.Handle"/> takes it.</param>
    /// <param name="basis">The zero-based index of the basis in the cause.</param>
    /// <param name="tier">The index of the tier in the basis.</param>
    public static async Task<Outcome<ReadPaper.PaperSheet>> Handle(
        string code,
        int? number,
        int? basis,
        int? tier,
        ReadCause read,
        MattersDb db,
        Rulebook book,
        CaseLaw law,
        Quotation quotation,
        IAgencies agencies,
        Clocks clocks,
        CancellationToken ct
    )
    {
        if (await read.BuildAnswer(code, number, ct) is not { } cause || cause.Entry.Bases.ElementAtOrDefault(basis ?? 0) is not { } row)
            return Refusal.NotFound;
        if (row.Tiers.ElementAtOrDefault(tier ?? 0) is not { } terms)
            return Refusal.NotFound;
        if (cause.Reading.Faults.Count > 0)
            return Refusal.Of("cause-unfinished", $"草案还有{cause.Reading.Faults.Count}处需补全或改正，完成后方可试生成决定书。");
        var day = Statutes.DayFor(db.Today, row.From, row.Until);
        var chosen = LawCandidate.Of(new Cause(cause.Entry, row, book.Rules[0]), terms, day);
        var choice = new LawChoice(chosen.ViolatedLaw.Length > 0 ? chosen : chosen with { ViolatedLaw = "由承办人填写的条款" }, [chosen], "", "", db.Now)
        {
            Counted =
                chosen.FineBaseName() is null ? null
                : terms.Fine!.UnitName() is null ? InventedBase
                : 1,
            Condition = terms.If is null ? null : "（此处写明认定这一情形的事实）",
        };
        var agency = await agencies.FindForDivision(db.Caller.DivisionCode, ct) ?? new("", "【机关名称】", "", "", "", "", "");
        var caseFile = SampleDecision.BuildSampleCase(agency, new(Warning: false, Fine: null, []), law, db);
        caseFile.SetViolation(new(1, code, cause.Entry.Name, chosen.Title ?? cause.Entry.Name, "某某路1号", day, day, day, HarmDone.None) { Law = choice });
        var penalty = OrderedPenalties.WithReferred(law, caseFile, BuildMinimumPenalty(caseFile, choice, law, db.Today), db.Today);
        caseFile.Notice = new("", penalty, HearingOffered: false, "", db.Now);
        var blocks = PenaltyDecision.Blocks(caseFile, [], penalty, "", [SampleDecision.HearingPlaceholder], clocks.Limits(db.Today), db.Today);
        var quoted = quotation.InsertQuotes(blocks, choice.Chosen.ViolatedLaw, chosen.PenaltyLaw, day);
        return ReadPaper.PaperSheet.Of(new(PaperCode.PenaltyDecision, agency.Name, "行政处罚决定书", Number: null, quoted));
    }

    private static Penalty BuildMinimumPenalty(Case caseFile, LawChoice choice, CaseLaw law, DateOnly today)
    {
        var kinds = OrderedPenalties
            .ListOrdered(law, caseFile, penalty: null, today)
            .Where(each => each.Penalty.By is null)
            .Select(each => each.Penalty.Kinds[0])
            .ToList();
        var range = choice.Chosen.GetTier().Fine is null ? null : choice.Range();
        return new(kinds.Contains(PenaltyKinds.Warning), range?.Min > 0 ? range.Min : range?.Max, [.. kinds.Except([PenaltyKinds.Warning])]);
    }
}
