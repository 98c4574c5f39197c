using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>公告领回 (DOC33N, 查封办法 art 21): a public notice, used if the party cannot be notified to collect the impounded items.</summary>
[Issues(PaperCode.SeizureClaimNotice)]
internal sealed class AnnounceClaim(CaseServices services) : SubProcedureAction<Seizure, AnnounceClaim.Request>(services)
{
    internal sealed record Request([FormField("无法通知的情况", MaxLength = 500)] string Reason, [FormField("公告的场所或媒体")] string Medium, long Version)
        : IRequest,
            IHasReason;

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            .. OnCase(CaseRules.Officers),
            new(
                "nothing-to-claim",
                "有须领回的扣押财物",
                "查封扣押办法第二十一条",
                it => it.Procedure.Kind != SeizureKind.Impounding,
                "就地查封没有须领回的财物，无需公告。"
            )
            {
                Hides = true,
            },
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        await work.StartClock(
            Seizure.Claim,
            work.Today,
            await work.Issue(PaperCode.SeizureClaimNotice, head => SeizurePapers.BuildClaimNotice(work, procedure, head))
        );
        work.AddHistory($"在{request.Medium.Trim()}公告领回");
        return null;
    }
}
