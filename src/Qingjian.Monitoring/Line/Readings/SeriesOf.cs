using System.Runtime.InteropServices;
using Qingjian.Hj212;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Line.Readings;

/// <summary>Why a stretch of time has no valid value.</summary>
internal enum GapKind
{
    /// <summary>缺数: nothing came.</summary>
    Missing,

    /// <summary>无效: a value came with a flag that does not count.</summary>
    Invalid,

    /// <summary>停运.</summary>
    Stopped,

    /// <summary>接入前: no logger had been heard yet.</summary>
    Before,
}

/// <param name="At">Start of the period or bucket, Beijing time.</param>
/// <param name="Value">Value of record, or the mean of the bucket's valid values; null where there is none.</param>
/// <param name="Low">Least value of the bucket.</param>
/// <param name="High">Greatest value of the bucket.</param>
/// <param name="Flag">The flag, or the most frequent abnormal one of the bucket.</param>
/// <param name="Count">Values the point stands for.</param>
internal sealed record SeriesPoint(
    DateTimeOffset At,
    decimal? Value,
    decimal? Low,
    decimal? High,
    char Flag,
    int Count,
    bool Valid,
    bool Late,
    bool Revised,
    bool Suspect
);

/// <param name="Until">Exclusive.</param>
/// <param name="Word">Chinese, e.g. 缺数 or 校准.</param>
internal sealed record SeriesGap(DateTimeOffset From, DateTimeOffset Until, GapKind Kind, string Word);

/// <summary>Which number of a factor is shown.</summary>
internal enum SeriesValue
{
    /// <summary>Converted where there is one, else measured.</summary>
    Judged,

    /// <summary>实测值.</summary>
    Measured,

    /// <summary>折算值.</summary>
    Converted,

    /// <summary>累计值.</summary>
    Total,
}

/// <summary>Makes the points and gaps of one factor out of readings in order of time.</summary>
internal static class SeriesOf
{
    /// <param name="readings">One factor's readings, oldest first.</param>
    /// <param name="step">How often a value is due.</param>
    /// <param name="until">Exclusive; nothing is due after <paramref name="dueBefore"/>.</param>
    /// <param name="points">Most points wanted; more are put together in equal buckets.</param>
    /// <param name="connected">When the source began to be heard; null for always.</param>
    public static (IReadOnlyList<SeriesPoint> Points, IReadOnlyList<SeriesGap> Gaps, int BucketSeconds) Make(
        IEnumerable<(Reading Reading, FactorReading Factor)> readings,
        SeriesValue which,
        TimeSpan step,
        DateTimeOffset from,
        DateTimeOffset until,
        DateTimeOffset dueBefore,
        int points,
        DateTimeOffset? connected = null
    )
    {
        var all = readings.Select(pair => Point(pair.Reading, pair.Factor, which)).ToList();
        var gaps = Gaps(all, step, FirstDue(from, step), until < dueBefore ? until : dueBefore, connected ?? from);
        if (all.Count <= points)
            return (all, gaps, 0);
        var seconds = (int)Math.Max(step.TotalSeconds, Math.Ceiling((until - from).TotalSeconds / points / step.TotalSeconds) * step.TotalSeconds);
        List<SeriesPoint> buckets = [];
        for (var (first, next) = (0, 1); first < all.Count; first = next++)
        {
            var start = from.AddSeconds((all[first].At - from).Ticks / (seconds * TimeSpan.TicksPerSecond) * seconds);
            for (var end = start.AddSeconds(seconds); next < all.Count && all[next].At < end; )
                next++;
            buckets.Add(Bucket(CollectionsMarshal.AsSpan(all)[first..next], start));
        }
        return (buckets, gaps, seconds);
    }

    /// <summary>N and T count for judgement (HJ 212-2017 table 8).</summary>
    public static bool IsValid(char flag) => flag is 'N' or 'T';

    private static SeriesPoint Point(Reading reading, FactorReading factor, SeriesValue which)
    {
        var (value, low, high) = which switch
        {
            SeriesValue.Measured => (factor.Value, factor.Min, factor.Max),
            SeriesValue.Converted => (factor.Converted, factor.ConvertedMin, factor.ConvertedMax),
            SeriesValue.Total => (factor.Total, null, null),
            _ when factor.Converted is not null => (factor.Converted, factor.ConvertedMin, factor.ConvertedMax),
            _ => (factor.Value, factor.Min, factor.Max),
        };
        return new SeriesPoint(
            reading.Time,
            value,
            low,
            high,
            factor.Flag,
            1,
            value is not null && IsValid(factor.Flag),
            factor.Late,
            reading.Revision > 0,
            factor.Suspect
        );
    }

    // By loops: a year of hours has thousands of buckets.
    private static SeriesPoint Bucket(ReadOnlySpan<SeriesPoint> points, DateTimeOffset at)
    {
        var (valid, late, revised, suspect) = (false, false, false, false);
        List<char>? abnormal = null;
        foreach (var point in points)
        {
            (valid, late, revised, suspect) = (valid || point.Valid, late || point.Late, revised || point.Revised, suspect || point.Suspect);
            if (!IsValid(point.Flag))
                (abnormal ??= []).Add(point.Flag);
        }
        var flag = abnormal?.CountBy(each => each).MaxBy(each => each.Value).Key ?? 'N';

        // Values that do not count are shown only where there are no others.
        var (shown, sum, low, high) = (0, 0m, decimal.MaxValue, decimal.MinValue);
        foreach (var point in points)
            if (point.Value is { } value && point.Valid == valid)
                (shown, sum, low, high) = (shown + 1, sum + value, Math.Min(low, point.Low ?? value), Math.Max(high, point.High ?? value));
        return shown == 0
            ? new(at, null, null, null, flag, points.Length, valid, late, revised, suspect)
            : new(at, decimal.Round(sum / shown, 4), low, high, flag, points.Length, valid, late, revised, suspect);
    }

    // A stretch may begin in the middle of a period, which then belongs to what lies before it.
    private static DateTimeOffset FirstDue(DateTimeOffset from, TimeSpan step)
    {
        var midnight = from - from.TimeOfDay;
        return midnight + step * Math.Ceiling(from.TimeOfDay / step);
    }

    private static List<SeriesGap> Gaps(List<SeriesPoint> points, TimeSpan step, DateTimeOffset from, DateTimeOffset until, DateTimeOffset connected)
    {
        var gaps = new List<SeriesGap>();
        var (expected, half) = (from, step * 0.5);
        if (connected - from > half)
        {
            expected = connected < until ? connected : until;
            Add(gaps, from, expected, GapKind.Before, "接入前");
        }
        foreach (var point in points)
        {
            // A beat that comes a little late is no gap.
            if (point.At - expected > half && point.At > expected)
                Add(gaps, expected, point.At, GapKind.Missing, "缺数");
            if (point.Flag == 'F')
                Add(gaps, point.At, point.At + step, GapKind.Stopped, "停运");
            else if (!IsValid(point.Flag))
                Add(gaps, point.At, point.At + step, GapKind.Invalid, DataFlags.NameOf(point.Flag) ?? $"未知标记 {point.Flag}");
            else if (point.Value is null)
                Add(gaps, point.At, point.At + step, GapKind.Missing, "缺数");
            expected = point.At + step;
        }
        if (until - expected > half)
            Add(gaps, expected, until, GapKind.Missing, "缺数");
        return gaps;
    }

    private static void Add(List<SeriesGap> gaps, DateTimeOffset from, DateTimeOffset until, GapKind kind, string word)
    {
        if (gaps.Count > 0 && gaps[^1] is var last && last.Kind == kind && last.Word == word && last.Until >= from)
            gaps[^1] = last with { Until = until };
        else
            gaps.Add(new SeriesGap(from, until, kind, word));
    }
}
