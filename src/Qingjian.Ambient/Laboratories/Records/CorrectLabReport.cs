namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>更正: the sample takes all three steps again. Its report holds until the next is signed.</summary>
internal sealed class CorrectLabReport : ActOn<LabSample, Reasoned>
{
    public override Task<Refusal?> Do(LabSample entity, Reasoned ask, Work work)
    {
        entity.Correction = Typed.Text(ask.Reason);
        return Task.FromResult<Refusal?>(null);
    }
}
