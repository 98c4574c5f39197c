namespace Qingjian.Ambient.Quality;

/// <summary>A person's decision on suspect hours. The values record its id in their history, so the decision can be undone as a whole.</summary>
internal sealed class SuspectDecision : IDivisionScoped, IVersioned
{
    public required string Id { get; init; }
    public required string SiteId { get; init; }
    public required string Division { get; init; }
    public SuspectCause Cause { get; init; }
    public bool Valid { get; init; }
    public DateOnly FirstDay { get; init; }
    public DateOnly LastDay { get; init; }
    public int Hours { get; init; }

    /// <summary>The names of the factors.</summary>
    public required string Factors { get; init; }
    public required string Reason { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }

    /// <summary>Who undid the decision, when and why; null if it has not been undone.</summary>
    public string? Undone { get; set; }
    public long Version { get; set; }
}
