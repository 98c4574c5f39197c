using Qingjian.Ambient.Sites;

namespace Qingjian.Ambient.Release;

internal enum DataReleaseState
{
    [Label("核对中", Tone.Near)]
    Drafted,

    [Label("待批准", Tone.Blue)]
    Submitted,

    [Label("已发布", Tone.Good)]
    Released,

    [Label("已撤销", Tone.Paused)]
    Withdrawn,
}

/// <summary>统一发布: the figures of one month and area, one for each place and factor.</summary>
internal sealed class DataRelease : IStateful<DataReleaseState>
{
    /// <param name="Key">Of the <see cref="PlaceFigures"/>.</param>
    /// <param name="Seen">The place's figures at the time of the explanation.</param>
    /// <param name="Holds">The site whose figure is authoritative.</param>
    internal sealed record Explanation(string Key, string Seen, string Holds, string Reason, string By, DateTimeOffset At);

    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The first day of the month.</summary>
    public DateOnly Month { get; init; }
    public required string Title { get; init; }
    public required string DraftedBy { get; init; }
    public DateTimeOffset DraftedAt { get; init; }
    public string? SubmitterId { get; set; }
    public DateTimeOffset? SubmittedAt { get; set; }
    public string? ReleasedBy { get; set; }
    public DateTimeOffset? ReleasedAt { get; set; }
    public IReadOnlyList<Explanation> Explanations { get; set; } = [];

    /// <summary>The figures as approved. Until approval they are calculated from the current values.</summary>
    public IReadOnlyList<PlaceFigures> Places { get; set; } = [];
    public DataReleaseState State { get; set; }
    public long Version { get; set; }

    public DaySpan Days() => new(Month, Month.AddMonths(1).AddDays(-1));

    public InboxSummary DescribeForInbox() =>
        new(
            "data-release",
            Kind: "统一发布",
            Title,
            From: DraftedBy,
            State.InChinese(),
            $"/data-releases/{Id}",
            State switch
            {
                DataReleaseState.Drafted => [new InboxEntry("报批", DraftedAt) { Permission = Permission.WriteReports }],
                DataReleaseState.Submitted =>
                [
                    new InboxEntry("批准发布", SubmittedAt ?? DraftedAt)
                    {
                        Permission = Permission.ApproveReports,
                        Except = SubmitterId is null ? [] : [SubmitterId],
                    },
                ],
                _ => [],
            }
        );
}
