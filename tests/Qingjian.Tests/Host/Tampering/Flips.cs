using System.Data.Common;
using System.Globalization;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Tests.Host.Tampering;

/// <summary>Changes one bit somewhere, by a seed, and puts it back.</summary>
internal sealed class Flips(int seed)
{
    private readonly Random chance = new(seed);

    /// <summary>One bit of <paramref name="length"/> bytes from <paramref name="start"/> on, in a copy.</summary>
    public byte[] In(byte[] bytes, int start, int length)
    {
        var changed = (byte[])bytes.Clone();
        changed[start + chance.Next(length)] ^= (byte)(1 << chance.Next(8));
        return changed;
    }

    public T Any<T>(IReadOnlyList<T> entities) => entities[chance.Next(entities.Count)];

    /// <summary>What is seen while a bit of the file is changed.</summary>
    public async Task<T> InFile<T>(string path, Func<Task<T>> look)
    {
        var (bytes, attributes) = (await File.ReadAllBytesAsync(path), File.GetAttributes(path));
        File.SetAttributes(path, FileAttributes.Normal);
        Overwrite(path, In(bytes, 0, bytes.Length));
        var seen = await look();
        Overwrite(path, bytes);
        File.SetAttributes(path, attributes);
        return seen;
    }

    /// <summary>What is seen while a bit of the column is changed in one of the rows, and the key of that row.</summary>
    public async Task<(string Key, T Seen)> InRow<T>(MainDatabase store, string table, string key, string column, Func<Task<T>> look)
    {
        await using var connection = await store.Open(default);
        var rows = new List<(object Key, object Value)>();
        await using (var select = Command(connection, $"SELECT {key}, \"{column}\" FROM {table} WHERE \"{column}\" IS NOT NULL ORDER BY {key}"))
        await using (var reader = await select.ExecuteReaderAsync())
            while (await reader.ReadAsync())
                if (reader.GetValue(1) is not "")
                    rows.Add((reader.GetValue(0), reader.GetValue(1)));
        var row = Any(rows);
        if (table == "platform_audit")
            await UnguardAudit(store);
        await Set(Changed(row.Value));
        var seen = await look();
        await Set(row.Value);
        return (Convert.ToString(row.Key, CultureInfo.InvariantCulture)!, seen);

        async Task Set(object value)
        {
            await using var update = Command(connection, $"UPDATE {table} SET \"{column}\" = @p0 WHERE {key} = @p1", value, row.Key);
            await update.ExecuteNonQueryAsync();
        }
    }

    /// <summary>As whoever owns the database can: takes away the triggers that refuse changes of audit records.</summary>
    public static async Task UnguardAudit(MainDatabase store)
    {
        await using var connection = await store.Open(default);
        await using var drop = Command(
            connection,
            store.Kind == StorageKind.Postgres
                ? "DROP TRIGGER IF EXISTS platform_audit_kept ON platform_audit"
                : "DROP TRIGGER IF EXISTS platform_audit_kept; DROP TRIGGER IF EXISTS platform_audit_unchanged"
        );
        await drop.ExecuteNonQueryAsync();
    }

    // The lowest bit of a sign: both engines keep text only as long as it stays text.
    private object Changed(object value)
    {
        if (value is byte[] bytes)
            return In(bytes, 0, bytes.Length);
        if (value is not string text)
            return Convert.ToInt64(value, CultureInfo.InvariantCulture) ^ (1L << chance.Next(16));
        var signs = text.ToCharArray();
        signs[chance.Next(signs.Length)] ^= (char)1;
        return new string(signs);
    }

    // Overwrites in place: the program holds the files of its log open.
    private static void Overwrite(string path, byte[] bytes)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.Write(file, bytes, 0);
    }

    public static DbCommand Command(DbConnection connection, string sql, params object[] values)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (place, value) in values.Index())
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = ($"@p{place}", value);
            command.Parameters.Add(parameter);
        }
        return command;
    }
}
