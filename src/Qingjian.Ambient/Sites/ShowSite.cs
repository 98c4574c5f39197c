using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Sites;

/// <summary>Reads the header of a site's page.</summary>
internal static class ShowSite
{
    /// <param name="Rule">The standard by which the site is judged today; null if there is none.</param>
    /// <param name="SystemType">ST of its logger; null where HJ 212 has none for its kind.</param>
    /// <param name="Sending">The factors that a logger may send in one of several units.</param>
    internal sealed record View(
        ListSites.Row Site,
        long Version,
        ElementLaw.Rule? Rule,
        string? SystemType,
        bool LabelsEnd,
        IReadOnlyList<Sent> Sending,
        SitePurpose? Presumed,
        IReadOnlyList<PurposeEntry> Purposes
    );

    /// <param name="Standard">The unit of HJ 212.</param>
    /// <param name="Unit">The unit that this site's logger uses.</param>
    internal sealed record Sent(string Code, string Name, string Standard, string Unit, IReadOnlyList<string> Units);

    public static async Task<Outcome<View>> Handle(string id, AmbientDb db, SiteLaw law, ElementLaw standards, CancellationToken ct)
    {
        var siteQuery = db.Sites.AsNoTracking().Where(each => each.Id == id);
        if (await siteQuery.FirstOrDefaultAsync(ct) is not { } site)
            return Refusal.NotFound;
        var network = law.GetNetwork(site.Kind);
        List<Sent> unitChoices =
        [
            .. from factor in network.Factors
            let standard = factor.SentIn ?? factor.Unit
            where factor.ListUnits().Count > 1
            select new Sent(factor.Code, factor.Name, standard, site.SentIn.GetValueOrDefault(factor.Code, standard), factor.ListUnits()),
        ];
        var (row, rule) = (await siteQuery.Select(ListSites.View(db)).FirstAsync(ct), standards.RuleOf(site.ToAmbientSite(db.Today), db.Today));
        return new View(
            row.WithPurpose(site, db.Today),
            site.Version,
            rule,
            network.SystemType,
            site.LabelsEnd,
            unitChoices,
            site.ToPurposeHistory().Presumed,
            site.Purposes
        );
    }
}
