using System.Data.Common;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>The stored values of one encrypted column, as texts or bytes.</summary>
internal sealed class EncryptedColumn(IEntityType type, IProperty property)
{
    private readonly string table = type.GetTableName()!,
        column = $"\"{property.GetColumnName()}\"";
    private readonly string[] keys = [.. type.FindPrimaryKey()!.Properties.Select(key => $"\"{key.GetColumnName()}\"")];

    /// <summary>Table and column, e.g. <c>platform_paper.content</c>.</summary>
    public string Name => $"{table}.{property.GetColumnName()}";
    public EncryptedAttribute Declared => ColumnCipher.FindAttribute(property)!;

    private string OutsideKeySql => $"FROM {table} WHERE substr({column}, 1, {DataKey.HeadLength}) <> @p0 AND length(substr({column}, 1, 1)) > 0";

    /// <summary>Lists the encrypted columns of all modules.</summary>
    public static List<EncryptedColumn> ListAll(IServiceProvider scope) =>
        [
            .. (
                from tables in scope.GetServices<TablesOf>()
                from type in tables.Learn(scope).GetEntityTypes()
                from property in type.GetProperties()
                where ColumnCipher.FindAttribute(property) is not null
                select new EncryptedColumn(type, property)
            ).DistinctBy(each => each.Name),
        ];

    /// <summary>Counts the values that are not encrypted with this key.</summary>
    public async Task<long> CountOutside(DbConnection store, DataKey key, CancellationToken ct)
    {
        await using var count = Command(store, $"SELECT count(*) {OutsideKeySql}", [HeadOf(key)]);
        return Convert.ToInt64(await count.ExecuteScalarAsync(ct), CultureInfo.InvariantCulture);
    }

    /// <summary>Reads the next values that are not encrypted with this key, in row order.</summary>
    /// <param name="after">Key of the last row that was seen; empty at the beginning.</param>
    public async Task<List<(object[] Row, object Value)>> ReadNextOutside(DbConnection store, DataKey key, object[] after, int max, CancellationToken ct)
    {
        var row = string.Join(", ", keys);
        var afterClause = after.Length == 0 ? "" : $" AND ({row}) > ({BuildPlaceholders(1)})";
        await using var select = Command(store, $"SELECT {row}, {column} {OutsideKeySql}{afterClause} ORDER BY {row} LIMIT {max}", [HeadOf(key), .. after]);
        await using var reader = await select.ExecuteReaderAsync(ct);
        List<(object[], object)> found = [];
        while (await reader.ReadAsync(ct))
            found.Add(([.. Enumerable.Range(0, keys.Length).Select(reader.GetValue)], reader.GetValue(keys.Length)));
        return found;
    }

    /// <summary>Replaces a value, unless somebody has written another meanwhile. The row's version is unchanged, because its content is the same.</summary>
    public async Task<bool> TryReplace(DbConnection store, object[] row, object oldValue, object newValue, CancellationToken ct)
    {
        var text = $"UPDATE {table} SET {column} = @p0 WHERE {column} = @p1 AND ({string.Join(", ", keys)}) = ({BuildPlaceholders(2)})";
        await using var update = Command(store, text, [newValue, oldValue, .. row]);
        return await update.ExecuteNonQueryAsync(ct) == 1;
    }

    private object HeadOf(DataKey key) => property.ClrType == typeof(byte[]) ? Encoding.ASCII.GetBytes(key.Head) : key.Head;

    private string BuildPlaceholders(int first) => string.Join(", ", keys.Select((_, place) => $"@p{first + place}"));

    private static DbCommand Command(DbConnection store, string text, object[] values)
    {
        var command = store.CreateCommand();
        // A count reads the whole table.
        (command.CommandText, command.CommandTimeout) = (text, 0);
        foreach (var (place, value) in values.Index())
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = ($"@p{place}", value);
            command.Parameters.Add(parameter);
        }
        return command;
    }
}
