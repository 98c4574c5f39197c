namespace Qingjian.Ambient.Quality;

/// <summary>The means of one site and Beijing day, kept so that a year need not be read hour by hour. The store itself adds the row and counts each change of
/// a value of that day (<c>0200-site-day</c>).</summary>
internal sealed class SiteDay
{
    private static readonly int Epoch = new DateOnly(1970, 1, 1).DayNumber;

    public required string SiteId { get; init; }

    /// <summary>Days since 1970.</summary>
    public int Number { get; init; }
    public long Changes { get; init; }

    /// <summary>The number of changes that the means include. The means are valid only while this equals Changes.</summary>
    public long Counted { get; set; }
    public required IReadOnlyDictionary<string, decimal> Means { get; set; }

    /// <summary>The codes whose means come only from manual samples, as a name list. Null for a day that was calculated before this field existed.</summary>
    public string? ByHand { get; set; }

    /// <summary>The number of hours pending review. Null for a day that was never screened, because it is not an air day or an earlier release calculated
    /// it.</summary>
    public int? Held { get; set; }
    public IReadOnlyList<SuspectHours> Suspects { get; set; } = [];

    public static int NumberOf(DateOnly day) => day.DayNumber - Epoch;

    public static DateOnly DayOf(int number) => DateOnly.FromDayNumber(number + Epoch);
}

/// <summary>The valid values of one day, by code: means, and of ozone the greatest mean of eight hours.</summary>
internal sealed record DayMeans(DateOnly Day, IReadOnlyDictionary<string, decimal> Values)
{
    /// <summary>For water: the codes that have no automatic value on this day.</summary>
    public IReadOnlyList<string> ByHand { get; init; } = [];

    /// <summary>For a station: its hours pending review. <see cref="Values"/> includes them.</summary>
    public IReadOnlyList<SuspectHours> Suspects { get; init; } = [];

    /// <summary>For an area on a day of sand and dust: its values after the deduction.</summary>
    public IReadOnlyDictionary<string, decimal>? AfterDust { get; init; }

    /// <summary>Returns the values without the hours that are pending review.</summary>
    public Dictionary<string, decimal> ValuesWithoutSuspects()
    {
        var values = Values.ToDictionary();
        foreach (var suspect in Suspects)
            if (suspect.Rest is { } rest)
                values[suspect.Code] = rest;
            else
                values.Remove(suspect.Code);
        return values;
    }
}
