using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Transfers;

/// <summary>恢复办理 (衔接办法 arts 16, 17): the case came back before it was closed, and goes on where it stood.</summary>
internal sealed class ResumeAfterTransfer(CaseServices services) : CaseAction<ReasonRequest>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "still-taken-over",
                "案件已经退回",
                $"{TransferLaw.LinkageMeasures}第十六条",
                async it => (await it.SubProcedures()).OfType<Transfer>().Any(transfer => transfer.IsTakenOver()),
                "案件仍由受移送的机关办理，退回以后才能恢复办理。"
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, ReasonRequest request)
    {
        var stateBefore = await work
            .Db.Steps.Where(step => step.ObjectId == work.Case.Id && step.Kind == $"case.{EndByTransfer.Name}")
            .OrderByDescending(step => step.Position)
            .Select(step => step.FromState)
            .FirstAsync(work.Cancellation);
        (work.Case.State, work.Case.Closing) = (Enum.Parse<CaseState>(stateBefore!), null);
        return null;
    }
}
