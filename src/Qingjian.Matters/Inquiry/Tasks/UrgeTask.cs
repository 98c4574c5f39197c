namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>督办: the task appears in the 督办 box of whoever is handling it.</summary>
internal sealed class UrgeTask : EntityAction<FieldTask, ReasonRequest>
{
    public override Task<Refusal?> Execute(FieldTask entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Urged++;
        entity.UrgedAt = work.Now;
        work.AddHistory("督办任务");
        return Task.FromResult<Refusal?>(null);
    }
}
