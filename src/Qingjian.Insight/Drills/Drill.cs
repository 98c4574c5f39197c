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
/// <param name="Points">Points for each unit of the item's value; a negative number deducts points.</param>
/// <param name="Measure"><c>dataset.measure</c> that gives the value; null for a score that is entered.</param>
/// <param name="Most">The cap on the value; for an entered score, its full marks.</param>
internal sealed record DrillItem(string Title, decimal Points, string? Measure = null, decimal? Most = null);

/// <summary>A participant, with the organisation that they belonged to when they were entered.</summary>
internal sealed record DrillParticipant(string Id, string Name, string Division, string UnitId, string Unit);

/// <summary>大练兵 or a contest: people are ranked by their work in a period, and by manually entered scores.</summary>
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

/// <summary>A participant's score in a quiz, a file review or a contest. It is read only through its drill.</summary>
internal sealed class DrillScore
{
    public required string DrillId { get; init; }
    public required string PersonId { get; init; }

    /// <summary>Title of the item.</summary>
    public required string Item { get; init; }
    public decimal Score { get; set; }

    /// <summary>Why the caller cannot enter this score for somebody, or null.</summary>
    public static Refusal? ValidateScore(DrillItem item, string personId, decimal? score, Caller caller) =>
        caller.Is(personId) ? Refusal.OfField("drill-own-score", "personId", "不能录入本人的成绩，请由其他人员录入。")
        : score < 0 || score > item.Most ? Refusal.OfField("drill-score", "score", $"“{item.Title}”的成绩应在0到{item.Most}分之间，请改正。")
        : null;
}

/// <summary>The frozen ranks of a closed drill. They are read only through the drill.</summary>
internal sealed class KeptRanks
{
    /// <summary>The id of the drill.</summary>
    public required string Id { get; init; }
    public required DrillRanks Ranks { get; init; }
}
