using System.Data.Common;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Tampering;
using Shouldly;

namespace Qingjian.Tests.Platform.Secrets;

/// <summary>The main database as somebody sees it who has no key.</summary>
internal static class StoredValues
{
    /// <summary>Every text and blob that is not empty, with table and column.</summary>
    public static async Task<List<(string Column, string Value)>> Stored(this HostFixture host)
    {
        var store = host.Services.GetRequiredService<MainDatabase>();
        await using var connection = await store.Open(default);
        var names =
            store.Kind == StorageKind.Embedded
                ? "SELECT name FROM sqlite_master WHERE type = 'table'"
                : "SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'";
        List<(string, string)> all = [];
        foreach (var (_, table) in await Texts(connection, names))
            all.AddRange((await Texts(connection, $"SELECT * FROM {table}")).Select(each => ($"{table}.{each.Column}", each.Value)));
        return all;
    }

    /// <summary>Lets the programs settle on the newest key, and has the job come to its end.</summary>
    public static Task<bool> Reencrypted(this HostFixture host) =>
        host.InScope(async scope =>
        {
            host.Clock.Advance(Reencrypt.SettleTime);
            while (await scope.GetRequiredService<Reencrypt>().Step(default)) { }
            return true;
        });

    /// <summary>All values of the declared columns lie under the newest key, and no other column holds a sealed one.</summary>
    /// <returns>The columns that hold any.</returns>
    public static async Task<List<string>> AllUnderNewestKey(this HostFixture host)
    {
        var declared = await host.InScope(scope => Task.FromResult(EncryptedColumn.ListAll(scope).ConvertAll(column => column.Name)));
        var head = host.Services.GetRequiredService<DataKeys>().Read()[^1].Head;
        var values = (await host.Stored()).ToLookup(each => declared.Contains(each.Column));
        values[true].Where(each => DataKey.HeadOf(each.Value) != head).Select(each => each.Column).Distinct().ShouldBeEmpty();
        // The sealing keys begin what they seal with these five signs.
        values[false]
            .Where(each => DataKey.HeadOf(each.Value) is not null || each.Value.StartsWith("CfDJ8", StringComparison.Ordinal))
            .Select(each => each.Column)
            .Distinct()
            .ShouldBe(["platform_data_key.wrapped"]);
        return [.. values[true].Select(each => each.Column).Distinct()];
    }

    private static async Task<List<(string Column, string Value)>> Texts(DbConnection connection, string sql)
    {
        await using var select = Flips.Command(connection, sql);
        await using var reader = await select.ExecuteReaderAsync();
        List<(string, string)> found = [];
        while (await reader.ReadAsync())
            for (var place = 0; place < reader.FieldCount; place++)
                if ((reader.GetValue(place) is byte[] bytes ? Encoding.Latin1.GetString(bytes) : reader.GetValue(place)) is string { Length: > 0 } text)
                    found.Add((reader.GetName(place), text));
        return found;
    }
}
