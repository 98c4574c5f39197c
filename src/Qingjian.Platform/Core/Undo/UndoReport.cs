namespace Qingjian.Platform.Core.Undo;

/// <summary>A row of an import, as the page names it.</summary>
/// <param name="Place">E.g. 第3行; null where it is not known.</param>
/// <param name="Name">What it is about.</param>
/// <param name="Path">Console address of the entity, or of what depends on it.</param>
/// <param name="Why">Why the row is kept.</param>
/// <param name="By">Who worked on it last.</param>
/// <param name="At">When that person worked on it.</param>
public sealed record UndoLine(string? Place, string Name, string? Path = null, string? Why = null, string? By = null, DateTimeOffset? At = null);

/// <summary>Rows with the same outcome: how many there are, and the first of them.</summary>
/// <param name="max">How many rows are listed.</param>
public sealed class UndoLines(int max)
{
    private readonly List<UndoLine> listedLines = [];

    /// <summary>The number of all rows, listed or not.</summary>
    public int Count { get; private set; }

    /// <summary>The listed rows: those that come first in the file.</summary>
    public IReadOnlyList<UndoLine> Named => listedLines;

    /// <summary>An import is undone from its end, so each new row is inserted before the others.</summary>
    public void Add(UndoLine line)
    {
        Count++;
        listedLines.Insert(0, line);
        if (listedLines.Count > max)
            listedLines.RemoveAt(max);
    }
}

/// <summary>What undoing an import does, or would do.</summary>
public sealed class UndoReport
{
    private const int MaxListed = 200,
        MaxKeptListed = 5_000;

    /// <summary>Stored records that the import had made; one row of the file may have made several.</summary>
    public int Removed { get; private set; }

    /// <summary>Stored records that it had changed.</summary>
    public int Restored { get; private set; }

    /// <summary>Stored records that stay.</summary>
    public int Kept { get; private set; }

    /// <summary>Rows of the file that created something new, which is removed.</summary>
    public UndoLines RemovedRows { get; } = new(MaxListed);

    /// <summary>Rows that changed something, which is restored.</summary>
    public UndoLines RestoredRows { get; } = new(MaxListed);

    /// <summary>Rows that were worked on since.</summary>
    public UndoLines KeptRows { get; } = new(MaxKeptListed);

    /// <summary>Rows that this call did not reach.</summary>
    public int Left { get; internal set; }

    /// <summary>Where the next call continues; null at the end.</summary>
    public long? Next { get; internal set; }

    /// <summary>Adds a row that is undone, with the numbers of its removed and restored records.</summary>
    public void AddUndone(UndoLine line, int removed, int restored)
    {
        (Removed, Restored) = (Removed + removed, Restored + restored);
        (restored > 0 ? RestoredRows : RemovedRows).Add(line);
    }

    /// <summary>Adds a row that is kept, with the number of its records.</summary>
    public void AddKept(UndoLine line, int records = 1)
    {
        Kept += records;
        KeptRows.Add(line);
    }
}
