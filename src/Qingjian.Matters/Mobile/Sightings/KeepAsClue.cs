namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>The sighting will produce no record, so what was seen goes to the initial review like any clue.</summary>
internal sealed class KeepAsClue(SightedClue clues) : EntityAction<Sighting, ReasonRequest>
{
    public override async Task<Refusal?> Execute(Sighting entity, ReasonRequest request, UnitOfWork work)
    {
        work.Create(await clues.Make(entity, work.Cancellation), "register", SightedClue.FirstHistoryText);
        return null;
    }
}
