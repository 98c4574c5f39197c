using Qingjian.Judgement.Incineration;
using Qingjian.Judgement.Marks;
using Qingjian.Judgement.Substitution;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Incineration;

/// <summary>Finds the days and hours that a mark of a furnace, or a late hour, affects. Accounts are used in order of time, so hours in the rest of the year
/// may come out differently, and every later day of the quarter counts the hours without data (articles 10 to 12).</summary>
internal sealed class FurnaceSpread(MonitoringDb db, ISources sources, JudgeFurnace furnaces, FurnaceYears years)
{
    /// <summary>Days to judge anew with the hours of each that differ; empty for an outlet without furnace.</summary>
    /// <param name="markId">A mark that began or ceased to hold.</param>
    /// <param name="last">Last day that was judged.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<IReadOnlyDictionary<DateOnly, HashSet<int>>> FindDaysForMark(string markId, DateOnly last, CancellationToken ct)
    {
        var days = new SortedDictionary<DateOnly, HashSet<int>>();
        if (await db.Marks.AsNoTracking().FirstOrDefaultAsync(mark => mark.Id == markId, ct) is not { } mark)
            return days;
        var first = BeijingTime.DayOf(mark.FromAt);
        if (await sources.DutiesOf(mark.OutletId, first, ct) is not { } duties || furnaces.FindRule(duties) is not var (catalogue, rule))
            return days;
        for (var year = first.Year; year <= BeijingTime.DayOf(mark.ToAt.AddTicks(-1)).Year; year++)
        {
            var end = last.Year > year ? new(year, 12, 31) : last;
            if (end.Year == year)
                foreach (var hour in await FindDifferingHours(mark, catalogue, rule, end, ct))
                    Add(days, hour, end);
        }
        return days;
    }

    /// <summary>Days to judge anew, with the hours of each that may differ, after hours that came late or were corrected: by outlet, those with a furnace
    /// only.</summary>
    /// <param name="late">Hours by outlet, Beijing clock.</param>
    /// <param name="last">Last day that was judged.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<IReadOnlyDictionary<string, IReadOnlyDictionary<DateOnly, HashSet<int>>>> FindDaysForLateHours(
        IReadOnlyDictionary<string, SortedSet<DateTime>> late,
        DateOnly last,
        CancellationToken ct
    )
    {
        var found = new Dictionary<string, IReadOnlyDictionary<DateOnly, HashSet<int>>>(StringComparer.Ordinal);
        foreach (var outlets in late.GroupBy(each => DateOnly.FromDateTime(each.Value.Min)))
        {
            var all = await sources.DutiesOf([.. outlets.Select(each => each.Key)], outlets.Key, ct);
            foreach (var (outlet, hours) in outlets)
            {
                if (!all.TryGetValue(outlet, out var duties) || furnaces.FindRule(duties) is not var (catalogue, rule))
                    continue;
                var days = new SortedDictionary<DateOnly, HashSet<int>>();
                foreach (var year in hours.GroupBy(hour => hour.Year))
                {
                    var end = last.Year > year.Key ? new(year.Key, 12, 31) : last;
                    foreach (var day in year.Select(DateOnly.FromDateTime).Distinct())
                        AddDays(days, day, end);
                    foreach (var hour in await FindDependentHours(outlet, [.. year], catalogue, rule, end, ct))
                        Add(days, hour, end);
                }
                found[outlet] = days;
            }
        }
        return found;
    }

    // Whether an hour uses an account depends on its particulate value, so a change may alter the account's balance for every marked hour after it.
    private async Task<List<DateTime>> FindDependentHours(
        string outlet,
        List<DateTime> changed,
        MarkCatalogue catalogue,
        IncinerationRule rule,
        DateOnly end,
        CancellationToken ct
    )
    {
        if (!rule.Accounts.Any(account => account.ParticulateThrough is not null))
            return [];
        var marked = (await years.CalculateYear(outlet, catalogue, rule, end, ct))
            .Hours.Values.Where(hour => hour.Kind != FurnaceHourKind.Stopped)
            .Select(hour => hour.Start)
            .ToList();
        var first = marked.Find(changed.Contains);
        return first == default ? [] : marked.FindAll(hour => hour > first);
    }

    private async Task<List<DateTime>> FindDifferingHours(Mark mark, MarkCatalogue catalogue, IncinerationRule rule, DateOnly end, CancellationToken ct)
    {
        var (from, to) = (BeijingTime.StartOf(new(end.Year, 1, 1)), BeijingTime.StartOf(end.AddDays(1)));
        var marksOfYear = await db.Marks.AsNoTracking().Where(each => each.OutletId == mark.OutletId && each.FromAt < to && each.ToAt > from).ToListAsync(ct);
        var standingMarks = marksOfYear.FindAll(each => each.State == MarkState.Standing);
        // A change ends one mark and begins another at once: before the change only the earlier mark was in force.
        var earlierMarks =
            mark.State == MarkState.Standing
                ? standingMarks
                    .FindAll(each => each.Id != mark.Id)
                    .Concat(marksOfYear.FindAll(each => each.Id == mark.Replaces && each.State == MarkState.Replaced))
                : standingMarks.FindAll(each => each.Replaces != mark.Id).Append(mark);
        var (hoursBefore, hoursAfter) = (
            years.CalculateYear(mark.OutletId, earlierMarks, catalogue, rule, end).Hours,
            years.CalculateYear(mark.OutletId, standingMarks, catalogue, rule, end).Hours
        );
        return [.. hoursBefore.Keys.Union(hoursAfter.Keys).Where(hour => hoursBefore.GetValueOrDefault(hour) != hoursAfter.GetValueOrDefault(hour)).Order()];
    }

    private static void Add(SortedDictionary<DateOnly, HashSet<int>> days, DateTime hour, DateOnly last)
    {
        var day = DateOnly.FromDateTime(hour);
        AddDays(days, day, last);
        if (days.TryGetValue(day, out var hours))
            hours.Add(hour.Hour);
    }

    // Adds the day and the later days of its quarter. It stops at a day that is already listed, since the days after that are too.
    private static void AddDays(SortedDictionary<DateOnly, HashSet<int>> days, DateOnly day, DateOnly last)
    {
        var quarterEnd = CaptureRate.QuarterOf(day.ToDateTime(TimeOnly.MinValue)).AddMonths(3).AddDays(-1);
        for (var each = day; each <= (quarterEnd < last ? quarterEnd : last) && (each == day || !days.ContainsKey(each)); each = each.AddDays(1))
            days.TryAdd(each, []);
    }
}
