using Qingjian.Insight.Counting;

namespace Qingjian.Insight.DataRequests;

/// <summary>Counts an area's figures from current data, with the same result for every caller: without sealed cases, and for all sources.</summary>
internal sealed class Prefill(IServiceScopeFactory scopes) : IDisposable
{
    private AsyncServiceScope? readerScope;

    public void Dispose() => readerScope?.Dispose();

    /// <returns>One for each column; null for a free one, and for one that cannot be counted.</returns>
    public async Task<IReadOnlyList<CanvassCount?>> CountColumns(Canvass canvass, string area, CancellationToken ct)
    {
        readerScope ??= scopes.AsReaderOf(canvass.Division);
        var counter = readerScope.Value.ServiceProvider.GetRequiredService<Counter>();
        var (counts, prefix) = (new List<CanvassCount?>(), DivisionScope.Prefix(area));
        foreach (var column in canvass.Columns)
        {
            // Query the whole area, so that the rows of a dataset are read once for all its parts.
            var question = new CountQuestion(column.Measure, Division: canvass.Division, From: canvass.FromDay, To: canvass.ToDay);
            if (column.Kind is not CanvassKind.Counted || !(await counter.Select(column.Dataset, question, ct)).Try(out var selection, out _))
            {
                counts.Add(null);
                continue;
            }
            var rows = selection.Rows.Where(row => row.Division.StartsWith(prefix, StringComparison.Ordinal));
            var cell = CountedCell.Of(selection.Measures[0], rows, (question with { Division = area }).PathTo(column.Dataset, column.Measure));
            counts.Add(new(cell.Value, cell.Part, cell.Whole, cell.Path));
        }
        return counts;
    }
}
