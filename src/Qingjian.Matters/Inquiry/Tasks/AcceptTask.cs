namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>接受 by one of the two officers.</summary>
internal sealed class AcceptTask(MattersDb db) : EntityAction<FieldTask, EmptyRequest>
{
    private Rule<(FieldTask Task, UnitOfWork Work)>[] Rules =>
        [
            TaskRules.OfCrew,
            .. TaskRules.StepRules,
            new("officer-recused", "承办人没有对该企业申报回避", "行政处罚法第四十三条", async it =>
                (await db.ListStandingRecusals(it.Task.EnterpriseId, it.Work.Cancellation)).FindRecusedOfficer(it.Task) is { } recusal
                    ? $"{recusal.Name}已申报对该企业回避，请派发人改派。"
                    : null
            ),
        ];

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check((entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, EmptyRequest request, UnitOfWork work)
    {
        work.AddHistory("接受任务");
        return Task.FromResult<Refusal?>(null);
    }
}
