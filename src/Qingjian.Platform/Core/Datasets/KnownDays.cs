using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Datasets;

/// <summary>The days for which the absence of rows of some kind means that nothing happened. Nothing is known of all other days.</summary>
/// <param name="Opened">The first day of the installation. It and all later days are known.</param>
/// <param name="Earlier">The known stretches before it, in their order and apart from one another. Both ends belong to them.</param>
public sealed record KnownDays(DateOnly Opened, IReadOnlyList<(DateOnly From, DateOnly To)> Earlier)
{
    private const int MaxStretchesNamed = 3;
    private const string NoteEnd = "。没有数据的时间不按0计。";

    /// <summary>The days since the opening, with some stretches that may overlap.</summary>
    public static KnownDays Of(DateOnly opened, IEnumerable<(DateOnly From, DateOnly To)> stretches)
    {
        var (merged, dayBeforeOpening) = (new List<(DateOnly From, DateOnly To)>(), opened.AddDays(-1));
        foreach (var (from, to) in stretches.Where(each => each.From < opened).Order())
            if (merged is [.., var last] && from.DayNumber <= last.To.DayNumber + 1)
                merged[^1] = (last.From, Min(Max(last.To, to), dayBeforeOpening));
            else
                merged.Add((from, Min(to, dayBeforeOpening)));
        return new(opened, merged);
    }

    /// <summary>How many of some days are known.</summary>
    public int CountKnown(DateOnly from, DateOnly to) => ListKnownWithin(from, to).Sum(each => each.To.DayNumber - each.From.DayNumber + 1);

    /// <summary>Whether nine tenths of the given days are known. With fewer, their figures are not compared with others.</summary>
    public bool Covers(DateOnly from, DateOnly to) => CountKnown(from, to) * 10 >= (to.DayNumber - from.DayNumber + 1) * 9;

    /// <summary>Which of some days are known, e.g. 只有2027年1月5日以来的数据; null where all are.</summary>
    public string? DescribeKnown(DateOnly from, DateOnly to) =>
        CountKnown(from, to) > to.DayNumber - from.DayNumber
            ? null
            : ListKnownWithin(from, to).ToList() switch
            {
                [] => "没有数据",
                { Count: > MaxStretchesNamed } => "只有部分月份的数据",
                var some => $"只有{string.Join('、', some.Select(FormatStretch))}的数据",
            };

    /// <summary>Turns such a description into the note shown beside the figures.</summary>
    public string Note(string brief) => $"{FirstDays.DescribeOpening(Opened)}，{brief}{NoteEnd}";

    /// <summary>Joins the <see cref="Note"/>s of the sections of one paper into one note, which names the first day once.</summary>
    /// <param name="notes">At least one.</param>
    /// <param name="sections">How many sections the paper has.</param>
    public static string JoinNotes(IReadOnlyList<(string Heading, string Note)> notes, int sections)
    {
        var opening = notes[0].Note.Split('，')[0];
        var briefs = notes
            .GroupBy(each => each.Note[(opening.Length + 1)..^NoteEnd.Length], each => $"“{each.Heading}”")
            .Select(same => same.Count() == sections ? same.Key : $"{string.Concat(same)}{same.Key}");
        return $"{opening}，{string.Join('；', briefs)}{NoteEnd}";
    }

    private IEnumerable<(DateOnly From, DateOnly To)> ListKnownWithin(DateOnly from, DateOnly to) =>
        Earlier
            .Append((From: Opened, To: DateOnly.MaxValue))
            .Select(each => (From: Max(each.From, from), To: Min(each.To, to)))
            .Where(each => each.From <= each.To);

    private string FormatStretch((DateOnly From, DateOnly To) days) =>
        BeijingTime.InChinese(days.From)
        + (
            days.To >= Opened ? "以来"
            : days.To > days.From ? $"至{BeijingTime.InChinese(days.To)}"
            : ""
        );

    private static DateOnly Min(DateOnly one, DateOnly other) => one < other ? one : other;

    private static DateOnly Max(DateOnly one, DateOnly other) => one > other ? one : other;
}

/// <summary>Finds the known days of a kind of rows.</summary>
public interface IKnownDays
{
    /// <summary>The result is exact for the days that are asked for; null where these begin on the installation's first day or later.</summary>
    /// <param name="imported">The kind of the tables of the past that hold such rows; null where there are none.</param>
    /// <param name="asked">Area and days.</param>
    /// <param name="daysOf">Gives the days of the rows in an area and some days.</param>
    /// <param name="ct">Cancels.</param>
    Task<KnownDays?> Find(string? imported, ListQuery asked, Func<ListQuery, Task<IEnumerable<DateOnly>>> daysOf, CancellationToken ct);
}
