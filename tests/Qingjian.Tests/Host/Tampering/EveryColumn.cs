using System.Data.Common;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Host.Tampering;

/// <summary>Changes the columns of tables that hold evidence, as the database itself lists them.</summary>
internal static class EveryColumn
{
    private static readonly string[] Unwatched = ["version", "enterprise_id"];
    private static readonly string[] Keys = ["id", "notebook_id,n", "notebook_id,file_id"];

    /// <summary>What the check of the rows finds.</summary>
    public static Task<IReadOnlyList<IntegrityFault>> Faults(HostFixture host) =>
        host.InScope(async scope =>
        {
            var check = new RowCheck(scope.GetRequiredService<PlatformDb>());
            await scope.GetServices<IKeptEvidence>().OfType<KeptRows>().Single().Check(check, default);
            return check.Faults;
        });

    /// <summary>Each column in turn is changed in a row of each table, and put back: the check names that row and that column, and else nothing.</summary>
    public static async Task IsWatched(HostFixture host, params string[] tables)
    {
        await using var connection = await host.Services.GetRequiredService<MainDatabase>().Open(default);
        var rows = new List<Row>();
        foreach (var table in tables)
            rows.Add(await First(connection, table));
        // Each round changes a column in every table: a check costs more than a change.
        for (var turn = 0; rows.FindAll(row => turn < row.Columns.Count) is { Count: > 0 } changed; turn++)
        {
            foreach (var row in changed)
                await Set(row, turn, Other(row.Columns[turn]));
            var faults = await Faults(host);
            foreach (var row in changed)
                await Set(row, turn, row.Columns[turn].Value);
            faults
                .Select(fault => $"{fault.Place} {fault.What}")
                .ShouldBe(
                    changed.Select(row => $"{row.Table}/{string.Join('/', row.Key.Select(key => key.Value))} 与存证时不同：{row.Columns[turn].Name}"),
                    ignoreOrder: true
                );
        }
        (await Faults(host)).ShouldBeEmpty();

        async Task Set(Row row, int turn, object value)
        {
            var where = string.Join(" AND ", row.Key.Select((key, at) => $"{key.Name} = @p{at + 1}"));
            await using var update = Flips.Command(
                connection,
                $"UPDATE {row.Table} SET \"{row.Columns[turn].Name}\" = @p0 WHERE {where}",
                [value, .. row.Key.Select(key => key.Value)]
            );
            (await update.ExecuteNonQueryAsync()).ShouldBe(1);
        }
    }

    private sealed record Cell(string Name, string Type, object Value);

    private sealed record Row(string Table, List<Cell> Key, List<Cell> Columns);

    private static async Task<Row> First(DbConnection connection, string table)
    {
        await using var select = Flips.Command(connection, $"SELECT * FROM {table} LIMIT 1");
        await using var reader = await select.ExecuteReaderAsync();
        (await reader.ReadAsync()).ShouldBeTrue(table);
        var cells = Enumerable.Range(0, reader.FieldCount).Select(at => new Cell(reader.GetName(at), reader.GetDataTypeName(at), reader.GetValue(at))).ToList();
        var key = Keys.Select(names => names.Split(',')).First(names => names.All(name => cells.Exists(cell => cell.Name == name)));
        return new(table, cells.FindAll(cell => key.Contains(cell.Name)), cells.FindAll(cell => !key.Concat(Unwatched).Contains(cell.Name)));
    }

    private static object Other(Cell cell) =>
        (cell.Type.ToUpperInvariant(), cell.Value is DBNull ? 0 : cell.Value) switch
        {
            ("TEXT", var text) => $"{text}x",
            ("BOOLEAN", var truth) => !Convert.ToBoolean(truth, CultureInfo.InvariantCulture),
            ("DOUBLE PRECISION", var degrees) => Convert.ToDouble(degrees, CultureInfo.InvariantCulture) + 1e-9,
            (_, var number) => Convert.ToInt64(number, CultureInfo.InvariantCulture) + 100_000,
        };
}
