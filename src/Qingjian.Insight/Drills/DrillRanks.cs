namespace Qingjian.Insight.Drills;

/// <summary>Who stands where, the best first. Equal points share a rank.</summary>
/// <param name="AsOf">When it was counted.</param>
internal sealed record DrillRanks(IReadOnlyList<OfficerRank> Officers, IReadOnlyList<UnitRank> Units, DateTimeOffset AsOf);

/// <param name="Marks">One for each item.</param>
internal sealed record OfficerRank(int Rank, DrillParticipant Person, decimal Points, IReadOnlyList<DrillMark> Marks, string? Honour = null);

/// <param name="Value">Of the measure, or as entered; null where there is none.</param>
/// <param name="Points">What it brings.</param>
/// <param name="Path">Console address of the rows behind it; null where there are none.</param>
internal sealed record DrillMark(decimal? Value, decimal Points, string? Path = null);

/// <param name="Points">The mean of its people's, so that its size does not decide.</param>
internal sealed record UnitRank(int Rank, string Id, string Name, int People, decimal Points, string? Honour = null);
