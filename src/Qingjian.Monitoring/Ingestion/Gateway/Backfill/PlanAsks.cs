namespace Qingjian.Monitoring.Ingestion.Gateway.Backfill;

/// <summary>An earlier request for a stretch of periods, Beijing clock.</summary>
internal readonly record struct AskedBefore(DateTime From, DateTime To, DateTime At);

/// <summary>A request to make now.</summary>
/// <param name="From">Start of the first period, Beijing clock.</param>
/// <param name="To">Start of the last.</param>
/// <param name="Periods">How many.</param>
/// <param name="Turn">1 for the first time.</param>
internal sealed record PlannedAsk(DateTime From, DateTime To, int Periods, int Turn);

/// <summary>Decides which missing periods to request now: at once, again at the intervals that the law sets after the first request, and then no
/// more.</summary>
internal static class PlanAsks
{
    /// <param name="missing">Starts of missing periods, in order.</param>
    /// <param name="step">Length of a period.</param>
    /// <param name="earlierAsks">Requests made before for this logger and kind.</param>
    /// <param name="now">Beijing clock.</param>
    /// <param name="retryDelays">The times of the repetitions, counted from the first request.</param>
    /// <param name="maxPeriods">Most periods of one request.</param>
    /// <returns>Requests in order of time, and when the next repetition is due (null for none).</returns>
    public static (IReadOnlyList<PlannedAsk> Asks, DateTime? Next) Plan(
        IReadOnlyList<DateTime> missing,
        TimeSpan step,
        IReadOnlyList<AskedBefore> earlierAsks,
        DateTime now,
        IReadOnlyList<TimeSpan> retryDelays,
        int maxPeriods
    )
    {
        var asks = new List<PlannedAsk>();
        DateTime? next = null;
        foreach (var start in missing)
        {
            var (times, first) = CountEarlierAsks(earlierAsks, start);
            if (times > retryDelays.Count)
                continue;
            if (times > 0 && now < first + retryDelays[times - 1])
            {
                if (next is null || first + retryDelays[times - 1] < next)
                    next = first + retryDelays[times - 1];
                continue;
            }
            if (asks.Count > 0 && asks[^1] is var last && last.Turn == times + 1 && last.To + step == start && last.Periods < maxPeriods)
                asks[^1] = last with { To = start, Periods = last.Periods + 1 };
            else
                asks.Add(new(start, start, 1, times + 1));
        }
        return (asks, next);
    }

    private static (int Times, DateTime First) CountEarlierAsks(IReadOnlyList<AskedBefore> earlierAsks, DateTime start)
    {
        var (times, first) = (0, DateTime.MaxValue);
        foreach (var request in earlierAsks)
        {
            if (start < request.From || start > request.To)
                continue;
            times++;
            if (request.At < first)
                first = request.At;
        }
        return (times, first);
    }
}
