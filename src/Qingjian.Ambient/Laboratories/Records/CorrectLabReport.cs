namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>更正: the sample goes through analysis, review and signing again. Its report stays valid until the next one is signed.</summary>
internal sealed class CorrectLabReport : EntityAction<LabSample, ReasonRequest>
{
    public override Task<Refusal?> Execute(LabSample entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Correction = UserInput.Text(request.Reason);
        return Task.FromResult<Refusal?>(null);
    }
}
