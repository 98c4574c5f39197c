using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Insight.DataRequests;

/// <summary>The row of one area in a <see cref="Canvass"/>.</summary>
internal sealed class CanvassReply : IStateful<CanvassReplyState>
{
    public required string Id { get; init; }
    public long Version { get; set; }
    public CanvassReplyState State { get; set; }
    public required string CanvassId { get; init; }
    public required string Division { get; init; }
    public required string Area { get; init; }

    /// <summary>Ids of the organisations of the area, in whose inbox it lies. Where none has anybody to answer, it lies before the asker.</summary>
    public required IReadOnlyList<string> Offices { get; init; }
    public required string Number { get; init; }
    public required string Title { get; init; }
    public required string AskerId { get; init; }
    public required string AskerName { get; init; }
    public DateTimeOffset StandsSince { get; set; }
    public DateTimeOffset DueAt { get; init; }
    public DateTimeOffset? UrgedAt { get; set; }

    /// <summary>One for each column, as last answered; none before.</summary>
    public IReadOnlyList<CanvassCell> Cells { get; set; } = [];
    public string? AnsweredBy { get; set; }
    public DateTimeOffset? AnsweredAt { get; set; }

    /// <summary>A later correction does not make it late.</summary>
    public DateTimeOffset? FirstAnsweredAt { get; set; }

    /// <summary>Whether its cells count: not while it is sent back.</summary>
    public bool Counts => State is CanvassReplyState.Answered or CanvassReplyState.Merged;

    private string Path => $"/canvass-replies/{Id}";

    public OutsideNotice Notice(string kind) =>
        new(kind, "", Number, Division, null, [Division.EndsWith("00", StringComparison.Ordinal) ? "city" : "county"]) { Path = Path };

    public InboxSummary DescribeForInbox() => new("canvass-reply", "调度表", $"{Title}（{Area}）", AskerName, State.InChinese(), Path, [.. InboxEntries()]);

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State is not CanvassReplyState.Waiting)
            yield break;
        var owed = new InboxEntry("填报", StandsSince)
        {
            Permission = Permission.HandleTasks,
            Due = DueAt,
            EscalatesWhenDue = UrgedAt is null,
        };
        foreach (var fill in Offices.Select(office => owed with { Organisation = office }).DefaultIfEmpty(owed with { Step = "代为填报", People = [AskerId] }))
        {
            yield return fill;
            if (UrgedAt is { } urged)
                yield return fill with
                {
                    Box = InboxBox.Urged,
                    Since = urged,
                };
        }
    }
}

/// <summary>One answer.</summary>
/// <param name="Value">Null where the area gave no number, which is not nought.</param>
/// <param name="Text">Of a column of text.</param>
/// <param name="Reason">Why it is not what the house counted.</param>
/// <param name="Counted">What the house counted when it was answered; null in a free column.</param>
internal sealed record CanvassCell(decimal? Value, string Text, string Reason, CanvassCount? Counted);

/// <param name="Part">With <paramref name="Whole"/> what a rate or a mean was worked out of.</param>
/// <param name="Path">Console address of its rows.</param>
internal sealed record CanvassCount(decimal? Value, decimal Part, decimal Whole, string Path);
