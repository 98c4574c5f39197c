using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>Lists the sites and factors that can be chosen when starting a tracing.</summary>
internal static class OfferSites
{
    internal sealed record Choice(string Id, string Name, SiteKind Kind, IReadOnlyList<SiteFactor> Factors);

    public static async Task<Ok<List<Choice>>> Handle(ISites sites, TracingLaw law, TimeProvider clock, CancellationToken ct) =>
        TypedResults.Ok(
            (await sites.All(ct))
                .Where(site => !site.Closed)
                .Select(site => new Choice(site.Id, site.Name, site.Kind, TraceQuestion.FactorsOf(site, sites, law.At(clock.GetUtcNow()).Body)))
                .Where(choice => choice.Factors.Count > 0)
                .ToList()
        );

    /// <summary>Reads the last hours of a factor, on which the user marks the rise.</summary>
    public static async Task<Outcome<List<TracePoint>>> ReadRecentHours(
        string id,
        string factor,
        ISites sites,
        TracingLaw law,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        if (await sites.Find(id, ct) is null)
            return Refusal.NotFound;
        var now = clock.GetUtcNow();
        return (await sites.Readings([id], SitePeriod.Hour, now.AddHours(-law.At(now).Body.SiteRise.PastHours), now, ct)).ToCurve(factor);
    }
}
