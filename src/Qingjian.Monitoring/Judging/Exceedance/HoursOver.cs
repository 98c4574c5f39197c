using System.Linq.Expressions;
using Qingjian.Judgement.Limits;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>超限小时: hour values above their limit whose verdict is not superseded. For waste water and incinerators only the day counts as a violation, so their
/// hours are warnings; what happened at the outlet is the same.</summary>
internal static class HoursOver
{
    private static readonly string[] Reasons = ["exceeded", "water-hour", "incinerator-hour"];

    /// <summary>The condition as a database filter.</summary>
    public static readonly Expression<Func<VerdictRecord, bool>> IsOverLimit = v =>
        v.Period == LimitPeriod.Hour && v.SupersededAt == null && Reasons.Contains(v.Reason);

    /// <summary>A count of these hours, with a link to exactly their verdicts.</summary>
    /// <param name="value">The count.</param>
    /// <param name="query">The further filters of the link, e.g. <c>from=2026-11-01</c>.</param>
    public static Figure BuildFigure(int value, string query) =>
        new(
            "高于限值小时数",
            value,
            "小时",
            "小时值超过限值的小时数，按排放口和因子分别累计；废水和焚烧炉的小时值只作预警，不单独认定超标",
            $"/verdicts?over=true&{query}"
        );
}
