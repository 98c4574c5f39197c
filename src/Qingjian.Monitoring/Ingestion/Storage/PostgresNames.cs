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
    private readonly Lock learning = new();
    private readonly ConcurrentDictionary<T, int> numbers = new();
    private volatile T[] all = [];

    public int Count => all.Length;

    public T this[int index]
    {
        get
        {
            var known = all;
            if (index >= known.Length)
                known = Fetch();
            return index < known.Length ? known[index] : throw new InvalidDataException($"{table} has no number {index + first}");
        }
    }

    /// <summary>The number of a name if it is cached.</summary>
    public int? Known(T name) => numbers.TryGetValue(name, out var number) ? number : null;

    /// <summary>The number of a name, whichever program assigned it; null when it has none.</summary>
    public int? Find(T name)
    {
        if (!numbers.ContainsKey(name))
            Fetch();
        return Known(name);
    }

    /// <summary>The numbers of those names that have one, whichever program assigned it.</summary>
    public int[] Find(IReadOnlySet<T> names) => [.. Fetch().Index().Where(each => names.Contains(each.Item)).Select(each => each.Index + first)];

    /// <summary>Numbers the names that have no number yet, in a transaction of its own. Afterwards <see cref="Known"/> finds them all.</summary>
    /// <param name="writer">The store's writer, outside a transaction.</param>
    /// <param name="names">As the column holds them, each once.</param>
    public void Enter(PostgresWriter writer, Array names)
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
        var more = Beyond(writer.Connection);
        transaction.CommitSurely(wrote: entered > 0);
        Learn(more);
    }

    /// <summary>Clears the cache, because the server may be a different one now.</summary>
    public void Forget()
    {
        lock (learning)
        {
            all = [];
            numbers.Clear();
        }
    }

    private T[] Fetch()
    {
        using var connection = source.OpenConnection();
        var more = Beyond(connection);
        if (more.Names.Count > 0)
            connection.Confirm();
        return Learn(more);
    }

    private (T[] Before, List<T> Names) Beyond(NpgsqlConnection connection)
    {
        var (before, names) = (all, new List<T>());
        using var command = connection.Command($"SELECT {column} FROM {table} WHERE no >= $1 ORDER BY no", before.Length + first);
        using var rows = command.ExecuteReader();
        while (rows.Read())
            names.Add(read(rows));
        return (before, names);
    }

    private T[] Learn((T[] Before, List<T> Names) more)
    {
        lock (learning)
        {
            var known = all.Length;
            if (more.Before.Length + more.Names.Count <= known)
                return all;
            T[] longer = [.. more.Before, .. more.Names];
            for (var index = known; index < longer.Length; index++)
                numbers.TryAdd(longer[index], index + first);
            return all = longer;
        }
    }

    public IEnumerator<T> GetEnumerator() => ((IEnumerable<T>)all).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
