using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Quality;

/// <summary>河流水质状况 of a month or a year.</summary>
/// <param name="Grade">Named 优, 良好, 轻度污染 …</param>
/// <param name="Basis">How it follows from the sections, in Chinese.</param>
/// <param name="Polluting">主要污染指标; empty where there are none.</param>
internal sealed record RiverVerdict(QualityGrade Grade, string Basis, string Polluting);

/// <summary>Judges a whole river: by the shares of its sections' classes, or with few sections by their mean concentrations.</summary>
internal sealed class RiverEvaluation(AmbientLaw standards, WaterEvaluation water)
{
    /// <summary>The placeholder river name for sections that lie on no known reach.</summary>
    public const string OtherWaters = "其他水体";

    /// <summary>Whether a section is part of a river at all.</summary>
    public static bool IsRiverSection(AmbientSite site, string river) => !site.Lake && river != OtherWaters;

    /// <summary>Sections without a class are left out; null where none has one.</summary>
    public RiverVerdict? Evaluate(IEnumerable<WaterVerdict?> sections, DateOnly day)
    {
        var (judged, classes, rules) = (sections.OfType<WaterVerdict>().ToList(), standards.Water(day).Body, standards.WaterRules(day));
        if (judged.Count < rules.SectionsForShares)
            return water.EvaluateMean(judged, day) is { } mean
                ? new(ToGrade(mean.Quality), $"{judged.Count}个断面的平均浓度为{mean.Grade.Name}", mean.Polluting)
                : null;
        var (goodPercent, worstPercent) = (Percent(judged.Count(each => each.Good)), Percent(judged.Count(each => each.Grade.Level == classes.Grades.Count)));
        var exceeding = judged.SelectMany(each => each.Parts).Where(part => !part.Apart && part.Level > classes.GoodUpTo).CountBy(part => part.Code);
        var names = water.Factors(day).ToDictionary(factor => factor.Code, factor => factor.Name);
        return new(
            ToGrade(rules.QualityOf(goodPercent, worstPercent)),
            $"{judged.Count}个断面中优良的占{goodPercent:0.#}%，{classes.Grades[^1].Name}占{worstPercent:0.#}%",
            string.Join('、', water.TakeLeading(exceeding, each => each.Value, day).Select(each => $"{names[each.Key]}（{each.Value}个断面超标）"))
        );

        decimal Percent(int count) => 100m * count / judged.Count;
        QualityGrade ToGrade(string quality) => QualityGrade.Of(classes.Grades.Last(grade => grade.Quality == quality)) with { Name = quality };
    }
}
