using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Listings;

/// <summary>Shows the reviewer of a listing each ground that bars sources from the list, with the deeds on record against this source.</summary>
internal static class ShowGrounds
{
    /// <param name="Name">Chinese name of the ground.</param>
    /// <param name="Days">How many days back the ground is looked for.</param>
    /// <param name="Deeds">The deeds on record; an empty list is in the source's favour.</param>
    internal sealed record View(string Name, int Days, IReadOnlyList<Deed> Deeds);

    public static async Task<Outcome<List<View>>> Handle(
        [ById<RegistryDb>] Listings.Listing listing,
        RegistryDb db,
        ListLaw law,
        Grounds grounds,
        CancellationToken ct
    ) =>
        (List<View>)(
            law.Find(listing.List) is { } list
                ?
                [
                    .. (await grounds.ListDeedsByGround(list, listing.EnterpriseId!, db.Today, ct)).Select(each => new View(
                        each.Ground.Name,
                        each.Ground.Days,
                        each.Deeds
                    )),
                ]
                : []
        );
}
