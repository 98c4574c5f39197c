using Qingjian.Registry.Law;

namespace Qingjian.Registry.Listings;

/// <summary>Removes sources whose term on a list is over, whose conditions no longer hold, or that are listed twice because two files were merged.</summary>
[Job("污染源名单到期移出")]
internal sealed class WatchListings(RegistryDb db, ListLaw law, Grounds grounds, Workflow<Listing> workflow) : IRecurringJob
{
    /// <summary>The removal reason of a source whose term on a list ran out.</summary>
    internal const string ExpiredReason = "期限届满";

    public Task Run(CancellationToken ct) => ExpelIneligible(db.Listings, ct);

    /// <summary>Checks the given entries immediately and removes those that no longer qualify.</summary>
    public async Task ExpelIneligible(IQueryable<Listing> entries, CancellationToken ct)
    {
        var today = db.Today;
        var listed = await entries.AsNoTracking().Where(l => l.State == ListingState.Listed).ToListAsync(ct);
        var reasonsById = listed.Where(l => l.Until < today).ToDictionary(l => l.Id, _ => ExpiredReason);
        // The entry that lasts longest stays.
        foreach (var same in listed.Where(l => !reasonsById.ContainsKey(l.Id)).GroupBy(l => (l.EnterpriseId, l.List, l.Category, l.Year)))
        foreach (var duplicate in same.OrderByDescending(l => l.Until).ThenBy(l => l.Id, StringComparer.Ordinal).Skip(1))
            reasonsById[duplicate.Id] = "档案合并后重复列入";
        foreach (var same in listed.Where(l => !reasonsById.ContainsKey(l.Id)).GroupBy(l => l.List))
        {
            if (law.Find(same.Key) is not { Grounds.Count: > 0 } list)
                continue;
            var groundsFound = await grounds.FindFirstGrounds(list, [.. same.Select(l => l.EnterpriseId!).Distinct()], today, ct);
            foreach (var one in same)
                if (groundsFound.TryGetValue(one.EnterpriseId!, out var ground))
                    reasonsById[one.Id] = ground;
        }
        await workflow.RunOnEach<ExpelListing, ExpelListing.Why>(reasonsById.Keys, listing => new(reasonsById[listing.Id]), ct);
    }
}
