using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>Finds the days before the installation for which data is available. An imported table covers the days from its first row to its last. Rows entered
/// in other ways do the same, as long as every calendar month between them has a row. An isolated row therefore covers only its own day.</summary>
internal sealed class FindKnownDays(MattersDb db) : IKnownDays
{
    /// <summary>A row whose date is farther than this from the others is likely to have a mistyped year.</summary>
    private const int MonthsApartInTable = 6;

    private readonly Dictionary<(PastKind, string), List<(DateOnly, DateOnly)>> periodCache = [];
    private DateOnly? firstDayOfUse;

    public async Task<KnownDays?> Find(string? imported, ListQuery asked, Func<ListQuery, Task<IEnumerable<DateOnly>>> daysOf, CancellationToken ct)
    {
        var since = firstDayOfUse ??= await db.FindFirstDay(ct) ?? db.Today;
        if (asked.From is not { Year: > 1 } from || from >= since)
            return null;
        var (eve, area) = (since.AddDays(-1), DivisionScope.Prefix(asked.Division ?? ""));
        var to = asked.To < eve ? asked.To.Value : eve;
        var known = KnownDays.Of(since, imported is null ? [] : await LoadImportedPeriods(Enum.Parse<PastKind>(imported), area, ct));
        if (known.DescribeKnown(from, to) is null)
            return known;
        // The months on both sides show whether the rows continue there.
        var days = await daysOf(asked with { From = StartOfMonth(from).AddMonths(-1), To = new[] { eve, StartOfMonth(to).AddMonths(2).AddDays(-1) }.Min() });
        return KnownDays.Of(since, [.. known.Earlier, .. BuildPeriods(days, 1)]);
    }

    private static DateOnly StartOfMonth(DateOnly day) => day.AddDays(1 - day.Day);

    // A city's table covers its whole date range for each county that has a row in it.
    private async Task<List<(DateOnly, DateOnly)>> LoadImportedPeriods(PastKind kind, string area, CancellationToken ct)
    {
        if (periodCache.TryGetValue((kind, area), out var found))
            return found;
        var (rows, callerDivision) = (db.Set<BroughtIn>().IgnoreQueryFilters().Where(row => row.Kind == kind), db.Caller.Division);
        var imports = await rows.Where(row => row.Division.StartsWith(area) && row.Division.StartsWith(callerDivision))
            .Select(row => row.ImportId)
            .Distinct()
            .ToListAsync(ct);
        var days = await rows.Where(row => imports.Contains(row.ImportId)).Select(row => new { row.ImportId, row.Day }).Distinct().ToListAsync(ct);
        return periodCache[(kind, area)] = [
            .. days.GroupBy(each => each.ImportId, each => each.Day).SelectMany(table => BuildPeriods(table, MonthsApartInTable)),
        ];
    }

    // Returns a period for each day, and for each gap to the next day if that day is at most the given number of calendar months later.
    private static IEnumerable<(DateOnly, DateOnly)> BuildPeriods(IEnumerable<DateOnly> days, int months)
    {
        var sorted = days.Distinct().Order().ToList();
        return sorted.Zip(sorted.Skip(1)).Where(pair => StartOfMonth(pair.Second) <= StartOfMonth(pair.First).AddMonths(months)).Concat(sorted.Zip(sorted));
    }
}
