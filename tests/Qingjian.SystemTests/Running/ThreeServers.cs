using System.Diagnostics;

namespace Qingjian.SystemTests.Running;

/// <summary>Three PostgreSQL servers, kept by <c>qingjian-db</c> as the manual says.</summary>
internal sealed class ThreeServers : DatabaseMachines
{
    private ThreeServers()
        : base("qingjian-db") { }

    /// <param name="more">Lines for the settings of each.</param>
    public static async Task<ThreeServers> Start(string more = "")
    {
        var three = new ThreeServers();
        var settings = (await three.Run(["settings", .. three.Addresses])).Said;
        for (var machine = 0; machine < 3; machine++)
        {
            var own = settings
                .Replace("THIS=1", $"THIS={machine + 1}", StringComparison.Ordinal)
                .Replace("/var/lib/qingjian-db", three.Disk(machine), StringComparison.Ordinal);
            await File.WriteAllTextAsync(three.Settings(machine), $"{own}\nPATIENCE=10\n{more}");
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(three.Settings(machine), UnixFileMode.UserRead);
        }
        if (await three.Run("first") is { Code: not 0 } refused)
            throw new InvalidOperationException(refused.Said);
        three.ConnectionString = (await three.Run("address")).Said.Trim();
        await three.BootAll();
        return three;
    }

    protected override ProcessStartInfo On(int machine, ProcessStartInfo command)
    {
        command.Environment["QINGJIAN_DB"] = Settings(machine);
        return command;
    }
}
