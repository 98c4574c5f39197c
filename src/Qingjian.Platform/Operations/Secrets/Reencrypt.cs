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
    public const int AtOnce = 100;
    private const string Beginning = "[]";

    public static readonly TimeSpan Every = TimeSpan.FromSeconds(15);

    /// <summary>This long after a key was created, no program writes under the previous key any more.</summary>
    public static readonly TimeSpan Settled = 3 * DataKeys.Remembered;

    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(10);

    private List<EncryptedColumn>? columns;

    public async Task Run(CancellationToken ct)
    {
        var began = clock.GetTimestamp();
        while (await Step(ct) && clock.GetElapsedTime(began) < Longest) { }
    }

    /// <summary>Takes the next values of one column; false when there was nothing to do.</summary>
    public async Task<bool> Step(CancellationToken ct)
    {
        if (keys.Read() is not [.., var newest] || !keys.Opens(newest) || (db.Now - newest.MadeAt).Duration() < Settled)
            return false;
        var walks = await db.Set<KeyWalk>().AsNoTracking().Where(each => each.KeyNumber == newest.Number).ToDictionaryAsync(each => each.Name, ct);
        var open = (columns ??= EncryptedColumn.All(scope)).FindAll(each => walks.GetValueOrDefault(each.Name) is not { Finished: true });
        if (open.Count == 0)
            return false;

        // All columns are counted before the first is changed, so that the page can show the share that is done.
        var column = open.Find(each => !walks.ContainsKey(each.Name)) ?? open[0];
        var key = keys.Of(newest.Head);
        await using var connection = await store.Open(ct);
        var walk = walks[column.Name] = walks.TryGetValue(column.Name, out var begun)
            ? await Advance(begun, column, key, connection, ct)
            : Counted(new(newest.Number, column.Name, 0, 0, 0, Beginning, false), await column.CountOutside(connection, key, ct));
        var (done, unreadable) = (walks.Values.Sum(each => each.Done), walks.Values.Sum(each => each.Unreadable));
        if (walk.Finished && open.Count == 1 && done + unreadable > 0)
        {
            var title = $"已换用第{newest.Number}把数据密钥：重新加密{done}项{(unreadable > 0 ? $"，{unreadable}项打不开" : "")}";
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
        object[] after = [.. JsonElement.Parse(walk.LastRow).EnumerateArray().Select(Part)];
        var found = await column.NextOutside(connection, key, after, AtOnce, ct);
        foreach (var (row, value) in found)
            if (Anew(value, column, key) is not { } now)
                walk = walk with { Unreadable = walk.Unreadable + 1 };
            else if (await column.Exchange(connection, row, value, now, ct))
                walk = walk with { Done = walk.Done + 1 };
        return found.Count == AtOnce
            ? walk with
            {
                LastRow = JsonSerializer.Serialize(found[^1].Row),
            }
            : Counted(walk, await column.CountOutside(connection, key, ct));

        static object Part(JsonElement part) => part.ValueKind == JsonValueKind.Number ? part.GetInt64() : part.GetString()!;
    }

    // The walk starts again if values were written under a former key in rows that it had already passed.
    private static KeyWalk Counted(KeyWalk walk, long outside) =>
        walk with
        {
            Total = walk.Done + outside,
            Unreadable = outside <= walk.Unreadable ? outside : 0,
            LastRow = Beginning,
            Finished = outside <= walk.Unreadable,
        };

    private object? Anew(object value, EncryptedColumn column, DataKey key)
    {
        try
        {
            return value is byte[] bytes
                ? key.Encrypt(ColumnCipher.Clear(bytes))
                : key.Encrypt(column.Declared.ByBox ? box.Open((string)value) : ColumnCipher.Clear((string)value));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
