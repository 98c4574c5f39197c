using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.RecordedSteps;

namespace Qingjian.Cases.Ordinary.Rounds;

/// <summary>What an earlier notice or a revoked decision forbids in a later round.</summary>
internal sealed class RoundRules(PenaltyRules penalties)
{
    /// <summary>The penalty does not rise after a plea, a review or a suit unless the file shows another cause.</summary>
    public Rule<Proposal> NotHeavier =>
        new("heavier-than-before", "当事人申辩、听证、复议或起诉以后，没有新的事实和证据的，不加重处罚", "行政处罚法第四十五条第二款", async it =>
        {
            foreach (var (source, round) in await ListExceededRounds(it.Work, it.Penalty))
                if (!await HasOtherCause(it, source, round))
                    return $"{DescribeRound(round)}，没有新的事实和证据的，不得加重处罚。如确有新的违法事实，请先“登记证据”并“认定违法事实”。{NewEvidence.Advice}";
            return null;
        });

    /// <summary>The same decision may be made again only if the first was undone for a procedural fault.</summary>
    public Rule<Proposal> NotRepeated =>
        new("same-decision", "被复议机关、法院撤销的，不以同一事实和理由作出基本相同的决定", "行政复议法第六十四条、行政诉讼法第七十一条", async it =>
        {
            foreach (var (source, undone) in await ListFaultedDecisions(it.Work))
                if (!await IsMended(it, source, undone))
                    return $"{undone.Decision.Number}因{undone.Ground.InChinese()}被{undone.How.InChinese()}，不得以同一事实和理由作出基本相同的决定。"
                        + DescribeRemedy(undone.Ground);
            return null;
        });

    /// <summary>The doubts for legal review: whether the new evidence really carries a heavier penalty, or mends a revoked decision.</summary>
    public static async Task<IEnumerable<string>> ListDoubts(CaseWork work, Penalty proposed) =>
        [
            .. from each in await ListExceededRounds(work, proposed)
            select $"{DescribeRound(each.Round)}，本次建议的处罚更重。请核对加重的部分确有新的事实、证据或法定依据，与当事人的申辩和救济无关。",
            .. from each in await ListFaultedDecisions(work)
            select $"{each.Undone.Decision.Number}因{each.Undone.Ground.InChinese()}被{each.Undone.How.InChinese()}。请核对其中指出的问题已经纠正。",
            .. from source in await CaseOnAct.ListFor(work)
            from answer in source.Case.ListRoundsOfParty().SelectMany(round => round.ListAnswers())
            where answer is { Accepted: true, Partly: not true } && PardonGrounds.SaysNoFault(answer.Argument)
            select "此前已经采纳当事人没有主观过错的意见。请核对重新调查的证据足以推翻该意见，或该意见只涉及不再处罚的行为。",
            .. from each in await CaseOnAct.ListFor(work)
            let why = each.Case.ExplainEarlierReviewNeed()
            where each.Case.Id != work.Case.Id && why is not null
            select $"同一行为曾经另案办理（{each.Case.Number}），该案须经法制审核：{why}。请一并核对该案的材料。",
        ];

    private static async Task<IEnumerable<(CaseOnAct Source, UndoneDecision Undone)>> ListFaultedDecisions(CaseWork work) =>
        from source in await CaseOnAct.ListFor(work)
        from undone in source.Case.Undone
        where undone is { By: not UndoneBy.Agency, How: not UndoneHow.Changed, Ground: not UndoneGround.Procedure, Decision.NoPenalty: false }
        select (source, undone);

    // The amount of a daily fine follows from the days, so nobody can raise it.
    private static async Task<IEnumerable<(CaseOnAct Source, EarlierRound Round)>> ListExceededRounds(CaseWork work, Penalty proposed) =>
        from source in await CaseOnAct.ListFor(work)
        from round in source.Case.ListRoundsOfParty()
        where work.Case.Daily is null && (round.Pleaded || round.Contested) && IsHeavier(work.Case, proposed, round)
        select (source, round);

    // Violations may have been dropped or added since, so their fines are compared by cause and not by position.
    private static bool IsHeavier(Case caseFile, Penalty proposed, EarlierRound round)
    {
        if (round.FindToldPenalty() is not { } told)
            return false;
        var toldFines = round.Causes.Index().ToLookup(each => each.Item, each => told.FineFor(each.Index + 1) ?? Money.Zero);
        // A change of the decision may have stated only the total.
        var knowsShares = toldFines.SelectMany(fines => fines).Sum() == (told.Fine ?? Money.Zero);
        return CaseGuards.IsHeavier(proposed with { Parts = null }, told)
            || (
                knowsShares
                && caseFile
                    .Violations()
                    .GroupBy(one => one.CauseCode)
                    .Any(same => toldFines.Contains(same.Key) && same.Sum(one => proposed.FineFor(one.Number) ?? Money.Zero) > toldFines[same.Key].Sum())
            );
    }

    private static string DescribeRemedy(UndoneGround ground) =>
        ground switch
        {
            UndoneGround.Evidence => $"请退回调查，补充证明违法行为的证据，或只认定已有证据的部分。{NewEvidence.Advice}",
            UndoneGround.BeyondPower or UndoneGround.NoAuthority =>
                "降低数额或补充证据不能弥补没有职权。请改用本机关有权适用的依据、删去越权的处罚种类或报请指定管辖；如均不可行，请移送有权机关。",
            _ => "请退回调查，补充证据、改正依据，或重新裁量。",
        };

    private static string DescribeRound(EarlierRound round) =>
        round.Decision is { } decision
            ? $"{decision.Number}的处罚是{CaseText.PenaltyLine(decision.Penalty)}，{(round.Contested ? "经复议或诉讼被纠正" : "当事人曾经申辩或要求听证")}"
            : $"此前告知的处罚是{CaseText.PenaltyLine(round.Notice!.Penalty)}，当事人随后申辩或要求听证";

    private async Task<bool> HasOtherCause(Proposal it, CaseOnAct source, EarlierRound round)
    {
        var since = round.Decision?.At ?? round.Notice!.IssuedAt;
        return HasDefiedOrderSince(it.Case, round.Decision?.On ?? BeijingTime.DayOf(since))
            || IsMinimumOfNewBasis(it, round)
            || (it.Case.AllFacts() != round.Facts && await HasNewEvidence(it.Work, source, since));
    }

    private static bool HasDefiedOrderSince(Case caseFile, DateOnly day) =>
        caseFile.Orders().Exists(order => order.ReinspectedOn > day && order.Finding is ReinspectionFinding.Continuing or ReinspectionFinding.Refused);

    // A wrong article has to be replaced even if the right one begins at a higher fine, or orders a further kind of penalty.
    private static bool IsMinimumOfNewBasis(Proposal it, EarlierRound round) =>
        it.Case.BasisKey() != round.BasisKey
        && it.Case.Violations().Count <= round.Causes.Count
        && (it.Penalty.Fine ?? Money.Zero)
            <= Money.Max(round.FindToldPenalty()!.Fine ?? Money.Zero, it.Case.PunishedViolations(it.Penalty).Sum(one => one.Law?.Range()?.Min ?? Money.Zero));

    // Evidence that was too little for the old facts may suffice for a part of them.
    private async Task<bool> IsMended(Proposal it, CaseOnAct source, UndoneDecision undone)
    {
        if (undone.Ground is UndoneGround.BeyondPower or UndoneGround.NoAuthority)
            return undone.BasisKey != it.Case.BasisKey()
                || undone.Decision.Penalty.Other.Except(it.Penalty.Other).Any()
                || (await it.Work.ListSteps(Jurisdiction.DesignatedHere)).Exists(step => step.ActOn >= undone.Decision.On);
        var isLighter = CaseGuards.IsHeavier(undone.Decision.Penalty, it.Penalty);
        var isChanged =
            undone.Ground == UndoneGround.Evidence ? isLighter && undone.Facts != it.Case.AllFacts() : isLighter || undone.BasisKey != it.Case.BasisKey();
        return isChanged || await HasNewEvidence(it.Work, source, undone.Decision.At);
    }

    private async Task<bool> HasNewEvidence(CaseWork work, CaseOnAct source, DateTimeOffset since) =>
        NewEvidence.Exists(await work.LoadEvidence(), await penalties.LoadProofs(work), [.. source.Evidence.Where(piece => piece.AddedAt <= since)]);
}
