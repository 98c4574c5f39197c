namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>说明缺项: why items that were asked for have no result. The report prints it.</summary>
internal sealed class ExplainOmission : EntityAction<LabSample, ReasonRequest>
{
    public override Task<bool> IsOffered(LabSample entity, UnitOfWork work) => Task.FromResult(entity.DescribeMissingItems() is not null);

    public override Task<Refusal?> Execute(LabSample entity, ReasonRequest request, UnitOfWork work)
    {
        if (entity.DescribeMissingItems() is not { } items)
            return Task.FromResult<Refusal?>(Refusal.Of("lab-complete", "待测项目均已有结果，请直接提交审核。"));
        entity.Omission = UserInput.Text(request.Reason);
        work.AddHistory($"说明缺项：{items}");
        return Task.FromResult<Refusal?>(null);
    }
}
