namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>弃样, with the reason.</summary>
internal sealed class DiscardSample(Custody custody) : EntityAction<Sample, SampleStateMachine.Request>
{
    public override async Task<Refusal?> Execute(Sample entity, SampleStateMachine.Request request, UnitOfWork work)
    {
        if (UserInput.Optional(request.Note) is null)
            return Refusal.OfField("reason-missing", "note", "请填写弃样的原因。");
        return await custody.AddStep(entity, request, work);
    }
}
