using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>A table of the past, and what can be done to one of its rows afterwards.</summary>
internal interface IPastImport : IUndoingKind
{
    PastKind Kind { get; }

    /// <summary>Address of the list of its things in the console, e.g. /cases.</summary>
    string Path { get; }

    /// <summary>Why the thing is no longer only what was imported; null while it is.</summary>
    Task<Refusal?> WorkedOn(string id, CancellationToken ct);

    /// <summary>Makes the thing anew of other cells, as an import would, and commits.</summary>
    /// <returns>What is wrong, by the titles of the columns; null when it was done.</returns>
    Task<Refusal?> Correct(BroughtIn row, IReadOnlyDictionary<string, string> cells, string reason, CancellationToken ct);

    /// <summary>Removes the thing, and commits.</summary>
    Task<Refusal?> Remove(BroughtIn row, string reason, CancellationToken ct);
}

/// <summary>What a row of the past says.</summary>
/// <typeparam name="T">The thing that is made of it.</typeparam>
/// <param name="Key">Tells it from the others of its kind; null where the cells that make it are faulty.</param>
/// <param name="Party">Whom it is about.</param>
/// <param name="Day">Its Beijing day in the list of imported rows.</param>
/// <param name="Make">Is given the id, and the number that it had before a correction. Adds what belongs to the thing, but not the thing itself.</param>
internal sealed record PastRow<T>(string? Key, PastParty Party, DateOnly Day, Func<string, string?, Task<(T Thing, string Number)>> Make)
{
    /// <summary>Numbers of papers, each with its column.</summary>
    public IReadOnlyList<(string Title, string Number)> Papers { get; init; } = [];

    /// <summary>What the list of imported rows calls it, where that is not its party.</summary>
    public string? Name { get; init; }

    /// <summary>What is kept of cells in which somebody is hidden, by the titles of their columns.</summary>
    public IReadOnlyDictionary<string, string> Masked { get; init; } = new Dictionary<string, string>();
}
