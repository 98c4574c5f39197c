namespace Qingjian.Ambient.Tracing;

internal enum TraceState
{
    [Label("待研判", Tone.Near)]
    Open,

    /// <summary>The whole region rose, so nobody is asked to act.</summary>
    [Label("区域性")]
    Regional,

    [Label("核查中", Tone.Blue)]
    Checking,

    /// <summary>Officers are back, or their task was called off.</summary>
    [Label("待结论", Tone.Near)]
    Answered,

    [Label("已办结", Tone.Good)]
    Closed,
}

/// <summary>溯源: a rise at a site, and the sources that may have caused it. Its report is frozen once somebody has acted on it.</summary>
internal sealed class SourceTrace : IStateful<TraceState>, INumbered
{
    public const string Pages = "/tracings/";

    public required string Id { get; init; }
    public required string Number { get; init; }

    /// <summary>The division of the site.</summary>
    public required string Division { get; init; }
    public required string SiteId { get; init; }
    public required string SiteName { get; init; }
    public required string FactorCode { get; init; }
    public required string FactorName { get; init; }
    public required string Unit { get; init; }
    public DateTimeOffset FromAt { get; init; }

    /// <summary>Exclusive; extended while a rise lasts.</summary>
    public DateTimeOffset UntilAt { get; set; }

    /// <summary>The river's flow speed, if it was given.</summary>
    public double? Speed { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset BegunAt { get; init; }
    public DateTimeOffset TracedAt { get; set; }
    public RiseExtent Extent { get; set; }
    public double Peak { get; set; }

    /// <summary>The top suspect, worded so that every reader of the list may see it.</summary>
    public string? Foremost { get; set; }
    public required TraceReport Report { get; set; }

    /// <summary>Ids of the suspects for whom a task was made.</summary>
    public IReadOnlyList<string> Visited { get; set; } = [];
    public DateTimeOffset? AnsweredAt { get; set; }

    [FormField("结论", MaxLength = 2000)]
    public string? Conclusion { get; set; }
    public TraceState State { get; set; }
    public long Version { get; set; }

    /// <summary>The origin by which the clue on a suspect links back to this tracing.</summary>
    public string OriginOf(string enterpriseId) => $"{Pages}{Id}?suspect={enterpriseId}";

    public void ApplyReport(TraceReport report, DateTimeOffset now)
    {
        (Report, TracedAt, Extent, Peak) = (report, now, report.Rise.Extent, report.Rise.Peak);
        State = Extent is RiseExtent.Regional ? TraceState.Regional : TraceState.Open;
        Foremost =
            State is TraceState.Regional || report.Suspects is not [{ Level: not SuspectLevel.Weak } first, ..] ? null
            : first.Division.StartsWith(Division, StringComparison.Ordinal) ? first.Name
            : "站点所在区县以外的来源";
    }

    public InboxSummary DescribeForInbox() =>
        new(
            "tracing",
            "溯源",
            $"{Number} {SiteName}{FactorName}",
            ByName,
            State.InChinese(),
            Pages + Id,
            State switch
            {
                TraceState.Open => [new InboxEntry("研判", BegunAt) { Permission = Permission.TriageClues, Act = "respond" }],
                TraceState.Answered => [new InboxEntry("办结", AnsweredAt ?? BegunAt) { Permission = Permission.TriageClues }],
                _ => [],
            }
        );
}
