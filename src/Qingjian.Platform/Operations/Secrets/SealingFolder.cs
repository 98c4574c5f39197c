using Qingjian.Evidence.Log;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>The files of the sealing keys of a house that is no cluster. Without them its data keys, and so its records and papers, do not open.</summary>
public static class SealingFolder
{
    /// <summary>Before the house is copied or carried elsewhere.</summary>
    /// <exception cref="DataFolderException">It has data keys, and the folder holds no key.</exception>
    public static async Task Demand(MainDatabase database, CancellationToken ct)
    {
        if (database.Shared || Files(database).Length > 0 || !await database.HasTable("platform_data_key", ct))
            return;
        await using var connection = await database.Open(ct);
        await using var ask = connection.CreateCommand();
        ask.CommandText = "SELECT count(*) FROM platform_data_key";
        if (await ask.ExecuteScalarAsync(ct) is not 0L)
            throw new DataFolderException(
                $"{database.SealingKeys} 里没有密封密钥，缺了它们，笔录和文书读不出来。请用 Storage:SealingKeys 指出系统原来使用的密钥目录。"
            );
    }

    /// <summary>Before a data key is stored under them: the framework does not promise that its files are on disk.</summary>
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
