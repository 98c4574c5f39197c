using Npgsql;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Cluster;

/// <summary>Commands for the tables that only a cluster uses; values stand in the text as <c>$1</c>, <c>$2</c>.</summary>
internal static class PlainSql
{
    public static NpgsqlCommand Sql(this PostgresServers database, string text, params object[] values) => AddParameters(database.CreateCommand(text), values);

    public static NpgsqlCommand Sql(this NpgsqlConnection session, string text, params object[] values) => AddParameters(new(text, session), values);

    /// <summary>Runs and disposes of the command; returns the number of rows changed.</summary>
    public static async Task<int> Run(this NpgsqlCommand command, CancellationToken ct)
    {
        await using (command)
            return await command.ExecuteNonQueryAsync(ct);
    }

    /// <summary>Runs and disposes of the command synchronously; returns its first value, or null.</summary>
    public static object? ReadValue(this NpgsqlCommand command)
    {
        using (command)
            return command.ExecuteScalar() is var value and not DBNull ? value : null;
    }

    public static List<T> Rows<T>(this NpgsqlCommand command, Func<NpgsqlDataReader, T> read)
    {
        using (command)
        {
            using var reader = command.ExecuteReader();
            List<T> rows = [];
            while (reader.Read())
                rows.Add(read(reader));
            return rows;
        }
    }

    /// <summary>Removes the timeout, for commands whose duration grows with the size of a table or a video.</summary>
    public static NpgsqlCommand WithoutTimeout(this NpgsqlCommand command)
    {
        command.CommandTimeout = 0;
        return command;
    }

    private static NpgsqlCommand AddParameters(NpgsqlCommand command, object[] values)
    {
        foreach (var value in values)
            command.Parameters.Add(new() { Value = value });
        return command;
    }
}
