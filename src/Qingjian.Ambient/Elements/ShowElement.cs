using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Elements;

/// <summary>Assesses the bureau's own sites of one environmental element over a range of days.</summary>
internal static class ShowElement
{
    private const int DefaultDays = 30;

    internal sealed record Asked(EnumParameter<SiteKind>? Kind = null, string? Division = null, DateOnly? From = null, DateOnly? To = null);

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
            return Refusal.OfField("element-elsewhere", "kind", "空气和地表水请在各自页面查看评价，此处请选择其他要素。");
        var network = factors.GetNetwork(kind);
        var isSampled = network.EveryHours is null;
        var (defaultDays, max) = isSampled ? (DaySpan.MaxSampleDays / 4, DaySpan.MaxSampleDays) : (DefaultDays, DaySpan.MaxHourlyDays);
        if (!DaySpan.Of(asked.From, asked.To ?? BeijingTime.DayOf(clock.GetUtcNow()), defaultDays, max).Try(out var days, out var why))
            return why;

        var area = DivisionScope.Prefix(asked.Division ?? "");
        var assessments = new List<SiteAssessment>();
        foreach (var site in await sites.All(ct))
        {
            if (site.Kind != kind || site.Department != Site.OwnDepartment || !site.Division.StartsWith(area, StringComparison.Ordinal))
                continue;
            var period = isSampled ? SitePeriod.Sample : SitePeriod.Hour;
            var readings = await LoadReadings(site, period);
            if (readings.Count == 0)
                readings = await LoadReadings(site, period = isSampled ? SitePeriod.Hour : SitePeriod.Sample);
            if (readings.Count > 0)
                assessments.Add(
                    kind switch
                    {
                        SiteKind.Noise => noise.Assess(site, readings, period, days),
                        SiteKind.Greenhouse or SiteKind.Hydrocarbons => AssessGases.Assess(site, readings, network),
                        _ => samples.Assess(site, readings),
                    }
                );
            else if (!site.Closed)
                assessments.Add(new(site, "该时段没有数据"));
        }
        var rules = assessments.Select(each => law.RuleOf(each.Site, each.On ?? days.To)).OfType<ElementLaw.Rule>().Distinct();
        return new Board(kind, days.From, days.To, [.. rules], GradesOf(kind, law, days.To), assessments);

        // The last night ends on the following day. For elements that are normally sampled by hand, hourly values are read only for the last days of the range.
        Task<IReadOnlyList<SiteReading>> LoadReadings(AmbientSite site, SitePeriod period) =>
            sites.Readings(
                [site.Id],
                period,
                isSampled && period is SitePeriod.Hour && days.Until.AddDays(-DefaultDays) is var recentStart && recentStart > days.Since
                    ? recentStart
                    : days.Since,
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
