using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>Nothing is seized twice at a time (强制法 art 23), or again for the same violation (art 25).</summary>
internal static class SecondSeizure
{
    public static readonly Rule<(CaseWork Work, IReadOnlyList<HeldThing> Things)> NotRepeated = new(
        "seized-before",
        "同一对象没有因同一违法行为查封、扣押过",
        "行政强制法第二十五条",
        async it =>
            RepeatedMeasure.FindRepeated(it.Work.Case, it.Things, await ListEarlierHolds(it.Work)) is { } hold
                ? $"“{hold.Thing.Name}”已由{hold.Number}查封、扣押过，不得因同一违法行为再次实施以变相延长期限。如解除以后又有违法行为，请先“增列违法行为”或另行立案；如为另一件物品，请在型号中写明区别。"
                : null
    );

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

    private static async Task<List<RepeatedMeasure.EarlierHold>> ListEarlierHolds(CaseWork work) =>
        [
            .. from earlier in await RepeatedMeasure.ListEarlier<Seizure>(work)
            let wasDisapproved = earlier.ApprovedAt is null && earlier.EndedOn < earlier.EndsOn
            from list in earlier.Releases.Select(part => (part.Things, On: (DateOnly?)part.On)).Append((Things: earlier.RemainingThings(), On: earlier.EndedOn))
            where list.On is not null
            from thing in list.Things
            select new RepeatedMeasure.EarlierHold(thing, earlier.Number, list.On, wasDisapproved),
        ];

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
                        + "如为另一件物品，请在名称或型号中写明区别。"
                );
        return null;
    }
}
