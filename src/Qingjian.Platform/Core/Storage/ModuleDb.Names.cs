namespace Qingjian.Platform.Core.Storage;

// Where the tables of all modules refer to an enterprise, an outlet or a person.
public abstract partial class ModuleDb
{
    /// <summary>Transfers everything of one enterprise to another with the next <see cref="Commit"/>, in every module: orders, verdicts, clues, cases. Rows
    /// whose past states are stored are left to the caller, whose context knows their previous values.</summary>
    /// <param name="from">Enterprise that gives everything away.</param>
    /// <param name="to">Enterprise that gets it.</param>
    /// <param name="except">Tables that the caller moves by itself.</param>
    /// <param name="ct">Cancels.</param>
    public async Task TransferEnterprise(string from, string to, IReadOnlyCollection<string> except, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(except);
        await BeginTransaction(ct);
        foreach (var table in (await ListTablesWith("enterprise_id", ct)).Except(except))
#pragma warning disable EF1002 // Names out of the database's own catalogue.
            await Database.ExecuteSqlRawAsync($"UPDATE {table} SET enterprise_id = {{0}} WHERE enterprise_id = {{1}}", [to, from], ct);
#pragma warning restore EF1002
    }

    /// <summary>How often a column refers to each of the given entities; those that it does not refer to are omitted.</summary>
    internal async Task<List<(string Name, int Count)>> CountReferences(string table, string column, object[] names, CancellationToken ct)
    {
        var text = $"SELECT COUNT(*) || ' ' || {column} AS \"Value\" FROM {table} WHERE {BuildInClause(column, names)} GROUP BY {column}";
        return (await Database.SqlQueryRaw<string>(text, names).ToListAsync(ct))
            .ConvertAll(line => line.Split(' ', 2))
            .ConvertAll(parts => (parts[1], int.Parse(parts[0], CultureInfo.InvariantCulture)));
    }

    /// <summary>Removes, with the next <see cref="Commit"/>, the rows of a table that refer to the given entities.</summary>
    internal async Task RemoveReferencingRows(string table, string column, object[] names, CancellationToken ct)
    {
        await BeginTransaction(ct);
        var text = $"DELETE FROM {table} WHERE {BuildInClause(column, names)}";
        await Database.ExecuteSqlRawAsync(text, names, ct);
    }

    // A column of that name may hold numbers, which PostgreSQL does not compare with texts.
    private string BuildInClause(string column, object[] names) =>
        $"{(Database.IsSqlite() ? column : $"CAST({column} AS TEXT)")} IN ({string.Join(", ", names.Select((_, at) => $"{{{at}}}"))})";

    /// <summary>Those of the given entities that anything outside the given tables refers to, alone or in a list.</summary>
    /// <param name="columns">Text columns in which tables refer to such entities.</param>
    /// <param name="ids">Ids of the entities.</param>
    /// <param name="except">Tables that do not count.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<HashSet<string>> FindReferencedIds(
        IReadOnlyList<string> columns,
        IReadOnlyCollection<string> ids,
        IReadOnlyCollection<string> except,
        CancellationToken ct
    )
    {
        ArgumentNullException.ThrowIfNull(columns);
        var referencedIds = new HashSet<string>();
        foreach (var column in columns)
        foreach (var table in (await ListTablesWith(column, ct)).Except(except))
        {
#pragma warning disable EF1002
            var texts = Database.SqlQueryRaw<string>($"SELECT DISTINCT CAST({column} AS TEXT) AS \"Value\" FROM {table} WHERE {column} IS NOT NULL");
#pragma warning restore EF1002
            foreach (var text in await texts.ToListAsync(ct))
                referencedIds.UnionWith(ids.Where(id => text.Contains(id, StringComparison.Ordinal)));
        }
        return referencedIds;
    }

    // Lists the tables that have a column, except those whose rows are never rewritten (evidence log, audit log) and so keep their original reference.
    internal async Task<List<string>> ListTablesWith(string column, CancellationToken ct) =>
        await Database
            .SqlQueryRaw<string>(
                Database.IsSqlite()
                    ? """
                    SELECT t.name AS "Value" FROM sqlite_master t JOIN pragma_table_info(t.name) c ON c.name = {0}
                    WHERE t.type = 'table' AND (t.name NOT LIKE 'platform%' OR t.name IN ('platform_turn', 'platform_submission', 'platform_receipt'))
                    """
                    : """
                    SELECT table_name::text AS "Value" FROM information_schema.columns WHERE column_name = {0}
                    AND table_schema = current_schema()
                    AND (table_name NOT LIKE 'platform%' OR table_name IN ('platform_turn', 'platform_submission', 'platform_receipt'))
                    """,
                column
            )
            .ToListAsync(ct);
}
