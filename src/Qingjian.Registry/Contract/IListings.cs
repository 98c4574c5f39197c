namespace Qingjian.Registry.Contract;

/// <summary>The lists that an enterprise is on.</summary>
public interface IListings
{
    /// <summary>The name of the list that exempts an enterprise from visits without a clue today, or null.</summary>
    Task<string?> FindExemptingList(string enterpriseId, CancellationToken ct);

    /// <summary>The entries in force today, by enterprise id.</summary>
    Task<ILookup<string, ListEntry>> ListCurrent(CancellationToken ct);
}

/// <summary>One entry of a list.</summary>
/// <param name="List">Code of the list, e.g. <c>positive</c>.</param>
/// <param name="Name">Its name.</param>
/// <param name="ExemptsFromVisit">An enterprise on this list is visited only because of a clue.</param>
public sealed record ListEntry(string List, string Name, bool ExemptsFromVisit);
