using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Npgsql;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.SystemTests.Running;

/// <summary>Three PostgreSQL servers under Patroni, set up by <c>qingjian-cluster</c> as the manual says, with the settings that are shipped. Folders and
/// loopback addresses stand for machines.</summary>
/// <remarks><c>QINGJIAN_PATRONI</c> names another Patroni than the system's.</remarks>
internal sealed class PatroniServers : IAsyncDisposable
{
    private readonly Process?[] services = new Process?[3];

    public IReadOnlyList<string> Addresses { get; } = [.. Enumerable.Range(11, 3).Select(last => $"127.0.0.{last}:{Ports.Free(4)}")];

    public string ConnectionString { get; private set; } = "";

    public string Logs =>
        string.Concat(Directory.GetFiles(Folder, "*.log").Order().Select(log => string.Join('\n', [log, .. File.ReadLines(log).TakeLast(15), ""])));

    private string Folder { get; } = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"qingjian-three-{Guid.NewGuid():N}")).FullName;

    private static string Script => Path.Combine(Checkout.Root, "scripts/debian/cluster/qingjian-cluster");

    private string FormerSettings => $"{Folder}/db.conf";

    public string Archive => $"{Folder}/archive";

    /// <summary>Writes the settings of the three machines.</summary>
    /// <param name="formerSettings">The text of the <c>db.conf</c> that <c>qingjian-db</c> has left on each machine; null for none.</param>
    public static async Task<PatroniServers> Prepare(string? formerSettings = null)
    {
        var three = new PatroniServers();
        if (formerSettings is not null)
            await File.WriteAllTextAsync(three.FormerSettings, formerSettings);
        Directory.CreateDirectory(three.Archive);
        // The servers run as another user.
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(three.Archive, (UnixFileMode)0b111_111_111);
        await three.Says(0, "已生成", ["settings", .. three.Addresses, three.Archive]);
        File.Copy(three.Settings(0), three.Settings(1));
        File.Copy(three.Settings(0), three.Settings(2));
        for (var machine = 0; machine < 3; machine++)
            await File.AppendAllTextAsync(three.Settings(machine), $"THIS={machine + 1}\nFOLDER={three.Disk(machine)}\n");
        if (Environment.GetEnvironmentVariable("QINGJIAN_PATRONI") is { Length: > 0 } patroni)
            await three.Set($"PATRONI='{patroni}'");
        three.ConnectionString = (await three.Run("address")).Said.Trim();
        return three;
    }

    /// <summary>Adds a line to the settings of all three.</summary>
    public Task Set(string line) => Task.WhenAll(Enumerable.Range(0, 3).Select(machine => File.AppendAllTextAsync(Settings(machine), $"{line}\n")));

    /// <summary>Gives a command on the first machine, and demands its exit code and some of its words.</summary>
    public async Task Says(int code, string words, params string[] command)
    {
        var answer = await Run(command);
        answer.Code.ShouldBe(code, answer.Said);
        answer.Said.ShouldContain(words, customMessage: answer.Said);
    }

    /// <returns>The machine of a standby for which commits wait.</returns>
    public Task<int> Synchronous() => Whole("同步备库");

    /// <summary>Signals the processes of PostgreSQL, while Patroni and etcd run on.</summary>
    /// <remarks>In single-user mode it writes its number with a minus.</remarks>
    public Task SignalPostgres(string signal, int machine) => Signal(signal, File.ReadLines($"{Disk(machine)}/data/postmaster.pid").First().TrimStart('-'));

    /// <summary>Kills Patroni, while PostgreSQL and etcd run on.</summary>
    public void KillPatroni(int machine)
    {
        var children = File.ReadAllText($"/proc/{Service(machine)}/task/{Service(machine)}/children").Split(' ');
        using var patroni = Process.GetProcessById(
            int.Parse(children.First(child => File.ReadAllText($"/proc/{child}/comm") == "patroni\n"), CultureInfo.InvariantCulture)
        );
        patroni.Kill();
    }

    public void Boot(int machine) =>
        services[machine] = Process.Start(On(machine, new("setsid", ["sh", "-c", $"exec '{Script}' serve >>'{Folder}/{machine}.log' 2>&1 </dev/null"])));

    /// <returns>The machine of the primary, once two standbys follow it.</returns>
    public Task<int> BootAll()
    {
        for (var machine = 0; machine < 3; machine++)
            Boot(machine);
        return Whole();
    }

    /// <summary>Ends the three services in order, as systemd does.</summary>
    public async Task StopAll()
    {
        using var term = Process.Start("kill", ["-TERM", Service(0), Service(1), Service(2)]);
        for (var machine = 0; machine < 3; machine++)
        {
            await services[machine]!.WaitForExitAsync().WaitAsync(Patience.Limit);
            Interlocked.Exchange(ref services[machine], null)!.Dispose();
        }
    }

    /// <summary>Waits until two standbys follow the primary.</summary>
    /// <returns>The machine that has the role.</returns>
    public async Task<int> Whole(string role = "主库")
    {
        var status = (Code: 2, Said: "");
        await Patience.Until(async () => (status = await Run("status")).Code == 0 || await Rest(), "two standbys follow", () => status.Said + Logs);
        return Addresses.ToList().IndexOf(Regex.Match(status.Said, $@"^(\S+) {role}", RegexOptions.Multiline).Groups[1].Value);

        static async Task<bool> Rest()
        {
            await Task.Delay(Campaign.Size(500, 3000));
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
        if (Directory.Exists($"{Disk(machine)}/data"))
            File.Delete($"{Disk(machine)}/data/postmaster.pid");
    }

    /// <summary>All three machines burn, with their disks.</summary>
    public async Task LoseAll()
    {
        for (var machine = 0; machine < 3; machine++)
            await Lose(machine);
    }

    /// <summary>One machine burns, with its disk.</summary>
    public async Task Lose(int machine)
    {
        if (services[machine] is not null)
            await Kill(machine);
        if (Directory.Exists(Disk(machine)))
            Directory.Delete(Disk(machine), true);
    }

    /// <summary>The machine keeps its connections and answers nothing.</summary>
    public Task Freeze(int machine) => Signal("STOP", machine);

    public Task Thaw(int machine) => Signal("CONT", machine);

    /// <summary>A command of the script on the first machine, with all that it printed.</summary>
    public async Task<(int Code, string Said)> Run(params string[] words)
    {
        using var command = Process.Start(On(0, new("sh", ["-c", "exec \"$0\" \"$@\" 2>&1", Script, .. words]) { RedirectStandardOutput = true }))!;
        var said = await command.StandardOutput.ReadToEndAsync();
        await command.WaitForExitAsync();
        return (command.ExitCode, said);
    }

    /// <summary>Asks one server as its administrator.</summary>
    public async Task<object?> Ask(int machine, string sql)
    {
        var password = Regex.Match(await File.ReadAllTextAsync(Settings(machine)), "ADMIN_PASSWORD=(.+)").Groups[1].Value.Trim('\'');
        await using var server = NpgsqlDataSource.Create(
            $"Host={Addresses[machine]};Database=postgres;Username=qingjian_admin;Password={password};Command Timeout=0"
        );
        await using var command = server.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }

    /// <summary>Whether a server answers, and finds the condition true.</summary>
    public async Task<bool> Holds(int machine, string condition)
    {
        try
        {
            return await Ask(machine, $"SELECT {condition}") is true;
        }
        catch (NpgsqlException)
        {
            return false;
        }
    }

    public string Settings(int machine) => $"{Folder}/{machine}.conf";

    public string Disk(int machine) => $"{Folder}/{machine}";

    /// <summary>Tells a command where the settings of its machine are.</summary>
    private ProcessStartInfo On(int machine, ProcessStartInfo command)
    {
        command.Environment["QINGJIAN_CLUSTER_CONF"] = Settings(machine);
        command.Environment["QINGJIAN_DB"] = FormerSettings;
        return command;
    }

    private string Service(int machine) => services[machine]!.Id.ToString(CultureInfo.InvariantCulture);

    // Patroni starts PostgreSQL detached, so it is no descendant of the service.
    private async Task Signal(string signal, int machine)
    {
        await Signal(signal, Service(machine));
        if (File.Exists($"{Disk(machine)}/data/postmaster.pid"))
            await SignalPostgres(signal, machine);
    }

    // Each process of PostgreSQL leads a group of its own, so they are found by descent: the parent first, which then makes no more.
    private static async Task Signal(string signal, string root)
    {
        const string tree = """
            tree() { [ "$1" = KILL ] || kill -"$1" "$2"; for child in $(cat /proc/"$2"/task/*/children); do tree "$1" "$child"; done; kill -"$1" "$2"; }
            tree "$@" 2>/dev/null
            """;
        await Process.RunAsync("bash", ["-c", tree, "tree", signal, root]);
    }

    public async ValueTask DisposeAsync()
    {
        await LoseAll();
        Directory.Delete(Folder, true);
    }
}
