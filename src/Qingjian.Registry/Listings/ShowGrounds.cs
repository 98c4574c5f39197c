using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Listings;

/// <summary>What whoever decides on an entry of a list has to know: each ground that keeps sources off it, and what stands against this one.</summary>
internal static class ShowGrounds
{
    /// <param name="Name">Chinese name of the ground.</param>
    /// <param name="Days">How far back it counts.</param>
    /// <param name="Deeds">On record; none speaks for the source.</param>
    internal sealed record View(string Name, int Days, IReadOnlyList<Deed> Deeds);

    public static async Task<Outcome<List<View>>> Handle([ById<RegistryDb>] Listings.Listing listing, RegistryDb db, ListLaw law, Grounds grounds, CancellationToken ct) => (List<View>)(law.Find(listing.List) is { } list
                ? [.. (await grounds.Of(list, listing.EnterpriseId!, db.Today, ct)).Select(each => new View(each.Ground.Name, each.Ground.Days, each.Deeds))]
                : []);
}
