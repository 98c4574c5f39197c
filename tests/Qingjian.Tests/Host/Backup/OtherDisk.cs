using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host.Backup;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Host.Backup;

/// <summary>Gives a host a table of mounts of the test's own.</summary>
internal static class OtherDisk
{
    /// <summary>Makes a folder count as a mounted device, by default network storage.</summary>
    public static Disks Mount(HostFixture host, string folder, string device = "0:77", string type = "nfs4")
    {
        var disks = host.Services.GetRequiredService<Disks>();
        disks.Mounts = Path.Combine(Directory.CreateDirectory(Path.Combine(host.Folder, "tmp")).FullName, "mountinfo");
        File.WriteAllLines(disks.Mounts, ["20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw", $"21 20 {device} / {folder} rw - {type} other rw"]);
        return disks;
    }
}
