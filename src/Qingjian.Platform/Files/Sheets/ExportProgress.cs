namespace Qingjian.Platform.Files.Sheets;

/// <summary>How far the export of the present request has come. Another thread may read it meanwhile.</summary>
public sealed class ExportProgress
{
    private volatile int done,
        total = -1;

    /// <summary>Title of the table; null until it is known.</summary>
    internal string? Title { get; set; }

    /// <summary>A description of which rows are exported; null for all.</summary>
    internal string? Scope { get; set; }

    /// <summary>The number of rows written so far.</summary>
    internal int Done => done;

    /// <summary>Rows in all; null until they are counted.</summary>
    internal int? Total
    {
        get => total < 0 ? null : total;
        set => total = value ?? -1;
    }

    /// <summary>Passes the rows through and counts them as they are enumerated.</summary>
    internal IEnumerable<T> TrackRows<T>(IEnumerable<T> rows, CancellationToken ct)
    {
        Total ??= (rows as IReadOnlyCollection<T>)?.Count;
        foreach (var row in rows)
        {
            ct.ThrowIfCancellationRequested();
            yield return row;
            done++;
        }
    }
}
