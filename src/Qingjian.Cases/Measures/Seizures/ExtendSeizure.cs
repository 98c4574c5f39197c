using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>延长期限 (DOC32, 强制法 art 25): by the head, before the term is over, once. The notice has to be served within the original term.</summary>
[Issues(PaperCode.SeizureExtension)]
internal sealed class ExtendSeizure(CaseServices services, MeasureLaw law, SeizureLaw facts) : SubProcedureAction<Seizure, LongerTerm>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    public override Refusal? StateRefusal(Seizure entity) => entity.State == SeizureState.Overdue ? entity.OverdueRefusal() : null;

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            new(
                "extended-once",
                "期限未延长过",
                "行政强制法第二十五条、查封扣押办法第十五条",
                it => it.Procedure.ExtendedOn is not null,
                "查封、扣押期限已经延长过一次，不得再次延长。请在期满前解除。"
            ),
            .. SeizureRules.MayGoOn,
            SeizureRules.BuildUncorrectedRule(facts),
            new("case-decided", "尚未作出处理决定，违法行为尚未改正", "行政强制法第二十七条、第二十八条", it =>
                ReleaseCall.Find(it.Case, it.Case.State, it.Procedure.BegunAt) is { } call && it.Procedure.ReleaseCall is not { Answered: true }
                    ? $"{call.Why}，不再需要查封、扣押的应当解除。如确有必要继续，请承办人核查后报请，由负责人先决定“维持”。"
                    : null
            ),
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, LongerTerm request, CaseWork work)
    {
        if (await work.Clocks.Extend(procedure.Id, Seizure.Term, work.Caller.Name, request.Reason.Trim(), work.Today, work.Cancellation) is { } why)
            return why;
        procedure.ServeExtensionBy = procedure.EndsOn;
        await procedure.SyncEndDate(work, law);
        (procedure.ExtendedOn, procedure.Report) = (work.Today, procedure.Application is null ? null : procedure.Report);
        await procedure.RecordIssue(work.Issue(PaperCode.SeizureExtension, head => SeizurePapers.BuildExtension(work, procedure, request, head)));
        work.AddHistory(
            $"延长期限至{BeijingTime.InChinese(procedure.EndsOn!.Value)}，通知书须在{BeijingTime.InChinese(procedure.ServeExtensionBy!.Value)}前送达"
        );
        return null;
    }
}
