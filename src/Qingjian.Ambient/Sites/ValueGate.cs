using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Sites;

/// <summary>The single entry point for values from the API, files and loggers. It changes rows; the caller commits.</summary>
internal sealed class ValueGate(AmbientDb db)
{
    /// <summary>Checks that the site accepts a value for this time.</summary>
    public Refusal? CheckAccepts(Site site, SitePeriod period, DateTimeOffset at) =>
        site.Closed ? Refusal.Of("site-closed", $"点位{site.Name}已经停用，不再接收数据；如仍在监测，请先恢复使用。")
        : at.Year < DaySpan.FirstYear || at.Year > db.Now.Year + 1 ? Refusal.OfField("site-year", "rows", $"时间的年份是{at.Year}，请核对。")
        : at > db.Now || (period is SitePeriod.Hour && at.UtcTicks % TimeSpan.TicksPerHour != 0)
            ? Refusal.OfField("site-time", "rows", $"时间{BeijingTime.ClockOf(at):yyyy-MM-dd HH:mm}尚未到，或不是整点，请改正。")
        : null;

    /// <summary>Stores the new values of each entry under the start of its period.</summary>
    /// <returns>The number of entries that contained a new value.</returns>
    public async Task<int> Admit(Site site, SitePeriod period, IReadOnlyList<(DateTimeOffset At, ValueEntry Entry)> arrivals, CancellationToken ct)
    {
        if (arrivals.Count == 0)
            return 0;
        var rowByTime = await LoadRows(site.Id, period, NormaliseTime(arrivals.Min(each => each.At)), NormaliseTime(arrivals.Max(each => each.At)), ct);
        var enteredCount = 0;
        foreach (var (at, entry) in arrivals)
        {
            var row = rowByTime.GetValueOrDefault(NormaliseTime(at));
            var newValues = entry.Values.Where(pair => row?.IsNewValue(entry.Way, pair.Key, pair.Value) != false).ToDictionary();
            if (newValues.Count == 0)
                continue;
            row ??= rowByTime[NormaliseTime(at)] = db
                .Values.Add(
                    new()
                    {
                        SiteId = site.Id,
                        Period = period,
                        At = NormaliseTime(at),
                        Division = site.Division,
                        Measured = new Dictionary<string, decimal>(),
                    }
                )
                .Entity;
            row.Enter(entry with { Values = newValues });
            enteredCount++;
        }
        return enteredCount;
    }

    /// <summary>Whether any of the entries would replace an existing value.</summary>
    public async Task<bool> WouldReplace(Site site, SitePeriod period, IReadOnlyList<(DateTimeOffset At, ValueEntry Entry)> arrivals, CancellationToken ct)
    {
        var rowByTime = await LoadRows(site.Id, period, NormaliseTime(arrivals.Min(each => each.At)), NormaliseTime(arrivals.Max(each => each.At)), ct);
        return arrivals.Any(each =>
            rowByTime.TryGetValue(NormaliseTime(each.At), out var row)
            && each.Entry.Values.Any(pair => row.CurrentValue(pair.Key) is not null && row.IsNewValue(each.Entry.Way, pair.Key, pair.Value))
        );
    }

    // Converts a time to the form that the store returns, because tracked rows are also distinguished by their offset.
    private static DateTimeOffset NormaliseTime(DateTimeOffset at) => DateTimeOffset.FromUnixTimeMilliseconds(at.ToUnixTimeMilliseconds());

    private async Task<Dictionary<DateTimeOffset, SiteValues>> LoadRows(
        string siteId,
        SitePeriod period,
        DateTimeOffset first,
        DateTimeOffset last,
        CancellationToken ct
    )
    {
        // A table with one row per factor supplies the factors of a period one by one, before any is saved.
        if (first == last)
            return await db.Values.FindAsync([siteId, period, first], ct) is { } only ? new() { [first] = only } : [];
        return await db
            .Values.Where(row => row.SiteId == siteId && row.Period == period && row.At >= first && row.At <= last)
            .ToDictionaryAsync(row => row.At, ct);
    }
}
