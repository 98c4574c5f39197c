using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Ranking;

/// <summary>Compares a section's months with its target class for the year, and calculates the limit that the remaining months must meet.</summary>
internal sealed class WaterTracking(WaterEvaluation evaluation, AmbientLaw standards)
{
    /// <returns>A track whose target and figure so far are class levels.</returns>
    public TargetTrack TrackYear(int? level, AmbientSite section, QualityPeriod year, IReadOnlyList<DayMeans> days)
    {
        var water = evaluation.EvaluateIfSufficient(section, year, days);
        if (level is not { } targetLevel)
            return new(TargetStanding.NoTarget, Target: null, water?.Grade.Level);
        if (water is null)
            return new(TargetStanding.TooFew, targetLevel, SoFar: null, Say: $"至少需{evaluation.CountNeededMonths(year)}个月的水质数据才能判断。");
        var (remainingMonths, meets) = (year.Months.Count(month => !month.Ended), water.Grade.Level <= targetLevel);
        var summary = $"水质{(remainingMonths == 0 ? "全年" : "至今")}{water.Grade.Name}，目标{evaluation.Grades(year.LawDay)[targetLevel - 1].Name}";
        if (remainingMonths == 0)
            return new(meets ? TargetStanding.Met : TargetStanding.Missed, targetLevel, water.Grade.Level, Say: $"{summary}。");

        var parts = evaluation.EndedMonths(section, year, days).SelectMany(month => month.Parts).ToLookup(part => part.Code, part => part.Value);
        var allowances = (
            from limit in standards.Water(year.LawDay).Body.Limits
            where (limit.Lakes ?? section.Lake) == section.Lake && !limit.Apart && limit.Between is null && parts.Contains(limit.Code)
            let bound = (limit.Most ?? limit.Least)![targetLevel - 1]
            let values = parts[limit.Code].ToList()
            let hasUpperLimit = limit.Most is not null
            orderby (hasUpperLimit ? bound - values.Average() : values.Average() - bound) / bound
            select (limit.Code, Rises: hasUpperLimit, Allowed: (bound * (values.Count + remainingMonths) - values.Sum()) / remainingMonths)
        ).ToList();
        var standing = meets ? TargetStanding.OnTrack : TargetStanding.Behind;
        if (allowances.Count == 0)
            return new(standing, targetLevel, water.Grade.Level, Say: $"{summary}。");
        var unreachable = allowances.FindAll(each => each.Rises && each.Allowed < 0);
        var (code, isUpperLimit, allowed) = unreachable.Count > 0 ? unreachable[0] : allowances[0];
        var factor = evaluation.Factors(year.LawDay).First(each => each.Code == code);
        if (unreachable.Count > 0)
            return new(TargetStanding.Missed, targetLevel, water.Grade.Level, Say: $"{summary}；其余{remainingMonths}个月{factor.Name}再低也不能完成。");
        allowed = Math.Max(0, Math.Round(allowed, factor.Decimals, isUpperLimit ? MidpointRounding.ToZero : MidpointRounding.ToPositiveInfinity));
        var message =
            $"{summary}；压力最大的是{factor.Name}，其余{remainingMonths}个月平均不得{(isUpperLimit ? "高" : "低")}于{allowed:0.######}{factor.Unit}。";
        return new(standing, targetLevel, water.Grade.Level, Allowed: allowed, Say: message);
    }
}
