using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Host;

/// <summary>The commands <c>new-key</c> and <c>new-backup-key</c>: make the master key of a new cluster, and the key of backups.</summary>
internal static class NewKey
{
    public static Task<int> Run(string file)
    {
        MasterKey.Create(file);
        Console.WriteLine(
            $"已生成主密钥 {Path.GetFullPath(file)}。请把它复制到集群的每台机器（权限 600，属于运行清鉴的用户），写进 Storage:MasterKey，"
                + "并另存一份：备份里没有它，丢了它就打不开密封的数据，也不能再签存证。"
        );
        return Task.FromResult(0);
    }

    public static Task<int> CreateBackupKey(string file)
    {
        MasterKey.Create(file);
        Console.WriteLine(
            $"已生成备份密钥 {Path.GetFullPath(file)}。请把它交给运行清鉴的用户，写进 Backup:Key，并在这台机器和备份盘之外另存一份：丢了它，备份就无法恢复。"
        );
        return Task.FromResult(0);
    }
}
