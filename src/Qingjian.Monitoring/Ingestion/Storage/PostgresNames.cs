using System.Collections;
using System.Collections.Concurrent;
using Npgsql;

namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>A table that numbers names, so that rows hold the number. Numbers are assigned under the store's lock and never change. Only numbers that will
/// outlive a fail-over are cached; a number that another program assigned is fetched when it is met. As a list the table holds the lowest number at
/// 0.</summary>
/// <param name="source">The servers to read from.</param>
/// <param name="table">With the columns <c>no</c> and <paramref name="column"/>.</param>
/// <param name="column">Holds the names.</param>
/// <param name="first">The lowest number.</param>
/// <param name="read">A name from the first column of a row.</param>
internal sealed class PostgresNames<T>(PostgresServers source, string table, string column, int first, Func<NpgsqlDataReader, T> read) : IReadOnlyList<T>
    where T : notnull
{
    private readonly Lock cacheLock = new();
    private readonly ConcurrentDictionary<T, int> numbers = new();
    private volatile T[] cachedNames = [];

    public int Count => cachedNames.Length;

    public T this[int index]
    {
        get
        {
            var known = cachedNames;
            if (index >= known.Length)
                known = Fetch();
            return index < known.Length ? known[index] : throw new InvalidDataException($"{table} has no number {index + first}");
        }
    }

    /// <summary>The number of a name if it is cached.</summary>
    public int? FindCached(T name) => numbers.TryGetValue(name, out var number) ? number : null;

    /// <summary>The number of a name, whichever program assigned it; null when it has none.</summary>
    public int? Find(T name)
    {
        if (!numbers.ContainsKey(name))
            Fetch();
        return FindCached(name);
    }

    /// <summary>The numbers of those names that have one, whichever program assigned it.</summary>
    public int[] Find(IReadOnlySet<T> names) => [.. Fetch().Index().Where(each => names.Contains(each.Item)).Select(each => each.Index + first)];

    /// <summary>Numbers the names that have no number yet, in a transaction of its own. Afterwards <see cref="FindCached"/> finds them all.</summary>
    /// <param name="writer">The store's writer, outside a transaction.</param>
    /// <param name="names">As the column holds them, each once.</param>
    public void AssignNumbers(PostgresWriter writer, Array names)
    {
        if (names.Length == 0)
            return;
        using var transaction = writer.Begin(writer.Turn);
        var entered = writer.Run(
            $"""
            INSERT INTO {table} SELECT (SELECT coalesce(max(no) + 1, {first}) FROM {table}) + row_number() OVER (ORDER BY place) - 1, name
            FROM unnest($1) WITH ORDINALITY wanted (name, place) WHERE NOT EXISTS (SELECT FROM {table} WHERE {column} = name)
            """,
            names
        );
        var newNames = ReadNewNames(writer.Connection);
        transaction.CommitDurably(wrote: entered > 0);
        AddToCache(newNames);
    }

    /// <summary>Clears the cache, because the server may be a different one now.</summary>
    public void Forget()
    {
        lock (cacheLock)
        {
            cachedNames = [];
            numbers.Clear();
        }
    }

    private T[] Fetch()
    {
        using var connection = source.OpenConnection();
        var newNames = ReadNewNames(connection);
        if (newNames.Names.Count > 0)
            connection.ConfirmDurable();
        return AddToCache(newNames);
    }

    private (T[] Before, List<T> Names) ReadNewNames(NpgsqlConnection connection)
    {
        var (before, names) = (cachedNames, new List<T>());
        using var command = connection.Command($"SELECT {column} FROM {table} WHERE no >= $1 ORDER BY no", before.Length + first);
        using var rows = command.ExecuteReader();
        while (rows.Read())
            names.Add(read(rows));
        return (before, names);
    }

    private T[] AddToCache((T[] Before, List<T> Names) newNames)
    {
        lock (cacheLock)
        {
            var known = cachedNames.Length;
            if (newNames.Before.Length + newNames.Names.Count <= known)
                return cachedNames;
            T[] longer = [.. newNames.Before, .. newNames.Names];
            for (var index = known; index < longer.Length; index++)
                numbers.TryAdd(longer[index], index + first);
            return cachedNames = longer;
        }
    }

    public IEnumerator<T> GetEnumerator() => ((IEnumerable<T>)cachedNames).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
