using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Elements;

/// <summary>Compares each daytime and each night at a site with the noise limits of its zone.</summary>
internal sealed class AssessNoise(ElementLaw law)
{
    private const string LeqCode = "Leq",
        MaxLevelCode = "LMx";

    /// <param name="Limit">Null while the zone is not known.</param>
    private sealed record Stretch(DateOnly Day, bool Night, decimal Leq, decimal? Limit, bool Burst);

    /// <param name="readings">Up to the end of the last night.</param>
    /// <param name="period">Hourly values must cover most of a daytime or night. Manual measurements represent the whole daytime or night in which they were
    /// taken.</param>
    public SiteAssessment Assess(AmbientSite site, IEnumerable<SiteReading> readings, SitePeriod period, DaySpan days)
    {
        List<Stretch> stretches =
        [
            .. from reading in readings
            where reading.Values.ContainsKey(LeqCode)
            group reading.Values by law.Noise(BeijingTime.DayOf(reading.At)).Body.StretchOf(BeijingTime.ClockOf(reading.At)) into hours
            let rule = law.Noise(hours.Key.Day).Body
            where hours.Key.Day >= days.From && hours.Key.Day <= days.To
            where period is SitePeriod.Sample || hours.Count() >= (hours.Key.Night ? rule.NightHours : rule.DaytimeHours)
            let zone = rule.Zones.FirstOrDefault(each => each.Use == site.Zone)
            let limit = hours.Key.Night ? zone?.Night : zone?.Daytime
            let burst = hours.Key.Night && hours.Any(hour => hour.GetValueOrDefault(MaxLevelCode) > limit + rule.BurstMargin)
            select new Stretch(hours.Key.Day, hours.Key.Night, NoiseLimits.Leq(hours.Select(hour => hour[LeqCode])), limit, burst),
        ];
        if (stretches.Count == 0)
            return new(site, "昼间和夜间的数据均不足");
        var halves = stretches
            .GroupBy(each => each.Night)
            .OrderBy(half => half.Key)
            .Select(half => (Word: half.Key ? "夜间" : "昼间", All: half.ToList()))
            .ToList();
        var parts = halves.ConvertAll(half => new SiteAssessment.Part($"{half.Word}等效声级", "dB", NoiseLimits.Leq(half.All.Select(each => each.Leq)))
        {
            Limit = half.All[^1].Limit is { } limit ? $"≤{limit}" : "",
            Met = half.All.Count(each => each.Limit is { } max && NoiseLimits.MeetsLimit(each.Leq, max)),
            Judged = half.All.Count(each => each.Limit is not null),
        });
        var (judged, good, bursts) = (
            parts.Exists(part => part.Judged > 0),
            parts.TrueForAll(part => part.Met == part.Judged),
            stretches.Count(each => each.Burst)
        );
        var counts = halves.Zip(parts, (half, part) => $"{half.Word}达标{part.Met}/{part.Judged}");
        return new(site, judged ? string.Join('，', bursts > 0 ? counts.Append($"{bursts}夜有突发噪声") : counts) : "未登记声功能区，不评价")
        {
            Grade = judged ? law.Noise(days.To).Body.Grades[good ? 0 : 1] : null,
            Good = judged && good,
            On = stretches[^1].Day,
            Parts = parts,
            Curves = halves.ConvertAll(half => new SiteAssessment.Curve(half.Word, "dB", half.All[^1].Limit, half.All.ConvertAll(ToPoint))),
        };
    }

    private static SiteAssessment.Point ToPoint(Stretch stretch) => new(stretch.Day, stretch.Leq);
}
