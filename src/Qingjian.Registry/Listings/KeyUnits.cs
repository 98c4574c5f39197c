using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Listings;

/// <summary>重点排污单位: sources on the yearly list, or tagged as such where a bureau maintains no list here. All queries for key units go through this
/// class.</summary>
internal static class KeyUnits
{
    /// <summary>The tag of key units. Filtering by it also finds the sources on the list.</summary>
    public const string Tag = "重点排污单位";

    /// <param name="db">Context of the caller.</param>
    /// <param name="on">The Beijing day for which key units are wanted; null for today.</param>
    public static IQueryable<Enterprise> Query(RegistryDb db, DateOnly? on = null)
    {
        var listed = QueryListings(db, on);
        return db.Enterprises.Where(e =>
            e.MergedInto == null && (listed.Any(l => l.EnterpriseId == e.Id) || EF.Functions.Like((string)(object)e.Tags, $"%\"{Tag}\"%"))
        );
    }

    /// <summary>The key units at the end of a year.</summary>
    public static IQueryable<Enterprise> Query(RegistryDb db, int year) => Query(db, new DateOnly(year, 12, 31));

    /// <summary>The entries of the yearly list alone.</summary>
    public static IQueryable<Listing> QueryListings(RegistryDb db, DateOnly? on = null)
    {
        var all = db.Listings.Where(l => l.List == "key-unit");
        return on is { } day
            ? all.Where(l => l.From <= day && (l.State == ListingState.Listed || l.State == ListingState.Removed && l.Until >= day))
            : all.Where(l => l.State == ListingState.Listed);
    }
}
