using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Transfers.Crime;

namespace Qingjian.Cases.Transfers;

/// <summary>移送后不再处罚 (办法30 arts 53, 77): another authority has the case, and the head finds nothing left to decide. Closing comes next.</summary>
internal sealed class EndByTransfer(CaseServices services, ICrimeHints hints) : CaseAction<Ticked>(services)
{
    public const string Name = "end-by-transfer";

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override async Task<bool> IsOffered(CaseWork work) =>
        (await work.SubProcedures()).Any(procedure => procedure is Transfer { DeliveredAt: not null });

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "not-taken-over",
                "公安机关已经立案，或者受移送的机关已经接收",
                $"{TransferLaw.PenaltyMeasures}第七十七条第五项",
                async it => !(await it.SubProcedures()).OfType<Transfer>().Any(transfer => transfer.IsTakenOver()),
                "公安机关立案，或受移送的机关接收以后，才能以移送结束本案。"
            ),
            CaseRules.RequireNoOpenHint(hints),
        ];

    // While the police have the case, the decision deadline is paused rather than ended, because the case may be returned until it is closed.
    protected override async Task<Refusal?> Execute(CaseWork work, Ticked request)
    {
        var crime = (await work.SubProcedures()).OfType<CrimeTransfer>().FirstOrDefault(procedure => procedure.IsTakenOver());
        if (crime is null or { State: CrimeState.Convicted })
            await work.EndClock("decision", crime is null ? "已移送其他机关" : "已移送并判决");
        return null;
    }
}
