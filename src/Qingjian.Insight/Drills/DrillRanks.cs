namespace Qingjian.Insight.Drills;

/// <summary>The ranking, best first. Equal points share a rank.</summary>
/// <param name="AsOf">When it was counted.</param>
internal sealed record DrillRanks(IReadOnlyList<OfficerRank> Officers, IReadOnlyList<UnitRank> Units, DateTimeOffset AsOf);

/// <param name="Marks">One for each item.</param>
internal sealed record OfficerRank(int Rank, DrillParticipant Person, decimal Points, IReadOnlyList<DrillMark> Marks, string? Honour = null);

/// <param name="Value">The value of the measure, or the entered score; null if there is none.</param>
/// <param name="Points">The points that the value earns.</param>
/// <param name="Path">Console address of the rows behind it; null where there are none.</param>
internal sealed record DrillMark(decimal? Value, decimal Points, string? Path = null);

/// <param name="Points">The mean points of the unit's people, so that its size does not matter.</param>
internal sealed record UnitRank(int Rank, string Id, string Name, int People, decimal Points, string? Honour = null);
