using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Registry.Contract;

/// <summary>Finds who could handle a penalty case today, with nobody holding two roles in it.</summary>
public interface ICaseTeams
{
    /// <summary>The team of the unit in the caller's area that lacks the fewest people; null while no unit is registered.</summary>
    Task<CaseTeam?> FindBest(CancellationToken ct);
}

/// <summary>One way to staff a case of a unit.</summary>
/// <param name="Unit">Short name of the unit.</param>
/// <param name="Division">Its division.</param>
/// <param name="People">Names for every stage; none, or one officer of two, where somebody is missing.</param>
/// <param name="LastDay">The last day on which the team is complete, if that day is near; otherwise null.</param>
public sealed record CaseTeam(string Unit, string Division, IReadOnlyDictionary<TrialStage, IReadOnlyList<string>> People, DateOnly? LastDay);
