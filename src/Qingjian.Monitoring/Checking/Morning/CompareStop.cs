using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>Compares the answer 停产或者减产 with the flow and with the electricity of production, where they were measured.</summary>
internal sealed class CompareStop(ISources sources, GatherSeries series, GatherPower power)
{
    private const int DaysBefore = 7,
        MinUsualHours = 24,
        NightFrom = 22,
        NightUntil = 6;
    private const decimal UnchangedPercent = 90;
    private static readonly string[] NightChecks = ["P23", "P36"];

    public async Task<List<MorningCheck>> CheckAnswer(GatheredMatter matter, CancellationToken ct)
    {
        if (matter.Question is not { Stated: StatedCause.Stopped } question)
            return [];
        // The answer speaks of the hours before the question.
        var asked = BeijingTime.ClockOf(question.AskedAt);
        var hits = matter.Scored.Hits.Where(hit => hit.From < asked).Select(hit => hit.To > asked ? hit with { To = asked } : hit).ToList();
        if (hits.Count == 0 || await sources.FindOutlet(matter.Leading.OutletId, ct) is not { } outlet)
            return [];
        var (from, until) = (hits.Min(hit => hit.From).AddDays(-DaysBefore), hits.Max(hit => hit.To));
        MorningCheck?[] checks =
        [
            Compare("生产用电", await power.Production(outlet, from, until, ct), hits),
            Compare("排放流量", series.ReadFlow(outlet, from, until), hits),
        ];
        return [.. checks.OfType<MorningCheck>()];
    }

    /// <summary>Compares the mean during the hits with the mean before them, or their nights with their days if the matter is about nights.</summary>
    /// <returns>Null where too few hours were measured, or the mean to compare with is zero.</returns>
    public static MorningCheck? Compare(string what, IReadOnlyDictionary<DateTime, decimal> hours, List<PatternHit> hits)
    {
        var within = hours.Where(hour => hits.Exists(hit => hit.From <= hour.Key && hour.Key.AddHours(1) <= hit.To)).ToList();
        var length = FindPatterns.MergeTouching(hits.Select(hit => hit with { Code = "", Factor = "" })).Sum(hit => (hit.To - hit.From).TotalHours);
        // A stopped plant may send nothing, so the measured hours must not be taken to represent long gaps.
        if (within.Count < 0.9 * length)
            return null;
        if (hits.Exists(hit => NightChecks.Contains(hit.Code)))
        {
            var atNight = within.ToLookup(hour => hour.Key.Hour is >= NightFrom or < NightUntil, hour => hour.Value);
            return CompareMeans(what, $"夜间（{NightFrom}时至次日{NightUntil}时）", [.. atNight[true]], "白天", [.. atNight[false]]);
        }
        var first = hits.Min(hit => hit.From);
        var before = hours.Where(hour => hour.Key.AddHours(1) <= first).Select(hour => hour.Value).ToList();
        return CompareMeans(what, "异常时段", within.ConvertAll(hour => hour.Value), "此前", before);
    }

    private static MorningCheck? CompareMeans(string what, string period, List<decimal> values, string usualPeriod, List<decimal> usual)
    {
        if (values.Count == 0 || usual.Count < MinUsualHours || usual.Average() <= 0)
            return null;
        var percent = Math.Round(100 * values.Average() / usual.Average(), MidpointRounding.ToEven);
        return new(percent < UnchangedPercent, what, $"{period}测得{values.Count}小时，均值是{usualPeriod}{usual.Count}小时的{percent:0}%");
    }
}
