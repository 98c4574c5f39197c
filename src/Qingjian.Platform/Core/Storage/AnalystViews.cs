using System.Data.Common;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The read-only views of PostgreSQL's schema <c>analytics</c>, which each module embeds as <c>Views.sql</c>. A view prevents changes to its columns,
/// so the views are not migrations: they are dropped before each migration and recreated after the last. The schema stays, and so do the grants on
/// it.</summary>
internal sealed class AnalystViews(DbConnection connection, IEnumerable<MigrationSource> sources)
{
    private const string DropAllSql = """
        DO $$ DECLARE name text; BEGIN
          FOR name IN SELECT viewname FROM pg_views WHERE schemaname = 'analytics' AND viewowner = current_user LOOP
            EXECUTE format('DROP VIEW IF EXISTS analytics.%I CASCADE', name);
            COMMENT ON SCHEMA analytics IS NULL;
          END LOOP;
        END $$;
        """;

    public Task Drop(CancellationToken ct) => ExecuteScalar(DropAllSql, ct);

    /// <summary>Creates the views if they are missing or their SQL has changed. An ordinary start touches no view, and so waits for no reader.</summary>
    public async Task Renew(CancellationToken ct)
    {
        var views = string.Join('\n', sources.Select(ReadViewsSql));
        var comment = $"清鉴的只读视图，版本 {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(views)))[..12]}";
        if (comment.Equals(await ExecuteScalar("SELECT obj_description(to_regnamespace('analytics'), 'pg_namespace')", ct)))
            return;
        await using var transaction = await connection.BeginTransactionAsync(ct);
        await ExecuteScalar("CREATE SCHEMA IF NOT EXISTS analytics", ct);
        await Drop(ct);
        await ExecuteScalar($"{views}\nCOMMENT ON SCHEMA analytics IS '{comment}';", ct);
        await transaction.CommitAsync(ct);
    }

    private static string ReadViewsSql(MigrationSource source)
    {
        using var reader = new StreamReader(source.Assembly.GetManifestResourceStream("Views.sql") ?? Stream.Null, Encoding.UTF8);
        return reader.ReadToEnd();
    }

    private async Task<object?> ExecuteScalar(string sql, CancellationToken ct)
    {
        await using var command = connection.CreateCommand();
        (command.CommandText, command.CommandTimeout) = (sql, 0);
        return await command.ExecuteScalarAsync(ct);
    }
}
