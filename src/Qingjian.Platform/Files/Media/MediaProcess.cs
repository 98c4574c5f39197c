using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.NetworkInformation;
using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files.Media;

/// <summary>Runs MediaMTX as a child process, and starts it again when it ends or its settings change. In a cluster one process of the machine that the
/// settings name does so, and another takes over when that one ends.</summary>
internal sealed partial class MediaProcess(
    IOptions<MediaOptions> options,
    MediaConnection connection,
    MediaSessions sessions,
    MainDatabase database,
    Node node,
    Leases leases,
    IHostApplicationLifetime lifetime,
    ILogger<MediaProcess> log
) : BackgroundService
{
    private const int MaxFaults = 5000,
        SilentSweepsAllowed = 4;

    private readonly ConcurrentDictionary<string, string> faults = new(StringComparer.Ordinal);

    public string Folder => Path.GetFullPath(Path.Combine(database.Folder, "media"));

    public bool Runs { get; private set; }

    /// <summary>The last error that concerns the media server as a whole.</summary>
    public string? Failure => LastFault("");

    /// <summary>The file of the program; null where it is not installed.</summary>
    public string? Installed =>
        (Environment.GetEnvironmentVariable("PATH") ?? "/usr/local/bin")
            .Split(':', StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => Path.GetFullPath(Path.Combine(folder, options.Value.Program)))
            .FirstOrDefault(File.Exists);

    public string? LastFault(string path) => faults.GetValueOrDefault(path);

    public static bool IsThisMachine(string machine) =>
        IPAddress.Parse(machine) is var address
        && (IPAddress.IsLoopback(address) || IPGlobalProperties.GetIPGlobalProperties().GetUnicastAddresses().Any(own => own.Address.Equals(address)));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!node.HasAnyRole(NodeRoles.Web | NodeRoles.Worker))
            return;
        await lifetime.WaitUntilStarted(stoppingToken);
        while (true)
        {
            try
            {
                if (options.Value is { Enabled: true } wanted && Installed is { } program && IsThisMachine(wanted.Machine))
                    await using (var lease = await leases.TryTake("media-server", stoppingToken))
                        if (lease is not null)
                            await Run(program, wanted, lease, stoppingToken);
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                Note("", fault.Message);
            }
            await Task.Delay(TimeSpan.FromSeconds(2), stoppingToken);
        }
    }

    private async Task Run(string program, MediaOptions wanted, Lease lease, CancellationToken ct)
    {
        DataFolder.Make(Folder);
        await File.WriteAllTextAsync(Path.Combine(Folder, "mediamtx.yml"), MediaConfiguration.BuildYaml(wanted, connection.Password), ct);
        var start = new ProcessStartInfo(program, ["mediamtx.yml"])
        {
            WorkingDirectory = Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (OperatingSystem.IsLinux())
            start.KillOnParentExit = true;
        // The media server needs none of this process's secrets, and a variable MTX_… would override the file. Recordings are named by the time.
        start.Environment.Clear();
        start.Environment["TZ"] = "UTC";
        foreach (var protocol in MediaConfiguration.UnusedProtocols)
            start.Environment[protocol] = "no";
        using var child = Process.Start(start)!;
        var ended = ReadLog(child);
        Runs = true;
        try
        {
            for (var silentSweeps = 0; silentSweeps < SilentSweepsAllowed && options.Value == wanted && !lease.Lost.IsCancellationRequested; )
            {
                if (await Task.WhenAny(ended, Task.Delay(MediaSessions.SweepEvery, ct)) == ended || ct.IsCancellationRequested)
                    return;
                silentSweeps = await Sweep(ct) ? 0 : silentSweeps + 1;
            }
        }
        finally
        {
            Runs = false;
            if (!child.HasExited)
                child.SafeHandle.Signal(PosixSignal.SIGINT);
            if (await Task.WhenAny(ended, Task.Delay(TimeSpan.FromSeconds(3), CancellationToken.None)) != ended)
                child.Kill();
        }
    }

    private async Task<bool> Sweep(CancellationToken ct)
    {
        try
        {
            await sessions.Sweep(ct);
            faults.TryRemove("", out _);
            return true;
        }
        catch (MediaServerException)
        {
            return false;
        }
    }

    private async Task ReadLog(Process child)
    {
        await foreach (var line in child.ReadAllLinesAsync())
        {
            var parts = LogLine().Match(Address().Replace(line.Content, "…")).Groups;
            // Errors of the media server's HTTP interfaces, whose lines begin with the interface's name, are returned to the caller.
            if (parts["level"].Value != "WAR" && (parts["path"].Success || !parts["text"].Value.StartsWith('[')))
                Note(parts["path"].Value, parts["text"].Value);
        }
    }

    // Logs a fault only when it changes: a camera that is switched off gives the same error every five seconds.
    private void Note(string path, string text)
    {
        if (LastFault(path) != text)
            log.LogWarning("MediaMTX {Path}: {Text}", path, text);
        if (faults.Count > MaxFaults)
            faults.Clear();
        faults[path] = text;
    }

    [GeneratedRegex(@"^(?:[\d/]+ [\d:]+ (?<level>[A-Z]{3}) )?(?:\[path (?<path>[^\]]+)\] )?(?<text>.*)")]
    private static partial Regex LogLine();

    // An address may hold a camera's password or a token.
    [GeneratedRegex(@"(?<=://)\S+")]
    private static partial Regex Address();
}
