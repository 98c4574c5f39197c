namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>取样封存: taken out of the sampler and sealed.</summary>
internal sealed class TakeSample(Custody custody) : EntityAction<Sample, SampleStateMachine.Request>
{
    public override async Task<Refusal?> Execute(Sample entity, SampleStateMachine.Request request, UnitOfWork work)
    {
        if (UserInput.Optional(request.SealNo) is not { } seal)
            return Refusal.OfField("seal-missing", "sealNo", "取样时必须加封，请填写封条号。");
        entity.SealNo = seal;
        return await custody.AddStep(entity, request, work);
    }
}
