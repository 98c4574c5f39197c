namespace Qingjian.Insight.Drills;

internal enum DrillState
{
    [Label("进行中", Tone.Accent)]
    Running,

    [Label("已公布名次", Tone.Good)]
    Closed,

    [Label("已取消", Tone.Paused)]
    Cancelled,
}

/// <summary>One line of a scoring rule.</summary>
/// <param name="Title">Its name; no two of a drill have the same.</param>
/// <param name="Points">For each unit of its value; below nought it takes points off.</param>
/// <param name="Measure"><c>dataset.measure</c> that gives the value; null for a score that is entered.</param>
/// <param name="Most">No more of the value counts; of an entered score, its full marks.</param>
internal sealed record DrillItem(string Title, decimal Points, string? Measure = null, decimal? Most = null);

/// <summary>Somebody who takes part, with the organisation that he had when he was entered.</summary>
internal sealed record DrillParticipant(string Id, string Name, string Division, string UnitId, string Unit);

/// <summary>大练兵 or a contest: people are ranked by their work of some days, and by scores that are entered.</summary>
internal sealed class Drill : IStateful<DrillState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The areas of those who take part.</summary>
    public string Guests { get; set; } = "";
    public string? OrganiserId { get; init; }
    public string Title { get; set; } = "";
    public DateOnly FromDay { get; set; }
    public DateOnly ToDay { get; set; }
    public IReadOnlyList<DrillItem> Items { get; set; } = [];
    public IReadOnlyList<DrillParticipant> Participants { get; set; } = [];
    public DateTimeOffset BegunAt { get; init; }
    public DrillState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "drill",
            "练兵比武",
            Title,
            "",
            State.InChinese(),
            $"/drills/{Id}",
            State == DrillState.Running
                ?
                [
                    new InboxEntry("公布名次", BeijingTime.EndOf(ToDay))
                    {
                        Permission = Permission.RunTraining,
                        Organisation = OrganiserId,
                        ShowsFrom = BeijingTime.EndOf(ToDay),
                    },
                ]
                : []
        );
}

/// <summary>What somebody reached in a quiz, a review of files or a contest. It is found through its drill alone.</summary>
internal sealed class DrillScore
{
    public required string DrillId { get; init; }
    public required string PersonId { get; init; }

    /// <summary>Title of the item.</summary>
    public required string Item { get; init; }
    public decimal Score { get; set; }

    /// <summary>Why the caller cannot enter this score for somebody, or null.</summary>
    public static Refusal? Unfit(DrillItem item, string personId, decimal? score, Caller caller) =>
        caller.Is(personId) ? Refusal.OfField("drill-own-score", "personId", "不能录入本人的成绩，请由其他人员录入。")
        : score < 0 || score > item.Most ? Refusal.OfField("drill-score", "score", $"“{item.Title}”的成绩应在0到{item.Most}分之间，请改正。")
        : null;
}

/// <summary>The ranks of a closed drill. They are found through it alone.</summary>
internal sealed class KeptRanks
{
    /// <summary>That of the drill.</summary>
    public required string Id { get; init; }
    public required DrillRanks Ranks { get; init; }
}
