using Qingjian.Platform.Core.Events;

namespace Qingjian.Platform.Messaging.Upward;

/// <summary>Rows that a room has sent to platforms, so that their receipts find them. Answers are scoped to the caller.</summary>
public interface ISentRows
{
    /// <summary>The forms in which they leave.</summary>
    Task<IReadOnlyList<SentForm>> Forms(CancellationToken ct);

    /// <summary>What has left in the form of this name; of one matter the earliest row first.</summary>
    Task<IReadOnlyList<SentRow>> Read(string form, CancellationToken ct);
}

/// <summary>A form as its receipts know it.</summary>
/// <param name="Name">Chinese name, the only one in the house.</param>
/// <param name="KeyName">Heading of the column by which the platform names a row.</param>
/// <param name="KeyCode">The name of that column for machines, or null.</param>
public sealed record SentForm(string Name, string KeyName, string? KeyCode);

/// <summary>One row that has left.</summary>
/// <param name="Id">Id of the row.</param>
/// <param name="Key">What stood in the column by which the platform names it.</param>
/// <param name="Batch">Its batch as people name it.</param>
/// <param name="Matter">What it is about.</param>
public sealed record SentRow(string Id, string Key, string Batch, ReportedMatter Matter);

/// <summary>A row that a platform refused is to be sent again.</summary>
/// <param name="RowId">Id of the <see cref="SentRow"/>.</param>
[StoredName("RowMended")]
public sealed record RowMended(string RowId);
