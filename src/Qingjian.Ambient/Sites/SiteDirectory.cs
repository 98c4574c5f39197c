using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Sites;

/// <summary>The single entry point for reading sites and their values.</summary>
internal sealed class SiteDirectory(AmbientDb db, AmbientLaw law) : ISites
{
    public async Task<IReadOnlyList<AmbientSite>> All(CancellationToken ct) =>
        [.. (await db.Sites.AsNoTracking().OrderBy(site => site.Code).ToListAsync(ct)).Select(site => site.ToAmbientSite(db.Today))];

    public async Task<AmbientSite?> Find(string id, CancellationToken ct) =>
        (await db.Sites.AsNoTracking().FirstOrDefaultAsync(site => site.Id == id, ct))?.ToAmbientSite(db.Today);

    public async Task<IReadOnlyList<SiteReading>> Readings(
        IReadOnlyCollection<string> siteIds,
        SitePeriod period,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken ct
    )
    {
        var found = await db
            .Values.Where(row => siteIds.Contains(row.SiteId) && row.Period == period && row.At >= from && row.At < until)
            .OrderBy(row => row.SiteId)
            .ThenBy(row => row.At)
            .Select(row => new SiteReading(row.SiteId, row.At, row.Measured))
            .ToListAsync(ct);
        return found.FindAll(reading => reading.Values.Count > 0);
    }

    public IReadOnlyList<SiteFactor> FactorsOf(SiteKind kind) => law.Factors(kind, db.Today);
}
