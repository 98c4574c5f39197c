namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>督办: the task stands in the box of that name of whoever has it.</summary>
internal sealed class UrgeTask : ActOn<FieldTask, Reasoned>
{
    public override Task<Refusal?> Do(FieldTask entity, Reasoned ask, Work work)
    {
        entity.Urged++;
        entity.UrgedAt = work.Now;
        work.Say("督办任务");
        return Task.FromResult<Refusal?>(null);
    }
}
