using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>The reasons for which a seizure can still be needed. An unpaid fine is none.</summary>
internal enum SeizureNeed
{
    [Label("违法排污行为尚未改正")]
    Uncorrected,

    [Label("证据仍有可能灭失或者被隐匿")]
    Evidence,

    [Label("财物依法须没收、销毁或者随案移送")]
    Disposal,
}

/// <summary>维持 (查封办法 art 19): after the officers' check. A party that applied is answered in writing (DOC33K).</summary>
[Issues(PaperCode.SeizureUpheld)]
internal sealed class UpholdSeizure(CaseServices services, SeizureLaw facts) : SubProcedureAction<Seizure, UpholdSeizure.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("仍须查封、扣押的原因", Hint = "均不属于的，应当解除；罚款未缴不是原因")] SeizureNeed? Need,
        [FormField("意见和理由", MaxLength = 2000)] string Reason,
        [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
    ) : IHasApprovalItems, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    public override Refusal? StateRefusal(Seizure entity) => entity.State == SeizureState.Overdue ? entity.OverdueRefusal() : null;

    protected override Task<bool> IsOffered(Seizure procedure, CaseWork work) => Task.FromResult((procedure.Application ?? procedure.Report) is not null);

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            .. SeizureRules.MayGoOn,
            SeizureRules.BuildUncorrectedRule(facts),
            new(
                "not-checked",
                "承办人已经核查并报请决定",
                "查封扣押办法第十九条",
                it => it.Procedure.Report is null,
                "须先组织核查，再决定是否维持。请承办人核查后报请决定。"
            ),
        ];

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [new("violation-ended", "维持的原因与案卷相符", "行政强制法第二十八条", it => it.Request.Need switch
                {
                    SeizureNeed.Uncorrected when ReleaseCall.IsCorrected(it.Case) => "复查已认定违法行为改正，不能以尚未改正为由维持。",
                    SeizureNeed.Evidence when it.Case.Decision is not null => "本案已经作出决定，不再需要为保全证据而查封、扣押，应当解除。",
                    _ => null,
                }) { Field = "need" }];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        if (procedure.Application is not null)
            await procedure.RecordIssue(work.Issue(PaperCode.SeizureUpheld, head => SeizurePapers.BuildUpholding(work, procedure, request, head)));
        (procedure.Application, procedure.Report) = (null, null);
        procedure.ReleaseCall = ReleaseCall.Find(work.Case, work.Case.State, procedure.BegunAt) is { } call ? call with { Answered = true } : null;
        await work.EndClock(Seizure.Check, "维持");
        return null;
    }
}
