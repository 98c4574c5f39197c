using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Rows of an embedded house as one table of PostgreSQL is to hold them.</summary>
/// <param name="Table">In PostgreSQL, as it is written in a statement.</param>
/// <param name="Columns">Likewise. The first belongs to the key: rows are compared and written again in slices of it.</param>
/// <param name="Rows">Reads them, as often as it is called. A value is a long, a double, a string, bytes or null.</param>
public sealed record TableRows(string Table, IReadOnlyList<string> Columns, Func<IEnumerable<object?[]>> Rows)
{
    /// <summary>Which rows of the table these are, as a condition. Whatever else meets it is taken out.</summary>
    public string Scope { get; init; } = "true";

    /// <summary>How many values of a whole-numbered first column make a slice.</summary>
    public long Width { get; init; } = 4096;

    /// <summary>Packs a row for the table; check sums are taken of what is not packed.</summary>
    public Func<object?[], object?[]> Pack { get; init; } = row => row;

    /// <summary>The way back.</summary>
    public Func<object?[], object?[]> Unpack { get; init; } = row => row;
}

/// <summary>Carries rows to PostgreSQL, for a module that keeps some in files of its own.</summary>
public interface ITableCopier
{
    /// <summary>The session that fills the new database.</summary>
    NpgsqlConnection Target { get; }

    /// <summary>Carries one part of the house in one transaction.</summary>
    /// <param name="name">What the operator is told.</param>
    /// <param name="stamp">Where the part was carried under this stamp before, it is passed over. Null for one that may have changed.</param>
    /// <param name="carry">Calls <see cref="Carry"/> for each of its tables.</param>
    void Part(string name, string? stamp, Action carry);

    /// <summary>Makes the table hold these rows, writing only slices that differ, and reads back what it wrote.</summary>
    /// <exception cref="UnfitStoreException">A value has no place there, or came back changed.</exception>
    void Carry(TableRows tableRows);

    /// <summary>Runs statements in the new database.</summary>
    void Run(string sql);
}
