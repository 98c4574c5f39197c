using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.DataRequests;

/// <summary>调度表: a bureau's request for data from the areas below it. Each area has its own <see cref="CanvassReply"/> and cannot see the others.</summary>
internal sealed class Canvass : IStateful<CanvassState>, IShared
{
    public required string Id { get; init; }
    public long Version { get; set; }
    public CanvassState State { get; set; }
    public required string Division { get; init; }
    public required string Guests { get; init; }
    public required string Number { get; init; }
    public required string Title { get; init; }

    [FormField("填报说明", MaxLength = 1000, Optional = true)]
    public required string Note { get; init; }
    public DateOnly FromDay { get; init; }
    public DateOnly ToDay { get; init; }
    public required IReadOnlyList<CanvassColumn> Columns { get; init; }
    public required string AskerId { get; init; }
    public required string AskerName { get; init; }
    public DateTimeOffset AskedAt { get; init; }
    public DateTimeOffset DueAt { get; init; }

    public InboxSummary DescribeForInbox()
    {
        var close = new InboxEntry("截止并汇总", DueAt)
        {
            Permission = Permission.DispatchTasks,
            People = [AskerId],
            ShowsFrom = DueAt,
        };
        return new("canvass", "调度表", $"{Number} {Title}", AskerName, State.InChinese(), $"/canvasses/{Id}", State is CanvassState.Open ? [close] : []);
    }
}

/// <summary>The kind of content in a column.</summary>
internal enum CanvassKind
{
    /// <summary>A measure of the data model, filled in beforehand.</summary>
    [Label("系统预填")]
    Counted,

    [Label("填数字")]
    Number,

    [Label("填文字")]
    Text,
}

/// <param name="Dataset">This and <paramref name="Measure"/> are the keys of what is counted; empty in a free column.</param>
/// <param name="How">How the answers are aggregated into one number.</param>
internal sealed record CanvassColumn(string Title, CanvassKind Kind, string Unit, string Dataset, string Measure, string Definition, Aggregate How);
