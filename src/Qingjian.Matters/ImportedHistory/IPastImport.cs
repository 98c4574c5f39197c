using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>An import of one kind of historical table, with the operations on an imported row.</summary>
internal interface IPastImport : IUndoingKind
{
    PastKind Kind { get; }

    /// <summary>Console address of the list of the imported entities, e.g. /cases.</summary>
    string Path { get; }

    /// <summary>Returns a refusal if the entity has been worked on since the import; otherwise null.</summary>
    Task<Refusal?> CheckNotWorkedOn(string id, CancellationToken ct);

    /// <summary>Recreates the entity from other cells, as an import would, and commits.</summary>
    /// <returns>What is wrong, by the titles of the columns; null when it was done.</returns>
    Task<Refusal?> Correct(BroughtIn row, IReadOnlyDictionary<string, string> cells, string reason, CancellationToken ct);

    /// <summary>Removes the entity, and commits.</summary>
    Task<Refusal?> Remove(BroughtIn row, string reason, CancellationToken ct);
}

/// <summary>The parsed content of a historical row.</summary>
/// <typeparam name="T">The entity that is made from the row.</typeparam>
/// <param name="Key">Distinguishes the row from the others of its kind; null if the cells that form the key are faulty.</param>
/// <param name="Party">Whom it is about.</param>
/// <param name="Day">Its Beijing day in the list of imported rows.</param>
/// <param name="Make">Creates the entity from the id and the number that it had before a correction. Adds the entity's dependent records to the database, but
/// not the entity itself.</param>
internal sealed record PastRow<T>(string? Key, PastParty Party, DateOnly Day, Func<string, string?, Task<(T Thing, string Number)>> Make)
{
    /// <summary>Numbers of papers, each with its column.</summary>
    public IReadOnlyList<(string Title, string Number)> Papers { get; init; } = [];

    /// <summary>The name shown in the list of imported rows, if it is not the party's name.</summary>
    public string? Name { get; init; }

    /// <summary>The masked text to store for cells in which a person is hidden, by column title.</summary>
    public IReadOnlyDictionary<string, string> Masked { get; init; } = new Dictionary<string, string>();
}
