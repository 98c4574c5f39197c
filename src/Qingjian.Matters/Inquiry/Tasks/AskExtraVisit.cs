namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>申请超频次检查, with the lawful reason; somebody else approves it.</summary>
internal sealed class AskExtraVisit(VisitBudget budget) : EntityAction<FieldTask, ReasonRequest>
{
    public override async Task<bool> IsOffered(FieldTask entity, UnitOfWork work) =>
        entity.ExtraReason is null && await budget.CheckCap(entity, work.Today, work.Cancellation) is not null;

    private Rule<(FieldTask Task, UnitOfWork Work)>[] Rules =>
        [
            new("visit-within-cap", "达到年度检查上限，尚未申请", "", async it =>
                await IsOffered(it.Task, it.Work) ? null : "未达到年度检查上限，或已经申请，无需再申请。"
            ),
        ];

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check((entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.ExtraReason, entity.ExtraAskedBy) = (request.Reason.Trim(), work.Caller.PersonId);
        return Task.FromResult<Refusal?>(null);
    }
}
