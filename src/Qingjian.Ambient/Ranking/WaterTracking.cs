using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Ranking;

/// <summary>Compares a section's months with its target class for the year, and calculates the limit that the remaining months must meet.</summary>
internal sealed class WaterTracking(WaterEvaluation evaluation, AmbientLaw standards)
{
    /// <returns>A track whose target and figure so far are class levels.</returns>
    public TargetTrack Of(int? level, AmbientSite section, QualityPeriod year, IReadOnlyList<DayMeans> days)
    {
        var water = evaluation.Valid(section, year, days);
        if (level is not { } worst)
            return new(TargetStanding.NoTarget, null, water?.Grade.Level);
        if (water is null)
            return new(TargetStanding.TooFew, worst, null, Say: $"至少要有{evaluation.Needed(year)}个月的水质才能判断。");
        var (rest, meets) = (year.Months.Count(month => !month.Ended), water.Grade.Level <= worst);
        var told = $"水质{(rest == 0 ? "全年" : "至今")}{water.Grade.Name}，目标{evaluation.Grades(year.LawDay)[worst - 1].Name}";
        if (rest == 0)
            return new(meets ? TargetStanding.Met : TargetStanding.Missed, worst, water.Grade.Level, Say: $"{told}。");

        var parts = evaluation.EndedMonths(section, year, days).SelectMany(month => month.Parts).ToLookup(part => part.Code, part => part.Value);
        var room = (
            from limit in standards.Water(year.LawDay).Body.Limits
            where (limit.Lakes ?? section.Lake) == section.Lake && !limit.Apart && limit.Between is null && parts.Contains(limit.Code)
            let bound = (limit.Most ?? limit.Least)![worst - 1]
            let values = parts[limit.Code].ToList()
            let rises = limit.Most is not null
            orderby (rises ? bound - values.Average() : values.Average() - bound) / bound
            select (limit.Code, Rises: rises, Allowed: (bound * (values.Count + rest) - values.Sum()) / rest)
        ).ToList();
        var standing = meets ? TargetStanding.OnTrack : TargetStanding.Behind;
        if (room.Count == 0)
            return new(standing, worst, water.Grade.Level, Say: $"{told}。");
        var lost = room.FindAll(each => each.Rises && each.Allowed < 0);
        var (code, most, allowed) = lost.Count > 0 ? lost[0] : room[0];
        var factor = evaluation.Factors(year.LawDay).First(each => each.Code == code);
        if (lost.Count > 0)
            return new(TargetStanding.Missed, worst, water.Grade.Level, Say: $"{told}；其余{rest}个月{factor.Name}再低也不能完成。");
        allowed = Math.Max(0, Math.Round(allowed, factor.Decimals, most ? MidpointRounding.ToZero : MidpointRounding.ToPositiveInfinity));
        var say = $"{told}；最紧的是{factor.Name}，其余{rest}个月平均不得{(most ? "高" : "低")}于{allowed:0.######}{factor.Unit}。";
        return new(standing, worst, water.Grade.Level, Allowed: allowed, Say: say);
    }
}
