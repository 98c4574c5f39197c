namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>更正: the sample takes all three steps again. Its report holds until the next is signed.</summary>
internal sealed class CorrectLabReport : EntityAction<LabSample, ReasonRequest>
{
    public override Task<Refusal?> Execute(LabSample entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Correction = UserInput.Text(request.Reason);
        return Task.FromResult<Refusal?>(null);
    }
}
