using Qingjian.Ambient.Contract;

namespace Qingjian.Exchange.Series;

/// <summary>The places that the caller may see, closed ones too: their values stay.</summary>
internal sealed class Places(IStations stations, ISources sources, ISourceRules rules, ISites sites, CallerContext caller, TimeProvider clock)
{
    /// <param name="only">Id of the one that is wanted; null for all.</param>
    public async Task<List<Place>> Outlets(string? only, CancellationToken ct)
    {
        var loggers = (
            from logger in only is null ? stations.All : stations.SpeakingFor(only)
            where MaySee(logger)
            from id in logger.Bindings.Select(binding => binding.OutletId).Distinct()
            where only is null || id == only
            select (Id: id, Logger: logger)
        ).ToLookup(each => each.Id, each => each.Logger);
        var known = await sources.DutiesOf([.. loggers.Select(each => each.Key)], BeijingTime.DayOf(clock.GetUtcNow()), ct);
        return [.. known.Values.Select(each => new OutletPlace(each.Outlet, [.. loggers[each.Outlet.Id]], [.. each.Factors.Select(Registered)]))];
    }

    /// <summary>Lists the sites. An enterprise gets none, because site values are internal to the bureau until it releases them.</summary>
    /// <param name="only">Id of the one that is wanted; null for all.</param>
    public async Task<List<Place>> Sites(string? only, CancellationToken ct)
    {
        if (!caller.Current.May(Permission.ReadReports))
            return [];
        var known = (await sites.All(ct)).Where(site => only is null || site.Id == only);
        return [.. known.Select(site => new SitePlace(site, [.. sites.FactorsOf(site.Kind).Select(each => new PlaceFactor(each.Code, each.Name, each.Unit))]))];
    }

    public bool MaySee(Station logger) =>
        logger.Division.StartsWith(caller.Current.Division, StringComparison.Ordinal) && caller.Current.Sees(logger.EnterpriseId);

    /// <summary>Looks up a factor in the catalogue of HJ 212. A manufacturer's own code is returned without name or unit.</summary>
    public PlaceFactor Known(string code) => rules.Factor(code) is { } known ? new(code, known.Name, UnitText.Shown(known.Unit)) : new(code, code, "");

    private PlaceFactor Registered(OutletFactor factor) => Known(factor.Code) with { Unit = UnitText.Shown(factor.Unit) };
}
