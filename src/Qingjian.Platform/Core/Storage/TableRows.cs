using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Rows of an embedded database as one PostgreSQL table is to hold them.</summary>
/// <param name="Table">In PostgreSQL, as it is written in a statement.</param>
/// <param name="Columns">The column names as written in a statement. The first belongs to the key: rows are compared and rewritten in slices of it.</param>
/// <param name="Rows">Reads them, as often as it is called. A value is a long, a double, a string, bytes or null.</param>
public sealed record TableRows(string Table, IReadOnlyList<string> Columns, Func<IEnumerable<object?[]>> Rows)
{
    /// <summary>Which rows of the table these are, as a condition. Any other row that meets it is deleted.</summary>
    public string Scope { get; init; } = "true";

    /// <summary>How many values of a whole-numbered first column make a slice.</summary>
    public long Width { get; init; } = 4096;

    /// <summary>Packs a row for the table; check sums are taken of what is not packed.</summary>
    public Func<object?[], object?[]> Pack { get; init; } = row => row;

    /// <summary>Reverses the packing of a row.</summary>
    public Func<object?[], object?[]> Unpack { get; init; } = row => row;
}

/// <summary>Copies rows to PostgreSQL, for a module that stores some in files of its own.</summary>
public interface ITableCopier
{
    /// <summary>The session that fills the new database.</summary>
    NpgsqlConnection Target { get; }

    /// <summary>Copies one part of the installation's data in one transaction.</summary>
    /// <param name="name">The name of the part, shown to the operator.</param>
    /// <param name="stamp">If the part was already copied under this stamp, it is skipped. Null for a part that may have changed.</param>
    /// <param name="carry">Calls <see cref="CopyRows"/> for each of its tables.</param>
    void CopyPart(string name, string? stamp, Action carry);

    /// <summary>Makes the table hold these rows, writing only slices that differ, and reads back what it wrote.</summary>
    /// <exception cref="UnfitStoreException">A value does not fit the target table, or was read back changed.</exception>
    void CopyRows(TableRows tableRows);

    /// <summary>Runs statements in the new database.</summary>
    void Run(string sql);
}
