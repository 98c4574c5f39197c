using System.Data.Common;

namespace Qingjian.Platform.Core.Storage;

/// <summary>
/// The read-only views of PostgreSQL's schema <c>analytics</c>, which each module embeds as <c>Views.sql</c>. A view forbids changing the columns under it,
/// so they are no migrations: they go before each one, and come back after the last. The schema stays, and with it what was granted on it.
/// </summary>
internal sealed class AnalystViews(DbConnection connection, IEnumerable<MigrationSource> sources)
{
    private const string DropAll = """
        DO $$ DECLARE name text; BEGIN
          FOR name IN SELECT viewname FROM pg_views WHERE schemaname = 'analytics' AND viewowner = current_user LOOP
            EXECUTE format('DROP VIEW IF EXISTS analytics.%I CASCADE', name);
            COMMENT ON SCHEMA analytics IS NULL;
          END LOOP;
        END $$;
        """;

    public Task Drop(CancellationToken ct) => Ask(DropAll, ct);

    /// <summary>Makes them where they are missing or were made from other texts; an ordinary start touches none, and so waits for no reader.</summary>
    public async Task Renew(CancellationToken ct)
    {
        var views = string.Join('\n', sources.Select(TextOf));
        var comment = $"清鉴的只读视图，版本 {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(views)))[..12]}";
        if (comment.Equals(await Ask("SELECT obj_description(to_regnamespace('analytics'), 'pg_namespace')", ct)))
            return;
        await using var transaction = await connection.BeginTransactionAsync(ct);
        await Ask("CREATE SCHEMA IF NOT EXISTS analytics", ct);
        await Drop(ct);
        await Ask($"{views}\nCOMMENT ON SCHEMA analytics IS '{comment}';", ct);
        await transaction.CommitAsync(ct);
    }

    private static string TextOf(MigrationSource source)
    {
        using var reader = new StreamReader(source.Assembly.GetManifestResourceStream("Views.sql") ?? Stream.Null, Encoding.UTF8);
        return reader.ReadToEnd();
    }

    private async Task<object?> Ask(string sql, CancellationToken ct)
    {
        await using var command = connection.CreateCommand();
        (command.CommandText, command.CommandTimeout) = (sql, 0);
        return await command.ExecuteScalarAsync(ct);
    }
}
