using Qingjian.Monitoring.Ingestion.Gateway.Raw;

namespace Qingjian.Monitoring.Ingestion.Readings;

[Flags]
internal enum PartMarks
{
    None = 0,

    /// <summary>Not every flag is N: one byte for each factor stands before the values.</summary>
    Flags = 1,

    /// <summary>Some factor has a mark: one byte for each factor precedes the values.</summary>
    FactorMarks = 2,

    /// <summary>补传: the data were older than two intervals when they came.</summary>
    Late = 4,
}

/// <summary>What the reader noticed about one factor of a packet.</summary>
[Flags]
internal enum FactorMarks
{
    None = 0,

    /// <summary>A value outside its physical range; kept as sent.</summary>
    Suspect = 1,

    /// <summary>A code no table knows; kept under its own name.</summary>
    UnknownCode = 2,

    /// <summary>Only the first letter of the flag was stored, and the full flag was not one of the 2017 edition. Written by data formats 1 and 2
    /// only.</summary>
    CutFlag = 4,

    /// <summary>Sent with a later hour than that of its sample, to which it belongs.</summary>
    SentLater = 8,

    /// <summary>The flag is not N, and came in a packet of HJ 212-2025.</summary>
    Flag2025 = 16,
}

/// <summary>Which packet a value came in.</summary>
/// <param name="ReceivedAt">Unix milliseconds UTC.</param>
/// <param name="QnTime">Milliseconds of Beijing time since 1970; the reception where the packet has no QN. Orders revisions.</param>
internal readonly record struct Origin(RawId Raw, long ReceivedAt, long QnTime)
{
    /// <summary>Later by QN, then by arrival.</summary>
    public bool IsLaterThan(Origin other) => (QnTime, Raw.Value).CompareTo((other.QnTime, other.Raw.Value)) > 0;
}

/// <summary>The values of one packet that count for one reading, packed. Most readings have one part; a split packet or a correction
/// of some factors makes it two.</summary>
/// <param name="Body">Flags where they differ from N, marks where there are any, then the values in the order of the layout.</param>
internal readonly record struct Part(Layout Layout, Origin Origin, PartMarks Marks, ReadOnlyMemory<byte> Body)
{
    /// <summary>Where in the body the values begin.</summary>
    public int ValuesAt => MarksAt + (Marks.HasFlag(PartMarks.FactorMarks) ? Layout.Factors.Count : 0);

    private int MarksAt => Marks.HasFlag(PartMarks.Flags) ? Layout.Factors.Count : 0;

    public char FlagOf(int factor) => Marks.HasFlag(PartMarks.Flags) ? (char)Body.Span[factor] : 'N';

    public FactorMarks MarksOf(int factor) => Marks.HasFlag(PartMarks.FactorMarks) ? (FactorMarks)Body.Span[MarksAt + factor] : FactorMarks.None;
}

/// <summary>One factor, unpacked. A flag that was not sent is read as N (ruling M7).</summary>
internal sealed record Cell(string Code, char Flag, bool HasFlag, FactorMarks Marks, CellValue[] Values, Origin Origin, bool Late)
{
    /// <summary>The flag as sent, where it is not a letter of the 2017 edition; otherwise null.</summary>
    public string? FlagText { get; init; }

    /// <summary>Whether an earlier version may have lost a part of the flag: its further letters, or the edition of a letter whose meaning changed.</summary>
    public bool FlagIsIncomplete => Marks.HasFlag(FactorMarks.CutFlag) || (Flag is 'B' or 'S' or 'P' && !Marks.HasFlag(FactorMarks.Flag2025));

    /// <summary>The same values with the flag of another reading of their packet.</summary>
    public Cell WithFlagOf(Cell other) =>
        this with
        {
            Flag = other.Flag,
            FlagText = other.FlagText,
            Marks = (Marks & ~FactorMarks.CutFlag) | (other.Marks & (FactorMarks.CutFlag | FactorMarks.Flag2025)),
        };

    public bool IsSameAs(Cell other)
    {
        if (Flag != other.Flag || FlagText != other.FlagText || Values.Length != other.Values.Length)
            return false;
        foreach (var value in Values)
        {
            var found = false;
            foreach (var theirs in other.Values)
                found |= theirs.Field == value.Field && theirs.Number == value.Number && theirs.Text == value.Text;
            if (!found)
                return false;
        }
        return true;
    }

    /// <summary>Whether both cells have a field in common; if not, they complement each other.</summary>
    public bool Overlaps(Cell other)
    {
        if (Values.Length == 0 || other.Values.Length == 0)
            return Values.Length == other.Values.Length;
        foreach (var value in Values)
        foreach (var theirs in other.Values)
            if (theirs.Field == value.Field)
                return true;
        return false;
    }
}

/// <param name="Field">The suffix, e.g. <c>ZsAvg</c>.</param>
/// <param name="Number">Null when missing or no number.</param>
internal readonly record struct CellValue(string Field, decimal? Number, string? Text);
