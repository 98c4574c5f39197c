using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Sites;

/// <summary>Gives a new site its purpose, whether it is registered on a page, by import or through the API.</summary>
internal sealed class FirstPurpose(AmbientDb db, StationReviewLaw law)
{
    private static readonly (string Word, SitePurpose Purpose)[] PurposeKeywords =
    [
        ("微站", SitePurpose.Micro),
        ("微型", SitePurpose.Micro),
        ("对照点", SitePurpose.Control),
        ("交通站", SitePurpose.Traffic),
        ("路边站", SitePurpose.Traffic),
        ("园区站", SitePurpose.Park),
    ];

    private List<Site> registeredSites = [];

    /// <summary>Reads the register once, before any site is given its purpose.</summary>
    public async Task Load(CancellationToken ct) => registeredSites = await db.Sites.IgnoreQueryFilters().AsNoTracking().ToListAsync(ct);

    /// <summary>A new site whose purpose starts on a given day counts for no area before that day.</summary>
    public Refusal? AssignPurpose(Site site, SitePurpose? stated, DateOnly? from)
    {
        site.Presumed = from is null ? Presume(site) : SitePurpose.None;
        if (stated is not { } purpose)
            return from is null ? null : Refusal.OfField("site-purpose", "purpose", "如填写了起始日期，请同时选择评价用途。");
        site.Purposes = [new(purpose, from, "登记时填写", db.Caller.Name, db.Now)];
        return site.ValidatePurpose(db.Caller, purpose, from);
    }

    private SitePurpose Presume(Site site)
    {
        if (site.Kind is SiteKind.Air)
        {
            var (rules, nameAndMethod) = (law.On(db.Today), $"{site.Name} {site.Method}");
            if (PurposeKeywords.Where(name => nameAndMethod.Contains(name.Word, StringComparison.Ordinal)).ToList() is [var named, ..])
                return named.Purpose;
            if (
                site.Level is SiteLevel.City or SiteLevel.County
                && rules.SensorWords.Any(site.Method.Contains)
                && !rules.ReferenceWords.Any(site.Method.Contains)
            )
                return SitePurpose.Micro;
        }
        // Once a city has distinguished its own sites from those of its counties, a new site does not count for the city by default.
        return registeredSites.Exists(other =>
            other.Kind == site.Kind && other.Division[..4] == site.Division[..4] && other.ToPurposeHistory().EntryOn(db.Today)?.Purpose is SitePurpose.County
        )
            ? SitePurpose.County
            : SitePurpose.City;
    }
}
