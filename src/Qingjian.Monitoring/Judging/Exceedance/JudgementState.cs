namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>A number that judging remembers: the last change read, the last day closed.</summary>
internal sealed class JudgementState
{
    public const string Cursor = "cursor";
    public const string ClosedDay = "closed-day";

    public required string Key { get; init; }
    public long Value { get; set; }
}
