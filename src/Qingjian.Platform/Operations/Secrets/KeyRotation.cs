using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>Creates data keys, and reports the progress of re-encryption with the newest.</summary>
public sealed class KeyRotation
{
    private readonly PlatformDb db;
    private readonly DataKeys keys;
    private readonly IServiceProvider scope;

    internal KeyRotation(IServiceProvider scope) =>
        (db, keys, this.scope) = (scope.GetRequiredService<PlatformDb>(), scope.GetRequiredService<DataKeys>(), scope);

    /// <param name="Keys">Newest first; that one is in use.</param>
    /// <param name="Parts">What is encrypted.</param>
    public sealed record View(IReadOnlyList<Key> Keys, IReadOnlyList<Part> Parts);

    /// <param name="Number">From 1.</param>
    /// <param name="Opens">False when the sealing key that protects it is missing.</param>
    public sealed record Key(int Number, CipherSuite Suite, DateTimeOffset MadeAt, string MadeBy, bool Opens);

    /// <param name="Total">Values that were stored in clear or under an earlier key; 0 until they are counted.</param>
    /// <param name="Done">How many of those values are now encrypted with the newest key.</param>
    /// <param name="Unreadable">Those that do not decrypt.</param>
    public sealed record Part(string Title, long Total, long Done, long Unreadable, bool Finished);

    /// <summary>At the start, after the migrations: makes a key where there is none that opens.</summary>
    public static async Task EnsureKey(IServiceProvider services, Action<string> say, CancellationToken ct)
    {
        var keys = services.GetRequiredService<DataKeys>();
        var rows = keys.Read();
        foreach (var row in rows.Where(row => !keys.CanOpen(row)))
            say($"第{row.Number}把数据密钥无法打开，用它加密的笔录、文书和密码无法读取。请将备份中 keys/sealing 中的文件放回密钥目录，再重新启动。");
        if (rows is not [.., var newest] || !keys.CanOpen(newest))
        {
            await using var system = services.AsSystem();
            await new KeyRotation(system.ServiceProvider).Add(rows.Count + 1, rows.LastOrDefault()?.Suite ?? CipherSuite.Aes, ct);
        }
        // Keys that were missing may be back: what did not decrypt is tried again.
        else if (rows.TrueForAll(keys.CanOpen))
            await services.GetRequiredService<MainDatabase>().Execute("DELETE FROM platform_key_walk WHERE finished AND unreadable > 0", ct);
    }

    /// <summary>The keys without their secrets, and the progress.</summary>
    public async Task<View> Show(CancellationToken ct)
    {
        var rows = keys.Read();
        var number = rows[^1].Number;
        var walks = await db.Set<KeyWalk>().AsNoTracking().Where(walk => walk.KeyNumber == number).ToDictionaryAsync(walk => walk.Name, ct);
        return new(
            [.. rows.OrderByDescending(row => row.Number).Select(row => new Key(row.Number, row.Suite, row.MadeAt, row.MadeBy, keys.CanOpen(row)))],
            [
                .. from column in EncryptedColumn.ListAll(scope)
                group walks.GetValueOrDefault(column.Name) by column.Declared.Title into columnWalks
                select new Part(
                    columnWalks.Key,
                    columnWalks.Sum(walk => walk?.Total ?? 0),
                    columnWalks.Sum(walk => walk?.Done ?? 0),
                    columnWalks.Sum(walk => walk?.Unreadable ?? 0),
                    columnWalks.All(walk => walk is { Finished: true })
                ),
            ]
        );
    }

    /// <summary>Creates the next key. New values are encrypted with it at once, stored values in the background.</summary>
    /// <param name="after">Number of the key that the caller takes for the newest.</param>
    /// <returns>False if another key has become the newest meanwhile.</returns>
    public async Task<bool> Rotate(int after, CipherSuite suite, CancellationToken ct)
    {
        if (keys.Read()[^1].Number != after)
            return false;
        await Add(after + 1, suite, ct);
        return true;
    }

    private async Task Add(int number, CipherSuite suite, CancellationToken ct)
    {
        var row = keys.CreateRow(number, suite, db.Caller.Name);
        SealingFolder.Sync(scope.GetRequiredService<MainDatabase>());
        db.Add(row);
        var audit = new AuditRecord("data-key.make", "data-key", row.Id, $"生成第{number}把数据密钥（{(suite == CipherSuite.Sm4 ? "SM4" : "AES-256")}）");
        await db.Commit(number == 1 ? audit : audit.AddEvidence(EntryTypes.Config, new { row.Number, row.Head }), ct);
        keys.Read();
    }
}
