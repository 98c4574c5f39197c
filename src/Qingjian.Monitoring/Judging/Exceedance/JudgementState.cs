namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>A number that judging remembers: the last change read, the last day closed.</summary>
internal sealed class JudgementState
{
    public const string Cursor = "cursor";
    public const string ClosedDay = "closed-day";

    /// <summary>The prefix of a key that continues with an outlet and the numbers of a first and a last day, separated by blanks. The value is the instant at
    /// which the outlet got the readings of those days from a logger that was bound later.</summary>
    public const string BoundLate = "bound-late";

    /// <summary>The prefix of a key that continues with an outlet and a word that makes it unique, separated by blanks. The amounts of that outlet wait to be
    /// recalculated, because the basis of its flow has changed.</summary>
    public const string FlowRecount = "flow-recount";

    public required string Key { get; init; }
    public long Value { get; set; }
}
