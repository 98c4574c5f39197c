using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Listings;

/// <summary>重点排污单位: on the yearly list, or tagged as such where a bureau keeps no list here. Everybody who asks for key units asks here.</summary>
internal static class KeyUnits
{
    /// <summary>The tag. Who stands on the list is found by it too.</summary>
    public const string Tag = "重点排污单位";

    /// <param name="db">Context of the caller.</param>
    /// <param name="on">Who was one on that Beijing day; null for those of today.</param>
    public static IQueryable<Enterprise> Of(RegistryDb db, DateOnly? on = null)
    {
        var listed = Listed(db, on);
        return db.Enterprises.Where(e =>
            e.MergedInto == null && (listed.Any(l => l.EnterpriseId == e.Id) || EF.Functions.Like((string)(object)e.Tags, $"%\"{Tag}\"%"))
        );
    }

    /// <summary>Who was one at the end of a year.</summary>
    public static IQueryable<Enterprise> Of(RegistryDb db, int year) => Of(db, new DateOnly(year, 12, 31));

    /// <summary>The entries of the yearly list alone.</summary>
    public static IQueryable<Listing> Listed(RegistryDb db, DateOnly? on = null)
    {
        var all = db.Listings.Where(l => l.List == "key-unit");
        return on is { } day
            ? all.Where(l => l.From <= day && (l.State == ListingState.Listed || l.State == ListingState.Removed && l.Until >= day))
            : all.Where(l => l.State == ListingState.Listed);
    }
}
