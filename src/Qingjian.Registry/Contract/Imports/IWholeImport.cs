namespace Qingjian.Registry.Contract.Imports;

/// <summary>A kind whose rows together make one entity, such as a standard. It is imported whole or not at all.</summary>
public interface IWholeImport : IImportKind
{
    /// <summary>Stores what the rows say that were checked since <see cref="IImportKind.Begin"/>; all of them were good.</summary>
    /// <param name="fileName">As uploaded.</param>
    /// <param name="ct">Cancels.</param>
    /// <returns>Console address of what was made.</returns>
    Task<Outcome<string>> StoreAll(string fileName, CancellationToken ct);
}
