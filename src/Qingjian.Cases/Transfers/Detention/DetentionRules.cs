using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Cases.Transfers.Crime;
using Qingjian.Cases.Transfers.Demands;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>What has to hold of a case from the proposal of a transfer for detention until its delivery.</summary>
internal sealed class DetentionRules(TransferLaw law, CaseLaw causes, ICrimeHints hints)
{
    public const string Scope = $"{TransferLaw.DetentionMeasures}第二条";

    /// <summary>The rules about the case: its penalty is decided and stands, and the act is no crime.</summary>
    public Rule<CaseWork>[] OfCase =>
        [
            Falls.PenaltyRemains with
            {
                Article = Scope,
            },
            new(
                "penalty-gone",
                "处罚决定被撤销的，已经重新作出",
                Scope,
                it => it.Case is { Decision: null, Undone.Count: > 0 },
                "处罚决定已被撤销，重新作出处罚决定后才能移送行政拘留。"
            ),
            ResultChanges.NotHeld,
            new(
                "is-crime",
                "没有作为涉嫌犯罪移送",
                Scope,
                async it => (await it.SubProcedures()).Any(procedure => procedure is CrimeTransfer crime && crime.IsStanding()),
                "本案已作为涉嫌犯罪移送；尚不构成犯罪的才移送行政拘留。"
            ),
            new("transfer-demanded", "检察院没有建议移送涉嫌犯罪", TransferDemand.Article, async it =>
                (await TransferDemand.FindOpen(it))?.RefuseStep("以行政拘留代替")
            ),
            CaseRules.RequireNoOpenHint(hints) with
            {
                Article = Scope,
            },
            new("before-decision", "已经作出处罚决定", Scope, it => it.Case.Decision is null, "尚未作出处罚决定。请在处罚决定作出后移送行政拘留。"),
        ];

    /// <summary>The rules for the approval and the delivery, because the file may have changed since the proposal.</summary>
    public Rule<ProcedureWork<DetentionTransfer>>[] OfTransfer =>
        [
            .. OfCase.Select(rule => rule.For<ProcedureWork<DetentionTransfer>>(it => it.Work)),
            new(
                "no-ground",
                "本案目前认定的违法行为仍属于移送的情形",
                $"{TransferLaw.PenaltyMeasures}第十七条",
                it => !ProposeDetention.ListGrounds(law, causes, it.Case).Any(ground => ground.Name == it.Procedure.Ground),
                "本案目前认定的违法行为不属于提请时所选的情形。请局领导“不批准移送”。"
            ),
        ];
}
