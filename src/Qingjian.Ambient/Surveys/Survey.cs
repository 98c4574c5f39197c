namespace Qingjian.Ambient.Surveys;

internal enum SurveyState
{
    [Label("有效", Tone.Accent)]
    Kept,

    [Label("已作废", Tone.Paused)]
    Withdrawn,
}

/// <summary>What carried the instrument. A boat measures water, the others air.</summary>
internal enum SurveyCraft
{
    [Label("走航车")]
    Vehicle,

    [Label("无人机")]
    Drone,

    [Label("走航船")]
    Boat,
}

/// <summary>走航: one mission of a vehicle, a drone or a boat that measured on its way.</summary>
internal sealed class Survey : IStateful<SurveyState>
{
    public required string Id { get; init; }

    [FormField("名称", MaxLength = 60)]
    public required string Name { get; init; }
    public required string Division { get; init; }

    [FormField("方式")]
    public SurveyCraft Craft { get; init; }

    [FormField("设备", MaxLength = 60, Optional = true)]
    public string? Device { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset FromAt { get; init; }
    public DateTimeOffset UntilAt { get; init; }
    public int Points { get; init; }
    public int Metres { get; init; }

    /// <summary>The factor names, separated by 、.</summary>
    public required string Factors { get; init; }
    public int SpotCount { get; init; }

    /// <summary>The file as the instrument saved it.</summary>
    public string? FileId { get; init; }
    public SurveyState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() => new("survey", "走航", Name, ByName, State.InChinese(), $"/surveys/{Id}");
}

/// <summary>A survey's measurements and the hot spots found in them. Stored separately because it is large.</summary>
internal sealed class SurveyTrack : IDivisionScoped
{
    /// <summary>The id of the survey.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required MeasuredTrack Track { get; init; }
    public required IReadOnlyList<SurveySpot> Spots { get; init; }

    /// <summary>What was left out or assumed.</summary>
    public required IReadOnlyList<string> Notes { get; init; }
}

/// <summary>Points in order of time, as columns of one length.</summary>
/// <param name="Times">Unix milliseconds.</param>
/// <param name="Longitudes">Degrees CGCS2000.</param>
internal sealed record MeasuredTrack(long[] Times, double[] Longitudes, double[] Latitudes, IReadOnlyList<TrackColumn> Columns)
{
    public Coordinates PlaceOf(int point) => new(Longitudes[point], Latitudes[point]);

    public DateTimeOffset TimeOf(int point) => DateTimeOffset.FromUnixTimeMilliseconds(Times[point]);
}

/// <summary>One factor along a track.</summary>
/// <param name="Values">Null where it was not measured.</param>
internal sealed record TrackColumn(string Name, string Unit, double?[] Values);

/// <summary>高值区: a cluster of high values, located at its peak.</summary>
/// <param name="Number">From 1 within its mission.</param>
/// <param name="WindFrom">Degrees from north; null in a calm, without a wind, and on water.</param>
/// <param name="Way">How its sources were looked for, in a sentence.</param>
/// <param name="Sources">The nearest first.</param>
internal sealed record SurveySpot(
    int Number,
    string Factor,
    DateTimeOffset At,
    double Longitude,
    double Latitude,
    int Points,
    double Peak,
    double Mean,
    double Background,
    double? WindFrom,
    string Way,
    IReadOnlyList<SpotSource> Sources
)
{
    /// <summary>Whether some values were above the instrument's range, so that the peak and the mean are lower bounds.</summary>
    public bool AboveRange { get; init; }
}

/// <param name="Where">From the hot spot, e.g. 西北450米.</param>
internal sealed record SpotSource(string EnterpriseId, string Name, string Division, double Longitude, double Latitude, string Where);
