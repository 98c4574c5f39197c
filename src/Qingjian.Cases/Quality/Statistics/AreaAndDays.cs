namespace Qingjian.Cases.Quality.Statistics;

/// <summary>The filter for statistics: area, period and source label.</summary>
/// <param name="Division">Division code: only rows in it.</param>
/// <param name="From">First Beijing day, inclusive.</param>
/// <param name="To">Last Beijing day, inclusive.</param>
/// <param name="Segment">A source label: only rows of sources with this label.</param>
internal sealed record AreaAndDays(string? Division = null, DateOnly? From = null, DateOnly? To = null, string? Segment = null)
{
    /// <summary>The same filter as a list query.</summary>
    public ListQuery ToListQuery() => new(Division: Division, From: From, To: To, Segment: Segment);

    /// <summary>Address of a list with these conditions and some of its own; those without a value are left out.</summary>
    public string PathTo(string list, params (string Name, string? Value)[] extraConditions)
    {
        (string Name, string? Value)[] all =
        [
            .. extraConditions,
            ("division", Division),
            ("segment", Segment),
            ("from", From?.ToString("O", CultureInfo.InvariantCulture)),
            ("to", To?.ToString("O", CultureInfo.InvariantCulture)),
        ];
        return list + QueryString.Create(all.Where(part => !string.IsNullOrEmpty(part.Value)).Select(part => KeyValuePair.Create(part.Name, part.Value)));
    }

    /// <summary>A row for the whole area, then one for each county. The city's own rows count only in the first, because the city's code would select all
    /// counties.</summary>
    public List<TRow> ByCounty<T, TRow>(
        IReadOnlyList<T> counts,
        Func<T, string> division,
        IDivisions divisions,
        Func<string, AreaAndDays, IReadOnlyList<T>, TRow> buildRow
    ) =>
        [
            buildRow("合计", this, counts),
            .. counts
                .GroupBy(count => division(count)[..6])
                .Where(county => !county.Key.EndsWith("00", StringComparison.Ordinal) && county.Key.Length >= (Division?.Length ?? 0))
                .OrderBy(county => county.Key, StringComparer.Ordinal)
                .Select(county => buildRow(divisions.Find(county.Key)?.Name ?? county.Key, this with { Division = county.Key }, [.. county])),
        ];
}
