namespace Qingjian.Ambient.Appraisal.Rounds;

internal enum BlindRoundState
{
    [Label("考核中", Tone.Accent)]
    Open,

    [Label("已揭晓", Tone.Good)]
    Closed,

    [Label("已作废", Tone.Paused)]
    Void,
}

internal enum BlindVerdict
{
    [Label("满意", Tone.Good)]
    Satisfactory,

    [Label("有问题", Tone.Near)]
    Questionable,

    [Label("不满意", Tone.Bad)]
    Unsatisfactory,

    [Label("未报", Tone.Bad)]
    Unanswered,
}

/// <summary>One station's answer in a round.</summary>
/// <param name="Score">The relative error in percent, or the z-score. Set with the verdict when the round closes.</param>
internal sealed record BlindAnswer(
    string LaboratoryId,
    string Laboratory,
    string Division,
    decimal? Value = null,
    string? By = null,
    DateTimeOffset? At = null,
    decimal? Score = null,
    BlindVerdict? Verdict = null
);

/// <summary>盲样考核: one sample of known content, sent to the stations. No value is disclosed until the round closes.</summary>
internal sealed class BlindRound : IStateful<BlindRoundState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; init; }

    [FormField("名称", MaxLength = 60)]
    public required string Title { get; init; }
    public required string Item { get; init; }
    public required string Unit { get; init; }
    public decimal TrueValue { get; init; }

    /// <summary>Relative error that is allowed, in percent; null where answers are judged by z.</summary>
    public decimal? Tolerance { get; init; }
    public decimal? Sigma { get; init; }
    public required string OrganiserId { get; init; }
    public required string Organiser { get; init; }
    public DateTimeOffset SentAt { get; init; }

    [FormField("报送截止时间")]
    public DateTimeOffset DueAt { get; init; }
    public IReadOnlyList<BlindAnswer> Answers { get; set; } = [];
    public BlindRoundState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() => new("blind-round", "盲样考核", Title, Organiser, State.InChinese(), $"/blind-rounds/{Id}", [.. InboxEntries()]);

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State is not BlindRoundState.Open)
            yield break;
        var waitingDivisions = Answers.Where(each => each.Value is null).Select(each => each.Division).Distinct().ToList();
        foreach (var division in waitingDivisions)
            yield return new("报送结果", SentAt)
            {
                Permission = Permission.ReviewData,
                Division = division,
                Except = [OrganiserId],
                Due = DueAt,
                ShowsUntil = DueAt,
            };
        yield return new("揭晓", SentAt)
        {
            Permission = Permission.WriteReports,
            People = [OrganiserId],
            ShowsFrom = waitingDivisions.Count > 0 ? DueAt : null,
        };
    }
}
