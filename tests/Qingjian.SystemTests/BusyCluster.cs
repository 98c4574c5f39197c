using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Options;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Platform.Core.Storage;
using Qingjian.SystemTests.Loggers;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.SystemTests;

/// <summary>Two gateways on three database machines, with loggers that send and a person who works, and a record of all that they were answered.</summary>
/// <param name="three">Running.</param>
/// <param name="perSecond">Packets of all loggers.</param>
internal sealed class BusyCluster(PatroniServers three, int perSecond) : IAsyncDisposable
{
    private static readonly string[] Pages = ["/api/overview", "/api/inbox?box=todo", "/api/links", "/api/orders"];

    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-cluster-").FullName;
    private readonly int[] ports = [Ports.Free(), Ports.Free()];
    private readonly Dictionary<string, HostProcess> programs = [];
    private readonly ConcurrentDictionary<string, byte[]> uploaded = new();
    private readonly CancellationTokenSource ending = new();
    private List<ResendingLogger> loggers = [];
    private List<Task> running = [];
    private Desk? desk;
    private long began;

    public HostProcess Web => programs["gateway-1"];

    public int Answered => loggers.Sum(logger => logger.Answered);

    private string Said => string.Join('\n', programs.Select(program => $"{program.Key}: {program.Value.Said}"));

    public async Task Start()
    {
        await File.WriteAllTextAsync($"{folder}/master.key", Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)));
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode($"{folder}/master.key", UnixFileMode.UserRead);
        await Start(1);
        await Start(0);
        desk = await Desk.Of("jiankong", Web);
        loggers = Checkout
            .Plants.Select(
                (plant, n) =>
                    new ResendingLogger(plant, ports[n % 2], first: 0, step: 1, window: 16)
                    {
                        OtherPort = ports[1 - n % 2],
                        PerSecond = (double)perSecond / Checkout.Plants.Count,
                    }
            )
            .ToList();
        began = Stopwatch.GetTimestamp();
        running = [.. loggers.Select(logger => Task.Run(() => logger.Run(ending.Token))), Work(desk, ending.Token)];
    }

    /// <summary>Ends the work, and finds every answered packet and file in the database, once.</summary>
    /// <returns>How much it was.</returns>
    public async Task<string> HasAllOnce()
    {
        loggers.ForEach(logger => logger.Draining = true);
        await Patience.Until(() => loggers.Sum(logger => logger.Waiting) == 0, "every packet answered in the end", () => Said);
        await ending.CancelAsync();
        await Task.WhenAll(running);
        var answered = loggers.SelectMany(logger => logger.AnsweredFrames).Select(frame => Encoding.ASCII.GetString(frame)).ToHashSet();
        var figures = $"{answered.Count} answers in {Stopwatch.GetElapsedTime(began).TotalSeconds:0} s, {uploaded.Count} files";
        loggers.Sum(logger => logger.Strange).ShouldBe(0, "answers to packets never sent");
        Compare(answered);
        foreach (var (id, content) in uploaded)
            (await desk!.Download($"/api/files/{id}")).ShouldBe(content);
        return figures;
    }

    public Task Kill(int gateway) => programs[$"gateway-{gateway}"].Kill();

    public async Task Restart(int gateway)
    {
        await programs[$"gateway-{gateway}"].DisposeAsync();
        await Start(gateway);
    }

    /// <summary>Waits until each logger has the answers for which it waits now, and one more.</summary>
    public Task AnswersAll()
    {
        var before = loggers.ConvertAll(logger => logger.Answered + logger.Waiting);
        return Patience.Until(() => loggers.Zip(before).All(each => each.First.Answered > each.Second), "answers again", () => Said + three.Logs);
    }

    public Task GoesOn(string when)
    {
        var (packets, files) = (loggers.ConvertAll(logger => logger.Answered), uploaded.Count);
        return Patience.Until(() => uploaded.Count > files && loggers.Zip(packets).All(each => each.First.Answered > each.Second), $"work {when}", () => Said);
    }

    private async Task Work(Desk desk, CancellationToken ct)
    {
        for (var n = 0; !ct.IsCancellationRequested; n++)
        {
            try
            {
                var content = Encoding.ASCII.GetBytes($"%PDF-1.4\n% {n}\n%%EOF\n");
                uploaded[await desk.Upload($"{n}.pdf", content)] = content;
                await desk.Get(Pages[n % Pages.Length]);
            }
            // Told as failed while there is no primary: nothing was promised.
            catch (InvalidOperationException refused) when (refused.Message.Contains(" gave 5", StringComparison.Ordinal)) { }
            await Task.Delay(250, CancellationToken.None);
        }
    }

    private void Compare(HashSet<string> answered)
    {
        var settings = new StorageOptions
        {
            Kind = StorageKind.Postgres,
            ConnectionString = three.ConnectionString,
            Folder = folder,
        };
        using var database = new MainDatabase(Options.Create(settings));
        using var store = new PostgresRawStore(database.Postgres, database);
        List<string> stored = [];
        for (var at = 0L; store.Next(at) is { } chunk; at = chunk.Last)
            foreach (var packet in chunk)
                stored.Add(Encoding.ASCII.GetString(packet.Frame));
        answered.Except(stored).Count().ShouldBe(0, "lost: answered and not stored with these bytes");
        stored.Count.ShouldBe(answered.Count, "doubled, or stored and never sent so");
        using var keys = database.Postgres.CreateCommand("SELECT count(*) FROM monitoring.raw_packet");
        keys.ExecuteScalar().ShouldBe((long)answered.Count, "keys, counted past the product's own reader");
    }

    private Task Start(int gateway) => Start($"gateway-{gateway}", gateway == 0 ? "gateway,worker" : "gateway,worker,web", ports[gateway]);

    private Task Start(string name, string roles, int port)
    {
        string[] settings =
        [
            $"--Cluster:Roles={roles}",
            $"--Cluster:Name={name}",
            "--Storage:Kind=Postgres",
            $"--Storage:ConnectionString={three.ConnectionString}",
            $"--Storage:MasterKey={folder}/master.key",
            "--Demo:Enabled=true",
            "--Gateway:MostPerAddress=1000",
            "--Gateway:PacketsPerSecond=200",
        ];
        return (programs[name] = HostProcess.Start(Directory.CreateDirectory($"{folder}/{name}").FullName, port, settings)).PagesOpen();
    }

    public async ValueTask DisposeAsync()
    {
        await ending.CancelAsync();
        foreach (var program in programs.Values)
            await program.DisposeAsync();
        await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        desk?.Dispose();
        ending.Dispose();
        Directory.Delete(folder, true);
    }
}
