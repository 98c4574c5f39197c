using Npgsql;

namespace Qingjian.Monitoring.Ingestion.Moving;

/// <summary>Each month file numbers its stations and layouts separately, whereas PostgreSQL has one numbering for all. Numbers assigned in an earlier pass are
/// kept.</summary>
internal sealed class Numbering
{
    private readonly ITableCopier carrier;
    private readonly string table,
        column;
    private readonly int first;
    private readonly List<object> names = [];
    private readonly Dictionary<string, int> numbers = new(StringComparer.Ordinal);

    public Numbering(ITableCopier carrier, string table, string column, int first)
    {
        (this.carrier, this.table, this.column, this.first) = (carrier, table, column, first);
        using var all = new NpgsqlCommand($"SELECT {column} FROM {table} ORDER BY no", carrier.Target);
        using var rows = all.ExecuteReader();
        while (rows.Read())
            AddName(rows.GetValue(0));
    }

    public TableRows Cargo => new(table, ["no", column], () => names.Select((name, place) => new object?[] { (long)first + place, name }));

    /// <param name="name">A string, or bytes.</param>
    public int GetOrAssign(object name)
    {
        if (numbers.TryGetValue(KeyOf(name), out var number))
            return number;
        number = AddName(name);
        using var insert = new NpgsqlCommand($"INSERT INTO {table} (no, {column}) VALUES ($1, $2)", carrier.Target);
        insert.Parameters.Add(new() { Value = number });
        insert.Parameters.Add(new() { Value = name });
        insert.ExecuteNonQuery();
        return number;
    }

    private int AddName(object name)
    {
        numbers[KeyOf(name)] = first + names.Count;
        names.Add(name);
        return first + names.Count - 1;
    }

    private static string KeyOf(object name) => name as string ?? Convert.ToHexString((byte[])name);
}
