using Qingjian.Platform.Core.Undo;

namespace Qingjian.Registry.Contract.Imports;

/// <summary>A kind that records which import created its rows, and undoes the import itself. All other kinds are traced, and need no code for
/// undoing.</summary>
public interface IUndoingKind : IImportKind
{
    /// <summary>The import whose rows are being taken; set before <see cref="IImportKind.Begin"/>.</summary>
    string ImportId { get; set; }

    /// <summary>Receives the file name of that import.</summary>
    void SetFileName(string fileName) { }

    /// <summary>Whether any row is still as the import left it.</summary>
    Task<bool> HasRowsToUndo(string importId, CancellationToken ct);

    /// <summary>Removes what the import made and restores what it changed; what somebody has worked with since is kept.</summary>
    /// <param name="importId">The import.</param>
    /// <param name="record">Creates the audit record of each commit; null for a preview, which changes nothing.</param>
    /// <param name="report">Gets what became of each row.</param>
    /// <param name="ct">Cancels.</param>
    Task Undo(string importId, Func<AuditRecord>? record, UndoReport report, CancellationToken ct);
}
