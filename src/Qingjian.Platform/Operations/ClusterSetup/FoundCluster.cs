using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Log;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Shared;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Operations.ClusterSetup;

/// <summary>The first start of a cluster: copies keys, evidence log and files of a standalone installation from its folder into the database, or begins a new
/// log there. The cluster mark is written last, so an interrupted start begins again, and the folder stays as it was until then.</summary>
internal sealed class FoundCluster(
    MainDatabase database,
    SharedKeys keys,
    LocalEvidenceLog localLog,
    SharedLog sharedLog,
    SharedContents contents,
    IServiceScopeFactory scopes
)
{
    public async Task Run(Action<string> say, CancellationToken ct)
    {
        var hasLog = File.Exists(Path.Combine(localLog.Folder, LogLayout.Entries));
        var isUsed = database.Postgres.Sql("SELECT EXISTS (SELECT FROM platform_evidence WHERE log_index IS NOT NULL)").ReadValue() is true;
        if (isUsed && !hasLog)
            throw new DataFolderException(
                $"该数据库原来由单个程序使用，其文件、存证日志和密钥不在数据目录 {database.Folder} 中。"
                    + "请先在原来的机器上，用原来的数据目录启动集群的第一个程序，再启动其他程序。"
            );
        await SealingFolder.EnsureKeysPresent(database, ct);
        await database.Postgres.Sql("TRUNCATE platform_key, platform_log_entry, platform_log_tile, platform_log_head").Run(ct);
        try
        {
            if (hasLog)
                await CopyToDatabase(say, ct);
            else
                await sharedLog.Sign(ct);
            if (Directory.Exists(database.SealingKeys))
                CopyKeys(Directory.EnumerateFiles(database.SealingKeys, "*.xml"), SharedRing.Prefix);
            keys.Add(MainDatabase.ClusterMark, "");
        }
        finally
        {
            localLog.Close(null);
        }
        database.RefreshShared();
    }

    private async Task CopyToDatabase(Action<string> say, CancellationToken ct)
    {
        var log = await PrepareLocalLog(ct);
        var digests = database.Postgres.Sql("SELECT DISTINCT sha256 FROM platform_file").WithoutTimeout().Rows(row => row.GetString(0));
        say($"第一次作为集群启动：正在将 {log.Size} 条存证、{digests.Count} 个文件和密钥从数据目录搬入数据库。");
        var missing = 0;
        foreach (var (done, digest) in digests.Index())
        {
            if (FileStore.PathOf(database, digest) is var path && File.Exists(path))
                await contents.Put(digest, path, ct);
            else
                missing++;
            if ((done + 1) % 10_000 == 0)
                say($"已搬入 {done + 1} / {digests.Count} 个文件。");
        }
        CopyKeys(Directory.EnumerateFiles(FolderShelf.PathIn(database.Folder)), SharedShelf.Prefix);
        await sharedLog.Import(log, ct);
        say(
            "搬入完成。数据目录中的 files、evidence、keys/evidence 和 keys/sealing 不再使用，全面核验相符并备份之后可以删除。"
                + (missing > 0 ? $"有 {missing} 个文件在数据目录中未找到，全面核验会列出它们。" : "")
        );
    }

    // Brings the log into the state in which the standalone program would leave it: open under its lock, consistent with the rows, and signed.
    private async Task<TransparencyLog> PrepareLocalLog(CancellationToken ct)
    {
        try
        {
            if (!localLog.TryOpen())
                throw new UnfitStoreException("原来的程序仍在使用该数据库。请先停止它，再启动集群。");
            var log = localLog.InFolder!;
            if (log.Size > 0 && !HasRow(log.Entry(0)))
                throw new DataFolderException($"数据目录 {database.Folder} 中的存证日志不属于该数据库。请核对 Storage:Folder 和 Storage:ConnectionString。");
            await using var scope = scopes.AsSystem();
            await scope.ServiceProvider.GetRequiredService<MoveEntries>().Reconcile(ct);
            log.Sign();
            return log;
        }
        catch (EvidenceLogBrokenException fault)
        {
            throw new DataFolderException($"存证日志与签过的检查点不符，不能搬入数据库（{fault.Message}）。请用命令 check 查明原因。", fault);
        }
    }

    private bool HasRow(byte[] entryBytes) =>
        EntryReader.TryRead(entryBytes, out var entry, out _)
        && database.Postgres.Sql("SELECT true FROM platform_evidence WHERE id = $1", entry!.Id).ReadValue() is true;

    private void CopyKeys(IEnumerable<string> files, string prefix)
    {
        foreach (var file in files)
            keys.Add(prefix + Path.GetFileName(file), File.ReadAllText(file));
    }
}
