namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>交接: somebody else holds it from now on.</summary>
internal sealed class HandOverSample(Custody custody) : EntityAction<Sample, SampleStateMachine.Request>
{
    public override async Task<Refusal?> Execute(Sample entity, SampleStateMachine.Request request, UnitOfWork work)
    {
        if (UserInput.Optional(request.To) is null)
            return Refusal.OfField("to-missing", "to", "请填写接样人的姓名和单位。");
        return await custody.AddStep(entity, request, work);
    }
}
