using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;

namespace Qingjian.Ambient.Emissions;

/// <summary>排放与质量: what the monitored outlets of an area emitted month by month, beside the concentration at its sites and the weather.</summary>
internal sealed class CompareEmissions(
    QualityAreas areas,
    SiteDays days,
    AreaAir air,
    ISites sites,
    IEmittedAmounts amounts,
    ISources sources,
    IDivisions divisions,
    TimeProvider clock
)
{
    private const string EmissionKey = "emitted";
    private static readonly string[] AirConditionCodes = [SiteDays.Wind, SiteDays.Temperature, SiteDays.Humidity],
        WaterConditionCodes = ["w00000", "w01010"];

    /// <param name="Pairing">Key of an <see cref="EmissionPairing"/>.</param>
    /// <param name="Industry">大类 of GB/T 4754, two digits.</param>
    internal sealed record Asked(string? Division = null, int? Year = null, string? Pairing = null, string? Industry = null);

    /// <param name="Days">The number of days with emitted amounts.</param>
    /// <param name="Outlets">The highest number of outlets that had an amount on any one day.</param>
    /// <param name="Values">Means at the sites, by code.</param>
    internal sealed record Month(
        string Period,
        decimal? Tonnes,
        decimal? SubstitutedTonnes,
        int Days,
        int Outlets,
        IReadOnlyDictionary<string, decimal> Values
    );

    /// <param name="Months">Tonnes per month; null for a month without amounts.</param>
    internal sealed record Line(string Key, string Name, IReadOnlyList<decimal?> Months, decimal Tonnes);

    /// <param name="Weather">The weather factors or, for water, flow and temperature. The first has the strongest diluting effect.</param>
    internal sealed record Answer(
        string Area,
        EmissionPairing Pairing,
        IReadOnlyList<EmissionPairing> Pairings,
        SiteFactor Measured,
        IReadOnlyList<SiteFactor> Weather,
        IReadOnlyList<Month> Months,
        IReadOnlyList<Line> Counties,
        IReadOnlyList<Line> Industries,
        IReadOnlyList<Line> Enterprises,
        IReadOnlyList<RankRelation> ByMonth,
        IReadOnlyList<RankRelation> ByDay
    );

    public async Task<Outcome<Answer>> Read(Asked asked, CancellationToken ct) => (await Compare(asked, ct)).Try(out var found, out var why) ? found : why;

    public async Task<Outcome<Answer>> Compare(Asked asked, CancellationToken ct)
    {
        if (
            !QualityPeriod.ReadYear(asked.Year, clock.GetUtcNow()).Try(out var year, out var why)
            || !(await areas.ResolveArea(asked.Division, ct)).Try(out var area, out why)
        )
            return why;
        if (Array.Find(EmissionPairing.All, each => string.IsNullOrEmpty(asked.Pairing) || each.Key == asked.Pairing) is not { } pairing)
            return Refusal.OfField("emission-pairing", "pairing", "未找到该污染物的对比，请重新选择。");
        var periods = year.Months.Where(month => month.Elapsed > 0).ToList();
        var sums = new List<(int Month, EmittedSum Sum)>();
        foreach (var (at, month) in periods.Index())
            sums.AddRange((await amounts.SumByEnterprise(new(pairing.Emitted, area.Code, month.From, month.To), ct)).Select(sum => (at, sum)));
        var firms = await sources.LoadEnterprises([.. sums.Select(each => each.Sum.EnterpriseId).Distinct()], ct);
        var hasIndustry = !string.IsNullOrEmpty(asked.Industry);
        var industries = BuildLines(IndustryOf, code => code.Length == 0 ? "未填行业" : divisions.IndustryName(code));
        sums.RemoveAll(each => hasIndustry && IndustryOf(each.Sum) != asked.Industry);
        var emitted = await amounts.SumByDay(
            new(pairing.Emitted, area.Code, year.From, year.To),
            hasIndustry ? [.. sums.Select(each => each.Sum.EnterpriseId).Distinct()] : null,
            ct
        );

        var (evaluatedSites, conditions) = (area.ListEvaluatedSites(pairing.Kind), pairing.Kind is SiteKind.Air ? AirConditionCodes : WaterConditionCodes);
        var factors = sites.FactorsOf(pairing.Kind).ToDictionary(factor => factor.Code);
        var siteDays = await days.LoadDays(evaluatedSites, year.From, year.To, ct);
        var measuredDays =
            pairing.Kind is SiteKind.Air
                ? air.ListAreaDays(area, siteDays)
                : [.. AirEvaluation.AverageByDay(evaluatedSites.SelectMany(site => area.DaysOf(site, siteDays)))];
        var months = periods.ConvertAll(BuildMonth);
        var byDay = emitted.ToDictionary(day => day.Day, day => day.Kilograms);
        return new Answer(
            area.Name,
            pairing,
            EmissionPairing.All,
            factors[pairing.Measured],
            [.. conditions.Select(code => factors[code])],
            months,
            BuildLines(sum => sum.Division[..6], areas.NameOf),
            industries,
            BuildLines(sum => sum.EnterpriseId, id => firms.GetValueOrDefault(id)?.Name ?? "已注销的企业"),
            // Months differ in their number of days with amounts, so the daily mean is compared.
            BuildRelations(months.ConvertAll(month => AddEmission(month.Values, month.Days == 0 ? null : month.Tonnes / month.Days))),
            BuildRelations(measuredDays.ConvertAll(day => AddEmission(day.Values, byDay.TryGetValue(day.Day, out var kilograms) ? kilograms : null)))
        );

        string IndustryOf(EmittedSum sum) => firms.GetValueOrDefault(sum.EnterpriseId)?.Industry is { Length: >= 2 } code ? code[..2] : "";

        List<Line> BuildLines(Func<EmittedSum, string> key, Func<string, string> name) =>
            [
                .. from each in sums
                group each by key(each.Sum) into same
                let byMonth = same.ToLookup(each => each.Month, each => each.Sum.Kilograms / 1000)
                let totalTonnes = same.Sum(each => each.Sum.Kilograms / 1000)
                orderby totalTonnes descending
                select new Line(
                    same.Key,
                    name(same.Key),
                    [.. periods.Select((_, at) => byMonth.Contains(at) ? byMonth[at].Sum() : (decimal?)null)],
                    totalTonnes
                ),
            ];

        Month BuildMonth(QualityPeriod month)
        {
            var emittedDays = emitted.Where(day => month.Contains(day.Day)).ToList();
            var means = AirEvaluation
                .Mean(measuredDays.Where(day => month.Contains(day.Day)).Select(day => day.Values))
                .Where(pair => pair.Key == pairing.Measured || conditions.Contains(pair.Key))
                .ToDictionary(pair => pair.Key, pair => Math.Round(pair.Value, factors[pair.Key].Decimals + 1));
            return emittedDays.Count == 0
                ? new(month.Key, Tonnes: null, SubstitutedTonnes: null, 0, 0, means)
                : new(
                    month.Key,
                    emittedDays.Sum(day => day.Kilograms) / 1000,
                    emittedDays.Sum(day => day.Substituted) / 1000,
                    emittedDays.Count,
                    emittedDays.Max(day => day.Outlets),
                    means
                );
        }

        List<RankRelation> BuildRelations(List<Dictionary<string, decimal>> points)
        {
            return
            [
                Correlate("排放量", EmissionKey),
                Correlate($"排放量（扣除{factors[conditions[0]].Name}的影响）", EmissionKey, conditions[0]),
                .. conditions.Select(code => Correlate(factors[code].Name, code)),
            ];

            RankRelation Correlate(string name, params string[] others)
            {
                string[] codes = [pairing.Measured, .. others];
                return RankRelation.Of(
                    name,
                    [.. points.Where(point => codes.All(point.ContainsKey)).Select(point => Array.ConvertAll(codes, code => (double)point[code]))]
                );
            }
        }
    }

    private static Dictionary<string, decimal> AddEmission(IReadOnlyDictionary<string, decimal> values, decimal? emitted) =>
        emitted is { } amount ? new(values) { [EmissionKey] = amount } : new(values);
}
