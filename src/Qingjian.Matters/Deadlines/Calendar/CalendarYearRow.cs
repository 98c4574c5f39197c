namespace Qingjian.Matters.Deadlines.Calendar;

/// <summary>One loading of a working calendar year by an administrator. Never changed: the latest loading of a year holds.</summary>
internal sealed class CalendarYearRow
{
    public required string Id { get; init; }
    public int Year { get; init; }

    /// <summary>True when no notice of the State Council stands behind it: dates on it are marked 暂定.</summary>
    public bool Provisional { get; init; }

    /// <summary>The notice, or how the provisional year was made.</summary>
    public required string Document { get; init; }

    /// <summary>The law file as it is read, JSON.</summary>
    public required string Text { get; init; }
    public required string Sha256 { get; init; }
    public required List<MovedDeadline> Moved { get; init; }
    public required string LoadedBy { get; init; }
    public required string LoadedByName { get; init; }
    public DateTimeOffset LoadedAt { get; init; }

    public LawFile File => FileOf(Year, Text);

    public static LawFile FileOf(int year, string text) => new(CalendarText.PathOf(year), System.Text.Encoding.UTF8.GetBytes(text));
}
