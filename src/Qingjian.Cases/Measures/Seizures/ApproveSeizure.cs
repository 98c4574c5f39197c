using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>批准 (DOC29): beforehand, or within the hours after an emergency (查封办法 art 13).</summary>
[Issues(PaperCode.SeizureApproval)]
internal sealed class ApproveSeizure(CaseServices services, SeizureLaw law, FileStore files) : SubProcedureAction<Seizure, MeasureApproval>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            .. OnCase(ReleaseCall.CaseStands, SeizureRules.StillNeeded),
            SeizureRules.NotOverdue,
            new("seized-already", "未被本机关查封、扣押", "行政强制法第二十三条", async it =>
                it.Procedure.InEffectAt is null ? await SecondSeizure.CheckHeldOrApproved(it.Work, it.Procedure.Things) : null
            ),
            SecondSeizure.NotRepeated.For<ProcedureWork<Seizure>>(it => (it.Work, it.Procedure.Things)).When(it => it.Procedure.InEffectAt is null),
            .. SeizureRules.BuildGroundRules(law).Select(rule => rule.For<ProcedureWork<Seizure>>(IntendedSeizure.Of)),
            ReviewSeizure.RequireReview(law),
            SeizureRules.NotRejected,
            new(
                "not-deliberated",
                "案情重大或社会影响较大的，已经集体审议",
                "查封扣押办法第十条",
                it => it.Procedure is { Major: true, Deliberation: null },
                "本案案情重大或社会影响较大，查封、扣押须经集体审议决定。请先“登记集体审议”。"
            ),
        ];

    protected override Rule<ProcedureRequest<Seizure, MeasureApproval>>[] RequestRules =>
        MeasureApproval.BuildRules<Seizure>(Seizure.Backfill, "行政强制法第十九条、查封扣押办法第十三条");

    protected override async Task<Refusal?> Execute(Seizure procedure, MeasureApproval request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        procedure.AddFiles(stored);
        await work.Issue(PaperCode.SeizureApproval, _ => SeizurePapers.BuildApproval(work, procedure, request.DescribeOpinion()));
        var approvedAt = await request.EndClock(procedure, work, Seizure.Backfill);
        (procedure.ApprovedAt, procedure.State) = (approvedAt, procedure.InEffectAt is null ? SeizureState.Approved : SeizureState.Seized);
        return null;
    }
}
