namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>实验室接收. A seal number that differs from the original is not refused but has to be explained, because the laboratory records what it actually
/// saw.</summary>
internal sealed class ReceiveSample(Custody custody) : EntityAction<Sample, SampleStateMachine.Request>
{
    public override async Task<Refusal?> Execute(Sample entity, SampleStateMachine.Request request, UnitOfWork work)
    {
        if (UserInput.Optional(request.SealNo) is not { } seal)
            return Refusal.OfField("seal-missing", "sealNo", "请填写接收时看到的封条号。");
        if (seal != entity.SealNo && UserInput.Optional(request.Note) is null)
            return Refusal.OfField("seal-differs", "note", $"接收时的封条号与取样时的（{entity.SealNo}）不同，请在备注中说明原因。");
        return await custody.AddStep(entity, request, work);
    }
}
