using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Operations.Secrets;
using static Qingjian.Platform.Operations.Health.HealthLevel;

namespace Qingjian.Platform.Operations.Health;

/// <summary>Checks for the keys that are needed to decrypt stored data and to sign the evidence log.</summary>
internal sealed class KeyHealth(DataKeys keys, LocalEvidenceLog log, MainDatabase database) : IHealthSource
{
    private const string ManualPath = "/manual/backup";

    public Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<HealthPart>>([CheckSealingKeys(), CheckSigningKey()]);

    private HealthPart CheckSealingKeys()
    {
        const string name = "密封密钥";
        var lost = keys.Read().Where(row => !keys.CanOpen(row)).Select(row => row.Number).ToList();
        if (lost.Count == 0 && !SealingFolder.IsEmpty(database))
            return new(name, Sound, "齐全", "加密保存的笔录、文书和密码均可正常读取。") { Grave = true };
        return BuildLostPart(
            name,
            lost.Count == 0
                ? "密钥目录中没有密钥文件。程序仍在用内存中的密钥，重启之后笔录、文书和密码将无法读取。"
                : $"第{string.Join('、', lost)}把数据密钥无法打开，用它加密的笔录、文书、当事人信息和数采仪密码无法读取，数据本身未丢失。",
            database.Shared
                ? "请核对该程序的主密钥是否与集群的相同，改正后重启。"
                : $"请将备份中 keys/sealing 中的文件放回 {database.SealingKeys}，现有的文件不要删，再重启。其间数采仪的报文留在隔离区，之后自动入库。"
        );
    }

    private HealthPart CheckSigningKey() =>
        log.KeyIsLost
            ? BuildLostPart(
                "存证密钥",
                "存证日志的签名密钥丢失，系统不会自动生成新密钥。业务照常，日志停写后新的存证在数据库中等候。",
                $"请用备份中的 keys/evidence 替换 {FolderShelf.PathIn(database.Folder)}，再重启。日志目录不要改动。"
            )
            : new("存证密钥", Sound, "齐全", "存证日志的签名密钥正常。") { Grave = true };

    private static HealthPart BuildLostPart(string name, string detail, string advice) =>
        new(name, Faulty, "已丢失", detail)
        {
            Advice = advice,
            Path = ManualPath,
            Grave = true,
        };
}
