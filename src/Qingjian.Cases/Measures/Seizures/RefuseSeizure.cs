using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>不予实施 (DOC29). A mandatory seizure may be omitted only on a ground of 查封办法 art 6, because its own ground is unfounded, or because the law
/// stands in its way. Items seized in an emergency are released at once (art 13).</summary>
[Issues(PaperCode.SeizureApproval, PaperCode.SeizureRelease)]
internal sealed class RefuseSeizure(CaseServices services, MeasureLaw law) : SubProcedureAction<Seizure, RefuseSeizure.Request>(services)
{
    /// <param name="Reason">Why.</param>
    /// <param name="Version">Version shown.</param>
    /// <param name="ExemptionId">A ground of <c>law/measures</c> for omitting the seizure.</param>
    /// <param name="Unfounded">The ground that the officers named does not hold.</param>
    /// <param name="Items">The ticked review items.</param>
    internal sealed record Request(
        [FormField("理由", MaxLength = 2000)] string Reason,
        long Version,
        [FormField("可以不予实施的情形", Optional = true)] string? ExemptionId = null,
        [FormField("所报情形不成立", Optional = true)] bool Unfounded = false,
        [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
    ) : IHasApprovalItems, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [
            new(
                "seizure-required",
                "应当实施的情形，有可以不予实施的法定情形，或所报情形不成立",
                "查封扣押办法第四条、第六条",
                async it =>
                    law.On(it.Today).Find(GroundFor.Exemption, it.Request.ExemptionId) is null
                    && (
                        it.Request.ExemptionId is not null
                        || (it.Procedure.Required && !it.Request.Unfounded && await DescribeObstacle(it.Procedure, it.Work) is null)
                    ),
                "本情形应当实施查封、扣押（查封扣押办法第四条）；属于第六条所列情形的才可以不予实施，请选择，或确认所报情形不成立。"
            )
            {
                Field = "exemptionId",
            },
        ];

    // Says why the seizure cannot be approved or carried out, whatever its ground; null if it can.
    private static async Task<string?> DescribeObstacle(Seizure procedure, CaseWork work)
    {
        var isPending = procedure.InEffectAt is null;
        if (isPending && await SecondSeizure.CheckHeldOrApproved(work, procedure.Things, procedure.Id) is not null)
            return "清单中有已经查封、扣押或者已经批准查封、扣押的对象，依据《行政强制法》第二十三条不予实施。";
        if (isPending && await SecondSeizure.NotRepeated.Check((work, procedure.Things)) is not null)
            return "清单中有已因同一违法行为查封、扣押过的对象，依据《行政强制法》第二十五条不予实施。";
        if (await MeasureApproval.IsTooLate(procedure, work, Seizure.Backfill))
            return "未在法定期限内补办批准手续，不予实施。";
        return ReleaseCall.Find(work.Case, work.Case.State, procedure.BegunAt) is { } call ? $"{call.Why}，不予实施。"
            : procedure.Deliberation is { Agreed: false } ? "集体审议没有过半数同意，不予实施。"
            : procedure.Review is { Founded: false } ? "经法制审核，所报情形不成立，不予实施。"
            : null;
    }

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        var exemption = law.On(work.Today).Find(GroundFor.Exemption, request.ExemptionId);
        var groundText =
            exemption is not null ? $"属于“{exemption.Text}”，依据{CaseText.FormatArticle(exemption.Article)}不予实施。"
            : request.Unfounded ? "所报情形不成立，不予实施。"
            : await DescribeObstacle(procedure, work) ?? "不予实施。";
        await work.Issue(PaperCode.SeizureApproval, _ => SeizurePapers.BuildApproval(work, procedure, groundText + request.Reason.Trim()));
        work.AddHistory(groundText.TrimEnd('。'));
        procedure.State = procedure.InEffectAt is null ? SeizureState.Dropped : SeizureState.Released;
        if (procedure.InEffectAt is not null)
            await ReleaseSeizure.Lift(procedure, work, "该措施未获本机关负责人批准。", "行政强制法第19条");
        return null;
    }
}
