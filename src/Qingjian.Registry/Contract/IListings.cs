namespace Qingjian.Registry.Contract;

/// <summary>On which lists an enterprise stands.</summary>
public interface IListings
{
    /// <summary>The name of the list that exempts an enterprise from visits without a clue today, or null.</summary>
    Task<string?> ExemptsFromVisit(string enterpriseId, CancellationToken ct);

    /// <summary>The entries that stand today, by enterprise id.</summary>
    Task<ILookup<string, ListEntry>> Today(CancellationToken ct);
}

/// <summary>One entry of a list.</summary>
/// <param name="List">Code of the list, e.g. <c>positive</c>.</param>
/// <param name="Name">Its name.</param>
/// <param name="ExemptsFromVisit">Whoever stands on it is visited for a clue only.</param>
public sealed record ListEntry(string List, string Name, bool ExemptsFromVisit);
