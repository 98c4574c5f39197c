namespace Qingjian.Insight.Disclosure;

/// <summary>A head finds that there is no ground to hold the decision back, or none any more: it stands where it stood before.</summary>
internal sealed class EndWithholding : ActOn<Publication, Reasoned>
{
    public override Task<bool> Useful(Publication thing, Work work) => Task.FromResult(thing.FellOn is null);

    public override Task<Refusal?> Not(Publication thing, Work work) => Task.FromResult(thing.Fell());

    public override Task<Refusal?> Do(Publication thing, Reasoned ask, Work work)
    {
        (thing.WithheldFor, thing.WithheldReason, thing.WithheldAskedBy) = (null, null, null);
        if (thing.WithdrawnAt is not null)
            thing.State = PublicationState.Withdrawn;
        work.Tell(new PublicationMoved(thing.Id));
        return Task.FromResult<Refusal?>(null);
    }
}
