namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>说明缺项: why items that were asked for have no result. The report prints it.</summary>
internal sealed class ExplainOmission : ActOn<LabSample, Reasoned>
{
    public override Task<bool> Useful(LabSample thing, Work work) => Task.FromResult(thing.Missing() is not null);

    public override Task<Refusal?> Do(LabSample thing, Reasoned ask, Work work)
    {
        if (thing.Missing() is not { } items)
            return Task.FromResult<Refusal?>(Refusal.Of("lab-complete", "待测项目都已有结果，请直接提交审核。"));
        thing.Omission = Typed.Text(ask.Reason);
        work.Say($"说明缺项：{items}");
        return Task.FromResult<Refusal?>(null);
    }
}
