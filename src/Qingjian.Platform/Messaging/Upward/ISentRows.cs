using Qingjian.Platform.Core.Events;

namespace Qingjian.Platform.Messaging.Upward;

/// <summary>Rows that a module has sent to platforms, so that their receipts can be matched to them. Results are scoped to the caller.</summary>
public interface ISentRows
{
    /// <summary>The forms in which the rows are sent.</summary>
    Task<IReadOnlyList<SentForm>> ListForms(CancellationToken ct);

    /// <summary>The rows sent in the form of this name; for each matter, the earliest row first.</summary>
    Task<IReadOnlyList<SentRow>> Read(string form, CancellationToken ct);
}

/// <summary>A form, as needed for matching its receipts.</summary>
/// <param name="Name">Chinese name, unique in the program.</param>
/// <param name="KeyName">Heading of the column by which the platform names a row.</param>
/// <param name="KeyCode">The name of that column for machines, or null.</param>
public sealed record SentForm(string Name, string KeyName, string? KeyCode);

/// <summary>One row that has been sent.</summary>
/// <param name="Id">Id of the row.</param>
/// <param name="Key">What stood in the column by which the platform names it.</param>
/// <param name="Batch">Its batch as people name it.</param>
/// <param name="Matter">What it is about.</param>
public sealed record SentRow(string Id, string Key, string Batch, ReportedMatter Matter);

/// <summary>A row that a platform refused is to be sent again.</summary>
/// <param name="RowId">Id of the <see cref="SentRow"/>.</param>
[StoredName("RowMended")]
public sealed record RowMended(string RowId);
