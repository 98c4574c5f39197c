namespace Qingjian.Matters.Contract;

/// <summary>The approved plans of visits, as far as they are public: counts, no names. Scoped to the caller.</summary>
public interface IVisitPlans
{
    /// <summary>The counties of all plans that hold for a calendar year, by division.</summary>
    Task<IReadOnlyList<VisitsOfCounty>> ListForYear(int year, CancellationToken ct);
}

/// <summary>What one plan says of one county.</summary>
/// <param name="PlannedBy">Division of the agency whose plan it is.</param>
/// <param name="Area">Name of the county.</param>
/// <param name="Enterprises">Enterprises on file there.</param>
/// <param name="Quarters">Visits planned in each of the four quarters.</param>
public sealed record VisitsOfCounty(string PlannedBy, string Area, int Enterprises, IReadOnlyList<int> Quarters);
