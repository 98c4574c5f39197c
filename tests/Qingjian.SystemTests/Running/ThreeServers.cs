using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Npgsql;
using Qingjian.Tests.Fixtures;

namespace Qingjian.SystemTests.Running;

/// <summary>Three PostgreSQL servers, kept by <c>qingjian-db</c> as the manual says. Folders and loopback addresses stand for machines.</summary>
internal sealed class ThreeServers : IAsyncDisposable
{
    private static readonly string Script = Path.Combine(Checkout.Root, "scripts/debian/qingjian-db");
    private readonly string folder = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"qingjian-three-{Guid.NewGuid():N}")).FullName;
    private readonly Process?[] services = new Process?[3];

    private ThreeServers() { }

    public IReadOnlyList<string> Addresses { get; } = [.. Enumerable.Range(11, 3).Select(last => $"127.0.0.{last}:{Ports.Free()}")];

    public string ConnectionString { get; private set; } = "";

    private string Logs =>
        string.Concat(Directory.GetFiles(folder, "*.log").Order().Select(log => string.Join('\n', [log, .. File.ReadLines(log).TakeLast(15), ""])));

    /// <param name="more">Lines for the settings of each.</param>
    public static async Task<ThreeServers> Start(string more = "")
    {
        var three = new ThreeServers();
        var settings = (await three.Run(["settings", .. three.Addresses])).Said;
        for (var machine = 0; machine < 3; machine++)
        {
            var own = settings
                .Replace("THIS=1", $"THIS={machine + 1}", StringComparison.Ordinal)
                .Replace("/var/lib/qingjian-db", $"{three.folder}/{machine}", StringComparison.Ordinal);
            await File.WriteAllTextAsync(three.Settings(machine), $"{own}\nPATIENCE=10\n{more}");
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(three.Settings(machine), UnixFileMode.UserRead);
        }
        if (await three.Run("first") is { Code: not 0 } refused)
            throw new InvalidOperationException(refused.Said);
        three.ConnectionString = (await three.Run("address")).Said.Trim();
        for (var machine = 0; machine < 3; machine++)
            three.Boot(machine);
        await three.Whole();
        return three;
    }

    public void Boot(int machine) =>
        services[machine] = Process.Start(
            new ProcessStartInfo("setsid", ["sh", "-c", $"exec '{Script}' serve >>'{folder}/{machine}.log' 2>&1 </dev/null"])
            {
                Environment = { ["QINGJIAN_DB"] = Settings(machine) },
            }
        );

    /// <summary>Waits until two standbys follow the primary.</summary>
    /// <returns>The machine of the primary.</returns>
    public async Task<int> Whole()
    {
        var status = (Code: 2, Said: "");
        await Patience.Until(async () => (status = await Run("status")).Code == 0 || await Rest(), "two standbys follow", () => status.Said + Logs);
        return Addresses.ToList().IndexOf(Regex.Match(status.Said, @"^(\S+) 主库", RegexOptions.Multiline).Groups[1].Value);

        static async Task<bool> Rest()
        {
            await Task.Delay(500);
            return false;
        }
    }

    /// <summary>The machine loses power, as far as processes can.</summary>
    public async Task Kill(int machine)
    {
        await Freeze(machine);
        await Signal("KILL", machine);
        using var service = Interlocked.Exchange(ref services[machine], null)!;
        await service.WaitForExitAsync();
        // Where nobody reaps the dead, PostgreSQL would take their numbers for living servers.
        File.Delete($"{folder}/{machine}/data/postmaster.pid");
    }

    /// <summary>All three machines burn, with their disks.</summary>
    public async Task LoseAll()
    {
        for (var machine = 0; machine < 3; machine++)
            if (services[machine] is not null)
                await Kill(machine);
        foreach (var disk in Directory.GetDirectories(folder))
            Directory.Delete(disk, true);
    }

    /// <summary>The machine keeps its connections and answers nothing.</summary>
    public Task Freeze(int machine) => Signal("STOP", machine);

    public Task Thaw(int machine) => Signal("CONT", machine);

    /// <summary>A command of <c>qingjian-db</c>, with all that it printed.</summary>
    public async Task<(int Code, string Said)> Run(params string[] words)
    {
        using var command = Process.Start(
            new ProcessStartInfo("sh", ["-c", "exec \"$0\" \"$@\" 2>&1", Script, .. words])
            {
                RedirectStandardOutput = true,
                Environment = { ["QINGJIAN_DB"] = Settings(0) },
            }
        )!;
        var said = await command.StandardOutput.ReadToEndAsync();
        await command.WaitForExitAsync();
        return (command.ExitCode, said);
    }

    /// <summary>Asks one server as its administrator.</summary>
    public async Task<object?> Ask(int machine, string sql)
    {
        var password = Regex.Match(await File.ReadAllTextAsync(Settings(machine)), "ADMIN_PASSWORD=(.+)").Groups[1].Value;
        await using var server = NpgsqlDataSource.Create(
            $"Host={Addresses[machine]};Database=postgres;Username=qingjian_admin;Password={password};Command Timeout=0"
        );
        await using var command = server.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }

    private string Settings(int machine) => $"{folder}/{machine}.conf";

    // Each process of PostgreSQL leads a group of its own, so they are found by descent: the parent first, which then makes no more.
    private Task Signal(string signal, int machine) => Signal(signal, services[machine]!.Id.ToString(CultureInfo.InvariantCulture));

    private static async Task Signal(string signal, string root)
    {
        const string tree = """
            tree() { [ "$1" = KILL ] || kill -"$1" "$2"; for child in $(cat /proc/"$2"/task/*/children); do tree "$1" "$child"; done; kill -"$1" "$2"; }
            tree "$@" 2>/dev/null
            """;
        using var shell = Process.Start("bash", ["-c", tree, "tree", signal, root]);
        await shell.WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await LoseAll();
        Directory.Delete(folder, true);
    }
}
