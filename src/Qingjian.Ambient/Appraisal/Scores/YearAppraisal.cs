namespace Qingjian.Ambient.Appraisal.Scores;

internal enum YearAppraisalState
{
    [Label("待审定", Tone.Near)]
    Submitted,

    [Label("已审定", Tone.Good)]
    Concluded,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>The score sheet of a city as it was submitted to a head. Values that arrive later do not change it.</summary>
[TamperEvident("monitoring-appraisal", nameof(Id))]
internal sealed class YearAppraisal : IStateful<YearAppraisalState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The counties on the sheet, which may read the appraisal once it is concluded.</summary>
    public string Guests { get; set; } = "";
    public int Year { get; init; }
    public required CountyScores Sheet { get; init; }
    public required string SubmitterId { get; init; }
    public required string Submitter { get; init; }
    public DateTimeOffset SubmittedAt { get; init; }
    public string? Concluder { get; set; }
    public string? Conclusion { get; set; }
    public YearAppraisalState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "monitoring-appraisal",
            "绩效评估",
            $"{Year}年监测绩效评估",
            Submitter,
            State.InChinese(),
            $"/monitoring-appraisals/{Id}",
            State is YearAppraisalState.Submitted
                ? [new InboxEntry("审定", SubmittedAt) { Permission = Permission.ApproveReports, Except = [SubmitterId] }]
                : []
        );
}
