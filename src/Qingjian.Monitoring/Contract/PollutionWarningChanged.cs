namespace Qingjian.Monitoring.Contract;

/// <summary>预警级别 of heavy pollution.</summary>
public enum ControlLevel
{
    /// <summary>黄色.</summary>
    [Label("黄色", Tone.Near)]
    Yellow = 1,

    /// <summary>橙色.</summary>
    [Label("橙色", Tone.Orange)]
    Orange = 2,

    /// <summary>红色.</summary>
    [Label("红色", Tone.Bad)]
    Red = 3,
}

/// <summary>A warning of heavy pollution was started, changed or ended. The event carries the complete current state, and each handler updates its rows to
/// match.</summary>
/// <param name="EpisodeId">The episode.</param>
/// <param name="Number">Its number, as printed.</param>
/// <param name="Division">Code of its area.</param>
/// <param name="ByName">Who decided the change.</param>
/// <param name="Why">The change, Chinese.</param>
/// <param name="Over">It has ended.</param>
/// <param name="Stages">Its levels so far, oldest first.</param>
[StoredName("PollutionWarningChanged")]
public sealed record PollutionWarningChanged(
    string EpisodeId,
    string Number,
    string Division,
    string ByName,
    string Why,
    bool Over,
    IReadOnlyList<WarningStage> Stages
)
{
    /// <summary>补录: its first level reaches back before it was decided here.</summary>
    public bool Recorded { get; init; }
}

/// <summary>The period during which one level applies, with the cuts ordered for each enterprise.</summary>
/// <param name="Id">The id by which the orders of the stage are found.</param>
/// <param name="To">Exclusive; equal to the beginning where it never came into force.</param>
public sealed record WarningStage(string Id, ControlLevel Level, DateTimeOffset From, DateTimeOffset To, IReadOnlyList<OrderedCut> Cuts);

/// <param name="Percent">By how much production is cut; 100 is a stop.</param>
public sealed record OrderedCut(string EnterpriseId, string EnterpriseName, string Division, int Percent);
