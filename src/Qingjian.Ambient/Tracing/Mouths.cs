using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>A possible point of emission: an outlet, or a source that has no outlet for the medium.</summary>
internal sealed record Mouth(SourceEnterprise Source, SourceOutlet? Outlet, Coordinates Place)
{
    /// <summary>Whether the complaint names this source, or names no source and was located nearby.</summary>
    public bool IsMeantBy(ReportedNuisance complaint, TracingRules rules) =>
        complaint.EnterpriseId is { } named ? named == Source.Id : complaint.Place?.MetresTo(Place) <= rules.ComplaintMetres;
}

/// <summary>Finds the mouths around a place without loading any others.</summary>
internal sealed class Mouths(ISources sources)
{
    public async Task<List<Mouth>> ListAround(Coordinates place, double metres, Medium medium, TracingRules rules, CancellationToken ct)
    {
        var outlets = (await sources.OutletsAround(place, metres, medium, ct)).ToLookup(outlet => outlet.EnterpriseId);
        var near = await sources.EnterprisesAround(place, metres, ct);
        var fartherSources = await sources.LoadEnterprises([.. outlets.Select(own => own.Key).Except(near.Select(source => source.Id))], ct);
        return
        [
            .. near.Concat(fartherSources.Values)
                .Where(source => source.State is not EnterpriseState.Closed)
                .Where(source => outlets.Contains(source.Id) || rules.CarrierOf(medium).SourceKinds.Contains(source.Kind))
                .SelectMany(source => outlets[source.Id].DefaultIfEmpty(), ToMouth)
                .OfType<Mouth>()
                .Where(mouth => place.MetresTo(mouth.Place) <= metres),
        ];
    }

    private static Mouth? ToMouth(SourceEnterprise source, SourceOutlet? outlet) =>
        (outlet?.Longitude ?? source.Longitude, outlet?.Latitude ?? source.Latitude) is ({ } east, { } north) ? new(source, outlet, new(east, north)) : null;
}
