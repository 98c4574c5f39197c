using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Gives the program's user three settings of the planner in its own database, unless somebody has chosen them already.</summary>
internal static class PostgresPlanner
{
    // The access filters make queries look so costly that PostgreSQL JIT-compiles them, which takes longer than running them. Its default cost for a random
    // page is that of a spinning disk with nothing cached, and makes it read whole tables. With 4 MB of working memory a search loses track of which rows its
    // index has found, and rechecks whole pages.
    private const string DefaultsToChangeSql = """
        SELECT string_agg(format('ALTER ROLE SESSION_USER IN DATABASE %I SET %s = %s', current_database(), name, wanted), ';')
        FROM pg_settings JOIN (VALUES ('jit', 'off'), ('random_page_cost', '1.5'), ('work_mem', '32768')) own (name, wanted) USING (name)
        WHERE source = 'default'
        """;

    /// <summary>Returns whether any setting was changed. The change applies to sessions that begin afterwards.</summary>
    public static async Task<bool> Tune(NpgsqlConnection connection, CancellationToken ct)
    {
        await using var command = new NpgsqlCommand(DefaultsToChangeSql, connection);
        if (await command.ExecuteScalarAsync(ct) is not string alterSql)
            return false;
        command.CommandText = alterSql;
        try
        {
            await command.ExecuteNonQueryAsync(ct);
            return true;
        }
        // A hosted database may forbid it. Everything works without, only more slowly.
        catch (PostgresException fault) when (fault.SqlState == PostgresErrorCodes.InsufficientPrivilege)
        {
            return false;
        }
    }
}
