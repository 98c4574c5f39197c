namespace Qingjian.Monitoring.Supervision.Rejudging;

/// <param name="Hour">0 to 23; null for the day.</param>
/// <param name="Reason">Stored number of the reason.</param>
/// <param name="Value">The value of an exceedance or warning.</param>
internal sealed record BriefVerdict(int? Hour, string Factor, byte Reason, decimal? Value, string? Unit = null, string? Limit = null);

/// <summary>The verdicts of an outlet's day before its flags or limits changed. The row is stored before any reading changes and removed once the verdicts have
/// been compared, so neither a crash nor judging that runs first hides a change.</summary>
internal sealed class RereadDay
{
    public required string Id { get; init; }
    public required string OutletId { get; init; }
    public DateOnly Day { get; init; }
    public required string Cause { get; init; }
    public int Lost { get; init; }
    public IReadOnlyList<int> Hours { get; set; } = [];
    public IReadOnlyList<BriefVerdict> Earlier { get; init; } = [];
}
