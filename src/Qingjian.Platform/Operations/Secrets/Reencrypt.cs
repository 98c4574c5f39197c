using System.Data.Common;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>The progress of re-encrypting one column with one key.</summary>
/// <param name="KeyNumber">Number of the key.</param>
/// <param name="Name">Table and column.</param>
/// <param name="Total">Values that were stored in clear or under another key.</param>
/// <param name="Done">How many of those values have been re-encrypted.</param>
/// <param name="Unreadable">Values that did not decrypt; they stay unchanged.</param>
/// <param name="LastRow">Key of the last row that was seen, as a JSON array.</param>
/// <param name="Finished">A count found none left but the unreadable.</param>
internal sealed record KeyWalk(int KeyNumber, string Name, long Total, long Done, long Unreadable, string LastRow, bool Finished);

/// <summary>Re-encrypts every encrypted column with the newest key, including values that an earlier version stored in clear. Each value is replaced by its own
/// statement, so nobody waits for the job, and it may be interrupted or run twice at any moment.</summary>
[Job("敏感数据加密和换钥")]
internal sealed class Reencrypt(PlatformDb db, MainDatabase store, DataKeys keys, SecretBox box, TimeProvider clock, IServiceProvider scope) : IRecurringJob
{
    public const int BatchSize = 100;
    private const string NoLastRow = "[]";

    public static readonly TimeSpan Every = TimeSpan.FromSeconds(15);

    /// <summary>This long after a key was created, no program writes under the previous key any more.</summary>
    public static readonly TimeSpan SettleTime = 3 * DataKeys.CacheLifetime;

    private static readonly TimeSpan MaxRunTime = TimeSpan.FromSeconds(10);

    private List<EncryptedColumn>? columns;

    public async Task Run(CancellationToken ct)
    {
        var began = clock.GetTimestamp();
        while (await Step(ct) && clock.GetElapsedTime(began) < MaxRunTime) { }
    }

    /// <summary>Takes the next values of one column; false when there was nothing to do.</summary>
    public async Task<bool> Step(CancellationToken ct)
    {
        if (keys.Read() is not [.., var newest] || !keys.CanOpen(newest) || (db.Now - newest.MadeAt).Duration() < SettleTime)
            return false;
        var walks = await db.Set<KeyWalk>().AsNoTracking().Where(each => each.KeyNumber == newest.Number).ToDictionaryAsync(each => each.Name, ct);
        var unfinishedColumns = (columns ??= EncryptedColumn.ListAll(scope)).FindAll(each => walks.GetValueOrDefault(each.Name) is not { Finished: true });
        if (unfinishedColumns.Count == 0)
            return false;

        // All columns are counted before the first is changed, so that the page can show the share that is done.
        var column = unfinishedColumns.Find(each => !walks.ContainsKey(each.Name)) ?? unfinishedColumns[0];
        var key = keys.FindByHead(newest.Head);
        await using var connection = await store.Open(ct);
        var walk = walks[column.Name] = walks.TryGetValue(column.Name, out var existingWalk)
            ? await Advance(existingWalk, column, key, connection, ct)
            : ApplyCount(new(newest.Number, column.Name, 0, 0, 0, NoLastRow, Finished: false), await column.CountOutside(connection, key, ct));
        var (done, unreadable) = (walks.Values.Sum(each => each.Done), walks.Values.Sum(each => each.Unreadable));
        if (walk.Finished && unfinishedColumns.Count == 1 && done + unreadable > 0)
        {
            var title = $"已换用第{newest.Number}把数据密钥：重新加密{done}项{(unreadable > 0 ? $"，{unreadable}项无法打开" : "")}";
            await db.Commit(new AuditRecord("data-key.done", "data-key", newest.Id, title), ct);
        }
        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO platform_key_walk (key_number, name, total, done, unreadable, last_row, finished)
            VALUES ({walk.KeyNumber}, {walk.Name}, {walk.Total}, {walk.Done}, {walk.Unreadable}, {walk.LastRow}, {walk.Finished})
            ON CONFLICT (key_number, name) DO UPDATE SET total = excluded.total, done = excluded.done, unreadable = excluded.unreadable,
              last_row = excluded.last_row, finished = excluded.finished
            """,
            ct
        );
        return true;
    }

    private async Task<KeyWalk> Advance(KeyWalk walk, EncryptedColumn column, DataKey key, DbConnection connection, CancellationToken ct)
    {
        object[] after = [.. JsonElement.Parse(walk.LastRow).EnumerateArray().Select(ToKeyPart)];
        var found = await column.ReadNextOutside(connection, key, after, BatchSize, ct);
        foreach (var (row, value) in found)
            if (TryReencrypt(value, column, key) is not { } newValue)
                walk = walk with { Unreadable = walk.Unreadable + 1 };
            else if (await column.TryReplace(connection, row, value, newValue, ct))
                walk = walk with { Done = walk.Done + 1 };
        return found.Count == BatchSize
            ? walk with
            {
                LastRow = JsonSerializer.Serialize(found[^1].Row),
            }
            : ApplyCount(walk, await column.CountOutside(connection, key, ct));

        static object ToKeyPart(JsonElement part) => part.ValueKind == JsonValueKind.Number ? part.GetInt64() : part.GetString()!;
    }

    // The walk starts again if values were written under a former key in rows that it had already passed.
    private static KeyWalk ApplyCount(KeyWalk walk, long remaining) =>
        walk with
        {
            Total = walk.Done + remaining,
            Unreadable = remaining <= walk.Unreadable ? remaining : 0,
            LastRow = NoLastRow,
            Finished = remaining <= walk.Unreadable,
        };

    private object? TryReencrypt(object value, EncryptedColumn column, DataKey key)
    {
        try
        {
            return value is byte[] bytes
                ? key.Encrypt(ColumnCipher.Decrypt(bytes))
                : key.Encrypt(column.Declared.ByBox ? box.Open((string)value) : ColumnCipher.Decrypt((string)value));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
