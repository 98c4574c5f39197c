using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>Nothing is seized twice (强制法 art 23).</summary>
internal static class SecondSeizure
{
    /// <summary>Refuses an item of this party that is held now, in any case and by any bureau of the installation.</summary>
    public static Task<Refusal?> CheckHeld(CaseWork work, IReadOnlyList<HeldThing> things) =>
        CheckAgainst(work.Db.Set<Seizure>().IgnoreQueryFilters().Where(one => one.InEffectAt != null && one.EndedOn == null), work, things);

    /// <summary>Also refuses an item whose seizure is approved. An approval is not public yet, so only seizures that the caller may see count.</summary>
    /// <param name="work">The current action.</param>
    /// <param name="things">What is to be seized.</param>
    /// <param name="ownId">Id of the seizure being checked, if it already exists.</param>
    public static async Task<Refusal?> CheckHeldOrApproved(CaseWork work, IReadOnlyList<HeldThing> things, string ownId = "") =>
        await CheckHeld(work, things)
        ?? await CheckAgainst(work.Db.Set<Seizure>().Where(one => one.State == SeizureState.Approved && one.Id != ownId), work, things);

    private static async Task<Refusal?> CheckAgainst(IQueryable<Seizure> seizures, CaseWork work, IReadOnlyList<HeldThing> things)
    {
        var (enterprise, party, division) = (work.Case.EnterpriseId, work.Case.Party.Name, work.Case.Division);
        var others = seizures.Where(one => enterprise != null ? one.EnterpriseId == enterprise : one.PartyName == party && one.Division == division);
        foreach (var other in await others.AsNoTracking().ToListAsync(work.Cancellation))
            if (things.FirstOrDefault(thing => other.RemainingThings().Any(thing.MayBeSameAs)) is { } duplicate)
                return Refusal.OfField(
                    "seized-already",
                    "things",
                    $"“{duplicate.Name}”已{(other.InEffectAt is null ? "另经批准" : $"由{other.Number}")}{other.Word}，不得重复查封（行政强制法第二十三条）。"
                        + "是另一件的，请在名称或者型号中写明区别。"
                );
        return null;
    }
}
