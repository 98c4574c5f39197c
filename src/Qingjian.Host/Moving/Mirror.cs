using System.Buffers;
using Npgsql;
using NpgsqlTypes;

namespace Qingjian.Host.Moving;

/// <summary>Makes a target table match the source rows. Both sides are checksummed in slices, and slices that differ are rewritten and read back. So the table
/// may start empty, or with rows from an earlier pass or a migration.</summary>
internal sealed class Mirror(NpgsqlConnection target, TableRows tableRows, Action onRow)
{
    private static readonly Dictionary<string, NpgsqlDbType> SupportedTypes = new(StringComparer.Ordinal)
    {
        ["boolean"] = NpgsqlDbType.Boolean,
        ["smallint"] = NpgsqlDbType.Smallint,
        ["integer"] = NpgsqlDbType.Integer,
        ["bigint"] = NpgsqlDbType.Bigint,
        ["double precision"] = NpgsqlDbType.Double,
        ["text"] = NpgsqlDbType.Text,
        ["character varying"] = NpgsqlDbType.Varchar,
        ["bytea"] = NpgsqlDbType.Bytea,
        ["uuid"] = NpgsqlDbType.Uuid,
    };

    private readonly ArrayBufferWriter<byte> buffer = new();
    private readonly string columns = string.Join(", ", tableRows.Columns);
    private NpgsqlDbType[] types = [];

    /// <summary>Columns that contained the character U+0000, which PostgreSQL cannot store in text.</summary>
    public SortedSet<string> Replaced { get; } = new(StringComparer.Ordinal);

    /// <returns>The count and checksum of the copied rows as read from the target, and how many rows were written.</returns>
    public (RowSum Held, long Written) Run()
    {
        var targetSums = SumBySlice(ReadTarget(tableRows.Scope));
        var scope = tableRows.Scope;
        HashSet<long>? staleSlices = null;
        if (targetSums.Count > 0)
        {
            var sourceSums = SumBySlice(Source());
            staleSlices =
            [
                .. targetSums.Keys.Union(sourceSums.Keys).Where(slice => targetSums.GetValueOrDefault(slice) != sourceSums.GetValueOrDefault(slice)),
            ];
            if (staleSlices.Count == 0)
                return (Total(targetSums.Values), 0);
            scope = $"{scope} AND {SliceInSql()} = ANY ('{{{string.Join(',', staleSlices)}}}'::bigint[])";
            using var delete = new NpgsqlCommand($"DELETE FROM {tableRows.Table} WHERE {scope}", target);
            delete.ExecuteNonQuery();
        }
        var written = Write(Source().Where(row => staleSlices?.Contains(SliceOf(row)) ?? true));
        var readBack = Total(SumBySlice(ReadTarget(scope)).Values);
        if (readBack != written)
            throw new UnfitStoreException(
                $"{tableRows.Table} 读回的内容与写入的不同（写入 {written.Rows} 行，读回 {readBack.Rows} 行）。请确认没有别的程序或触发器在改这个数据库，再运行一次。"
            );
        return (readBack + Total(targetSums.Where(slice => !staleSlices!.Contains(slice.Key)).Select(slice => slice.Value)), written.Rows);
    }

    private static RowSum Total(IEnumerable<RowSum> sums) => sums.Aggregate(default(RowSum), (a, b) => a + b);

    private Dictionary<long, RowSum> SumBySlice(IEnumerable<object?[]> rows)
    {
        var sums = new Dictionary<long, RowSum>();
        foreach (var row in rows)
        {
            var slice = SliceOf(row);
            sums[slice] = sums.GetValueOrDefault(slice) + RowSum.Of(row, buffer);
            onRow();
        }
        return sums;
    }

    // Numbers are sliced by range, so that new rows fall into few slices; texts by their digest, which does not depend on collation.
    private long SliceOf(object?[] row) =>
        row[0] switch
        {
            short number => number / tableRows.Width,
            int number => number / tableRows.Width,
            long number => number / tableRows.Width,
            string text when SHA256.HashData(Encoding.UTF8.GetBytes(text)) is [var high, var low, ..] => high << 4 | low >> 4,
            _ => 0,
        };

    private string SliceInSql() =>
        types[0] switch
        {
            NpgsqlDbType.Smallint or NpgsqlDbType.Integer or NpgsqlDbType.Bigint => $"coalesce({tableRows.Columns[0]}::bigint / {tableRows.Width}, 0)",
            NpgsqlDbType.Text or NpgsqlDbType.Varchar =>
                $"coalesce(('x' || left(encode(sha256(convert_to({tableRows.Columns[0]}, 'UTF8')), 'hex'), 3))::bit(12)::int, 0)",
            _ => "0",
        };

    private IEnumerable<object?[]> ReadTarget(string scope)
    {
        using var select = new NpgsqlCommand($"SELECT {columns} FROM {tableRows.Table} WHERE {scope}", target);
        using var rows = select.ExecuteReader();
        types = [.. tableRows.Columns.Select((column, ordinal) => TypeOf(column, rows.GetPostgresType(ordinal).Name))];
        while (rows.Read())
        {
            var row = new object?[types.Length];
            for (var ordinal = 0; ordinal < row.Length; ordinal++)
                row[ordinal] = rows.IsDBNull(ordinal) ? null : rows.GetValue(ordinal);
            yield return tableRows.Unpack(row);
        }
    }

    private NpgsqlDbType TypeOf(string column, string name) =>
        SupportedTypes.TryGetValue(name, out var type)
            ? type
            : throw new UnfitStoreException($"{tableRows.Table}.{column} 的类型 {name} 不能迁移。请换用更新的版本。");

    private IEnumerable<object?[]> Source()
    {
        foreach (var row in tableRows.Rows())
        {
            for (var ordinal = 0; ordinal < row.Length; ordinal++)
                row[ordinal] = ConvertValue(row, ordinal);
            yield return row;
        }
    }

    // Converts a value to the PostgreSQL column type. SQLite allows any value in any column.
    private object? ConvertValue(object?[] row, int ordinal)
    {
        if (row[ordinal] is string text && text.Contains('\0', StringComparison.Ordinal))
        {
            Replaced.Add($"{tableRows.Table}.{tableRows.Columns[ordinal]}");
            row[ordinal] = text.Replace('\0', '\uFFFD');
        }
        return (types[ordinal], row[ordinal]) switch
        {
            (_, null) => null,
            (NpgsqlDbType.Bigint, long) or (NpgsqlDbType.Double, double) or (NpgsqlDbType.Bytea, byte[]) => row[ordinal],
            (NpgsqlDbType.Text or NpgsqlDbType.Varchar, string) => row[ordinal],
            (NpgsqlDbType.Boolean, long number and (0 or 1)) => number == 1,
            (NpgsqlDbType.Smallint, long number and >= short.MinValue and <= short.MaxValue) => (short)number,
            (NpgsqlDbType.Integer, long number and >= int.MinValue and <= int.MaxValue) => (int)number,
            (NpgsqlDbType.Uuid, byte[] { Length: 16 } bytes) => new Guid(bytes, bigEndian: true),
            _ => throw new UnfitStoreException(
                $"{tableRows.Table} 中 {tableRows.Columns[0]} 为 {row[0]} 的行，{tableRows.Columns[ordinal]} 的值不是 {types[ordinal]}，PostgreSQL 存不下。请先改正这一行。"
            ),
        };
    }

    private RowSum Write(IEnumerable<object?[]> rows)
    {
        var sum = default(RowSum);
        using var copy = target.BeginBinaryImport($"COPY {tableRows.Table} ({columns}) FROM STDIN (FORMAT BINARY)");
        foreach (var row in rows)
        {
            sum += RowSum.Of(row, buffer);
            var packed = tableRows.Pack(row);
            copy.StartRow();
            for (var ordinal = 0; ordinal < packed.Length; ordinal++)
                if (packed[ordinal] is { } value)
                    copy.Write(value, types[ordinal]);
                else
                    copy.WriteNull();
            onRow();
        }
        copy.Complete();
        return sum;
    }
}
