using Qingjian.Ambient.Contract;

namespace Qingjian.Exchange.Series;

/// <summary>The places that the caller may see, closed ones too: their values stay.</summary>
internal sealed class Places(IStations stations, ISources sources, ISourceRules rules, ISites sites, CallerContext caller, TimeProvider clock)
{
    /// <param name="placeId">Id of the one that is wanted; null for all.</param>
    public async Task<List<Place>> ListOutlets(string? placeId, CancellationToken ct)
    {
        var loggers = (
            from logger in placeId is null ? stations.All : stations.ListForOutlet(placeId)
            where MaySee(logger)
            from id in logger.Bindings.Select(binding => binding.OutletId).Distinct()
            where placeId is null || id == placeId
            select (Id: id, Logger: logger)
        ).ToLookup(each => each.Id, each => each.Logger);
        var known = await sources.DutiesOf([.. loggers.Select(each => each.Key)], BeijingTime.DayOf(clock.GetUtcNow()), ct);
        return [.. known.Values.Select(each => new OutletPlace(each.Outlet, [.. loggers[each.Outlet.Id]], [.. each.Factors.Select(ToPlaceFactor)]))];
    }

    /// <summary>Lists the sites. An enterprise gets none, because site values are internal to the bureau until it releases them.</summary>
    /// <param name="placeId">Id of the one that is wanted; null for all.</param>
    public async Task<List<Place>> ListSites(string? placeId, CancellationToken ct)
    {
        if (!caller.Current.May(Permission.ReadReports))
            return [];
        var known = (await sites.All(ct)).Where(site => placeId is null || site.Id == placeId);
        return [.. known.Select(site => new SitePlace(site, [.. sites.FactorsOf(site.Kind).Select(each => new PlaceFactor(each.Code, each.Name, each.Unit))]))];
    }

    public bool MaySee(Station logger) =>
        logger.Division.StartsWith(caller.Current.Division, StringComparison.Ordinal) && caller.Current.Sees(logger.EnterpriseId);

    /// <summary>Looks up a factor in the catalogue of HJ 212. A manufacturer's own code is returned without name or unit.</summary>
    public PlaceFactor LookUpFactor(string code) =>
        rules.FindFactor(code) is { } known ? new(code, known.Name, UnitText.Format(known.Unit)) : new(code, code, "");

    private PlaceFactor ToPlaceFactor(OutletFactor factor) => LookUpFactor(factor.Code) with { Unit = UnitText.Format(factor.Unit) };
}
