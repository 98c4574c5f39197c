using System.Data.Common;
using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>A stored row that lies in an area.</summary>
internal sealed record Held(string Table, string Id, string Division, string? Firm);

/// <summary>What lies where, read from the tables of an embedded store and not through the filters that are on trial.</summary>
internal sealed class Holdings(HostFixture host, List<Held> rows)
{
    /// <summary>Where the released data have a matter from the exceedance to the published decision.</summary>
    public const string County = "611021";

    // Addresses that are not named like their tables.
    private static readonly Dictionary<string, string> Tables = new()
    {
        ["sources"] = "enterprise",
        ["portraits"] = "enterprise",
        ["ledgers"] = "enterprise",
        ["plants"] = "enterprise",
        ["people"] = "person",
        ["staff-files"] = "person",
        ["links"] = "monitor",
        ["verdicts"] = "verdict_record",
        ["meters"] = "meter_point",
        ["case-publicity"] = "case",
        ["establishments"] = "organisation",
    };

    public IReadOnlyList<Held> Rows => rows;

    public static async Task<Holdings> Read(HostFixture host)
    {
        var rows = new List<Held>();
        var tables = await Query(
            host,
            """
            SELECT t.name, max(c.name = 'enterprise_id') FROM sqlite_master t, pragma_table_info(t.name) c
            WHERE t.type = 'table' GROUP BY t.name HAVING sum(c.name IN ('id', 'division')) = 2 ORDER BY t.name
            """
        );
        foreach (var table in tables)
        {
            var firm =
                table[0] == "registry_enterprise" ? "id"
                : table[1] == "1" ? "enterprise_id"
                : "''";
            var found = await Query(host, $"SELECT id, division, {firm} FROM {table[0]} WHERE length(id) = 32 ORDER BY id");
            rows.AddRange(found.Select(row => new Held(table[0], row[0], row[1], row[2] is "" ? null : row[2])));
        }
        return new(host, rows);
    }

    public static async Task<List<string[]>> Query(HostFixture host, string sql)
    {
        await using var connection = await host.Services.GetRequiredService<MainDatabase>().Open(default);
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await using var reader = await command.ExecuteReaderAsync();
        var rows = new List<string[]>();
        while (await reader.ReadAsync())
            rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(at => Text(reader, at))]);
        return rows;
    }

    /// <summary>A row of the <see cref="County"/> of the kind that lies below an address, by the name of its table.</summary>
    public Held? Below(string shelf)
    {
        var name = shelf[(shelf.LastIndexOf('/') + 1)..];
        return Of(Tables.GetValueOrDefault(name) ?? name.Replace('-', '_').TrimEnd('s'));
    }

    /// <summary>Request fields that name entities, each with an entity of the <see cref="County"/>.</summary>
    public Dictionary<string, JsonNode> Named()
    {
        var named = new Dictionary<string, JsonNode> { ["division"] = County, ["divisions"] = new JsonArray(County) };
        foreach (var kind in "enterprise outlet monitor case clue task inspection order paper mark sampler".Split(' '))
            if (Of(kind) is { } row)
                (named[$"{kind}Id"], named[$"{kind}Ids"]) = (row.Id, new JsonArray(row.Id));
        return named;
    }

    /// <summary>The version that a row has now; 0 where it counts none.</summary>
    public async Task<long> VersionOf(Held row) =>
        await Query(host, $"SELECT 1 FROM pragma_table_info('{row.Table}') WHERE name = 'version'") is [_]
        && await Query(host, $"SELECT version FROM {row.Table} WHERE id = '{row.Id}'") is [[var version]]
            ? long.Parse(version, CultureInfo.InvariantCulture)
            : 0;

    // Those of the enterprise with the case come first, so that what a request names belongs together.
    private Held? Of(string kind)
    {
        var firm = rows.Find(row => row is { Table: "matters_case", Division: County })?.Firm;
        return rows.Where(row => row.Division == County && row.Table.EndsWith($"_{kind}", StringComparison.Ordinal))
            .OrderBy(row => row.Table.Count(letter => letter == '_'))
            .ThenBy(row => row.Firm != firm)
            .FirstOrDefault();
    }

    private static string Text(DbDataReader reader, int at) =>
        reader.GetValue(at) is var value && value is byte[] bytes ? Convert.ToBase64String(bytes) : Convert.ToString(value, CultureInfo.InvariantCulture)!;
}
