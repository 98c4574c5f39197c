namespace Qingjian.Registry.Contract;

/// <summary>Industrial parks (园区), as their borders are drawn.</summary>
public interface IParks
{
    /// <summary>All of them, by name.</summary>
    Task<IReadOnlyList<IndustrialPark>> ListAll(CancellationToken ct);
}

/// <summary>One park.</summary>
/// <param name="Id">Object id.</param>
/// <param name="Name">Its name.</param>
/// <param name="Holds">Whether an enterprise lies within its border; never one whose place is unknown.</param>
public sealed record IndustrialPark(string Id, string Name, Func<SourceEnterprise, bool> Holds);
