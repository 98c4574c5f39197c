using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>审核.</summary>
internal sealed class ReviewLabSample(IInstrumentRegister register) : LabStep(register)
{
    public override Task<Refusal?> Execute(LabSample entity, EmptyRequest request, UnitOfWork work)
    {
        entity.Review = CreateSignoff(work);
        return Task.FromResult<Refusal?>(null);
    }
}
