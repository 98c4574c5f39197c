using Qingjian.Evidence.Log;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>The sealing key files of a standalone installation. Without them its data keys, and so its records and papers, cannot be decrypted.</summary>
public static class SealingFolder
{
    /// <summary>Call before the installation is copied or moved elsewhere.</summary>
    /// <exception cref="DataFolderException">The installation has data keys, but the folder holds no sealing key.</exception>
    public static async Task EnsureKeysPresent(MainDatabase database, CancellationToken ct)
    {
        if (database.Shared || Files(database).Length > 0 || !await database.HasTable("platform_data_key", ct))
            return;
        await using var connection = await database.Open(ct);
        await using var countQuery = connection.CreateCommand();
        countQuery.CommandText = "SELECT count(*) FROM platform_data_key";
        if (await countQuery.ExecuteScalarAsync(ct) is not 0L)
            throw new DataFolderException($"{database.SealingKeys} 中没有密封密钥，笔录和文书无法读取。请用 Storage:SealingKeys 指出系统原来使用的密钥目录。");
    }

    /// <summary>Flushes the key files before a data key is stored under them, because the framework does not promise that its files are on disk.</summary>
    internal static void Sync(MainDatabase database)
    {
        if (database.Shared || Files(database) is not { Length: > 0 } files)
            return;
        foreach (var file in files)
        {
            using var opened = File.OpenHandle(file, share: FileShare.ReadWrite);
            RandomAccess.FlushToDisk(opened);
        }
        Durable.SyncFolder(database.SealingKeys);
    }

    /// <summary>Whether there is no file, although the running program may still hold the keys in its memory.</summary>
    internal static bool IsEmpty(MainDatabase database) => !database.Shared && Files(database).Length == 0;

    private static string[] Files(MainDatabase database) => Directory.Exists(database.SealingKeys) ? Directory.GetFiles(database.SealingKeys, "*.xml") : [];
}
