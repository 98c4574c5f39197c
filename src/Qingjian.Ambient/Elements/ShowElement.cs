using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Elements;

/// <summary>Assesses the bureau's own sites of one environmental element over a range of days.</summary>
internal static class ShowElement
{
    private const int UsualDays = 30;

    internal sealed record Asked(Word<SiteKind>? Kind = null, string? Division = null, DateOnly? From = null, DateOnly? To = null);

    /// <param name="Grades">Best first; empty if there is no standard.</param>
    internal sealed record Board(
        SiteKind Kind,
        DateOnly From,
        DateOnly To,
        IReadOnlyList<ElementLaw.Rule> Rules,
        IReadOnlyList<ElementLaw.Grade> Grades,
        IReadOnlyList<SiteAssessment> Sites
    );

    public static async Task<Outcome<Board>> Handle(
        [AsParameters] Asked asked,
        ISites sites,
        ElementLaw law,
        SiteLaw factors,
        AssessNoise noise,
        AssessSamples samples,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var kind = asked.Kind?.Value ?? SiteKind.Noise;
        if (kind is SiteKind.Air or SiteKind.Water)
            return Refusal.OfField("element-elsewhere", "kind", "空气和地表水另有专门的评价，请选择其他要素。");
        var network = factors.Of(kind);
        var sampled = network.EveryHours is null;
        var (usual, max) = sampled ? (DaySpan.OfSamples / 4, DaySpan.OfSamples) : (UsualDays, DaySpan.OfHours);
        if (!DaySpan.Of(asked.From, asked.To ?? BeijingTime.DayOf(clock.GetUtcNow()), usual, max).Try(out var days, out var why))
            return why;

        var area = DivisionScope.Prefix(asked.Division ?? "");
        var found = new List<SiteAssessment>();
        foreach (var site in await sites.All(ct))
        {
            if (site.Kind != kind || site.Department != Site.OwnDepartment || !site.Division.StartsWith(area, StringComparison.Ordinal))
                continue;
            var period = sampled ? SitePeriod.Sample : SitePeriod.Hour;
            var readings = await Read(site, period);
            if (readings.Count == 0)
                readings = await Read(site, period = sampled ? SitePeriod.Hour : SitePeriod.Sample);
            if (readings.Count > 0)
                found.Add(
                    kind switch
                    {
                        SiteKind.Noise => noise.Of(site, readings, period, days),
                        SiteKind.Greenhouse or SiteKind.Hydrocarbons => AssessGases.Of(site, readings, network),
                        _ => samples.Of(site, readings),
                    }
                );
            else if (!site.Closed)
                found.Add(new(site, "这段时间没有数据"));
        }
        var rules = found.Select(each => law.RuleOf(each.Site, each.On ?? days.To)).OfType<ElementLaw.Rule>().Distinct();
        return new Board(kind, days.From, days.To, [.. rules], GradesOf(kind, law, days.To), found);

        // The last night ends on the following day. For elements that are normally sampled by hand, hourly values are read only for the last days of the range.
        Task<IReadOnlyList<SiteReading>> Read(AmbientSite site, SitePeriod period) =>
            sites.Readings(
                [site.Id],
                period,
                sampled && period is SitePeriod.Hour && days.Until.AddDays(-UsualDays) is var lately && lately > days.Since ? lately : days.Since,
                kind is SiteKind.Noise ? days.Until.AddHours(law.Noise(days.To).Body.DayBegins) : days.Until,
                ct
            );
    }

    private static IReadOnlyList<ElementLaw.Grade> GradesOf(SiteKind kind, ElementLaw law, DateOnly day) =>
        kind switch
        {
            SiteKind.Noise => law.Noise(day).Body.Grades,
            SiteKind.Groundwater => AssessSamples.GradesOf(law.Groundwater(day).Body),
            SiteKind.Soil => law.Soil(SiteZone.Field, day).Body.Grades,
            SiteKind.Ecology => law.Ecology(day).Body.Grades,
            _ => [],
        };
}
