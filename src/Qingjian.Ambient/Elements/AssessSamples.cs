using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Elements;

/// <summary>Assesses groundwater, soil and ecology: a site's last sampling day, by the standard in force on that day.</summary>
internal sealed class AssessSamples(ElementLaw law, SiteLaw factors)
{
    public SiteAssessment Assess(AmbientSite site, IReadOnlyList<SiteReading> readings)
    {
        // A laboratory may report one sample in several rows.
        var days = readings
            .GroupBy(reading => BeijingTime.DayOf(reading.At))
            .Select(day => (Day: day.Key, Values: day.Reverse().SelectMany(reading => reading.Values).DistinctBy(pair => pair.Key).ToDictionary()))
            .ToList();
        var (sampleDay, values) = days[^1];
        var network = factors.GetNetwork(site.Kind);
        var assessment = site.Kind switch
        {
            SiteKind.Groundwater => AssessGroundwater(site, values, law.Groundwater(sampleDay).Body, network),
            SiteKind.Soil => AssessSoil(site, values, sampleDay, network),
            _ => AssessEcology(site, days, network),
        };
        return assessment with { On = sampleDay };
    }

    /// <summary>The grades of a standard, from the best.</summary>
    public static List<ElementLaw.Grade> GradesOf(WaterClasses classes) =>
        [.. classes.Grades.Select(grade => new ElementLaw.Grade(grade.Level, grade.Name, grade.Colour))];

    private static SiteAssessment AssessGroundwater(AmbientSite site, Dictionary<string, decimal> values, WaterClasses classes, SiteLaw.Network network)
    {
        var (result, grades) = (classes.Classify(values, lake: false), GradesOf(classes));
        if (result.Grade is not { } grade)
            return new(site, "未监测标准中的指标");
        List<SiteAssessment.Part> parts =
        [
            // The pH has a limit on either side.
            .. from part in result.Parts.OrderByDescending(each => each.Level).DistinctBy(each => each.Code)
            let limits = classes.Limits.Where(limit => limit.Code == part.Code)
            let least = limits.Max(limit => limit.Least?[classes.GoodUpTo - 1])
            let most = limits.Max(limit => limit.Most?[classes.GoodUpTo - 1])
            select PartOf(network, part.Code, part.Value) with
            {
                Limit = least is null ? $"≤{most}" : $"{least}～{most}",
                Share = least is null ? part.Value / most : null,
                Grade = grades[part.Level - 1],
            },
        ];
        var deciding = result.Deciding.Count > 0 ? $"；定类指标：{FormatNames(network, result.Deciding)}" : "";
        return new(site, grade.Quality + deciding)
        {
            Grade = grades[grade.Level - 1],
            Good = grade.Level <= classes.GoodUpTo,
            Parts = parts,
        };
    }

    private SiteAssessment AssessSoil(AmbientSite site, Dictionary<string, decimal> values, DateOnly sampleDay, SiteLaw.Network network)
    {
        if (site.Zone is not { } use)
            return new(site, "未登记用地类型，不评价");
        var limits = law.Soil(use, sampleDay).Body;
        if (limits.Evaluate(values, use) is not { } parts)
            return new(site, "未测pH值，无法选用限值");
        if (parts.Count == 0)
            return new(site, "未监测标准中的项目");
        var level = parts.Max(part => part.Level);
        var worst = FormatNames(network, parts.Where(part => part.Level == level).Select(part => part.Code));
        var ph = limits.PhUpTo.Count > 0 && values.TryGetValue(SoilLimits.Ph, out var measured) ? $"（pH值{measured}）" : "";
        return new(site, (level == 1 ? $"所测{parts.Count}项" : worst) + limits.Grades[level - 1].Name + ph)
        {
            Grade = limits.Grades[level - 1],
            Good = level == 1,
            Parts =
            [
                .. from part in parts
                orderby part.Value / part.Screening descending
                select PartOf(network, part.Code, part.Value) with
                {
                    Limit = part.Control is { } control ? $"{part.Screening} / {control}" : $"{part.Screening}",
                    Share = part.Value / part.Screening,
                    Grade = limits.Grades[part.Level - 1],
                },
            ],
        };
    }

    private SiteAssessment AssessEcology(AmbientSite site, List<(DateOnly Day, Dictionary<string, decimal> Values)> days, SiteLaw.Network network)
    {
        var (sampleDay, values) = days[^1];
        var classes = law.Ecology(sampleDay).Body;
        if (classes.CalculateIndex(values) is not { } index)
            return new(site, "缺少生态质量指数或其分项");
        List<SiteAssessment.Point> indexPoints =
        [
            .. from day in days
            let each = law.Ecology(day.Day).Body.CalculateIndex(day.Values)
            where each is not null
            select new SiteAssessment.Point(day.Day, each.Value),
        ];
        var (grade, indexPart) = (classes.GradeOf(index), PartOf(network, classes.Code, index));
        return new(
            site,
            $"{indexPart.Name}{index:0.##}" + (indexPoints is [.., var before, _] ? $"，比上一次{index - before.Value:升高0.##;降低0.##;持平}" : "")
        )
        {
            Grade = grade,
            Good = grade.Level <= classes.GoodUpTo,
            Parts =
            [
                indexPart with
                {
                    Grade = grade,
                },
                .. classes.Weights.Where(share => values.ContainsKey(share.Code)).Select(share => PartOf(network, share.Code, values[share.Code])),
            ],
            Curves = [new(indexPart.Name, "", Limit: null, indexPoints)],
        };
    }

    private static SiteAssessment.Part PartOf(SiteLaw.Network network, string code, decimal value) =>
        new(FormatNames(network, [code]), network.Find(code)?.Unit ?? "", value);

    private static string FormatNames(SiteLaw.Network network, IEnumerable<string> codes) =>
        string.Join('、', codes.Distinct().Select(code => network.Find(code)?.Name ?? code));
}
