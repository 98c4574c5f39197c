using System.Diagnostics;
using Qingjian.Platform;

namespace Qingjian.Host.Demo;

/// <summary>The command <c>demo</c>: the demo city with its loggers and people, on this machine alone and apart from any other installation.</summary>
internal static class LiveDemo
{
    // These settings override those of the bureau's own installation, and are overridden by the command line.
    private static string[] Settings =>
        [
            "--Demo:Enabled=true",
            "--Storage:Kind=Embedded",
            $"--Storage:Folder={Path.Combine(Home, "qingjian-demo")}",
            "--Storage:SealingKeys=",
            "--Cluster:Roles=",
            "--Evidence:Origin=qingjian.localhost/evidence",
            "--Evidence:SecondPlace=",
            "--Site:PublicAddress=",
            "--Https:Enabled=false",
            "--Https:Name=",
            "--Urls=http://127.0.0.1:8080",
            "--Gateway:Address=127.0.0.1",
            "--Gateway:Port=9212",
            "--Gateway:MostPerAddress=20000",
            // A month of history would take minutes at the rate that is allowed to a real logger.
            "--Gateway:PacketBurst=20000",
            // The password is shown on the sign-in page, and the city's people sign in again on each simulated day.
            "--SignIn:PasswordRounds=10000",
            "--Logging:LogLevel:Default=Warning",
        ];

    private static string Home =>
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify) is { Length: > 0 } home
            ? home
            : Path.GetTempPath();

    public static async Task<int> Run(string[] settings)
    {
        DemoClock? demoClock = null;
        var reachedPresent = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var app = CompositionRoot.Build([.. Settings, .. settings], builder =>
        {
            if ((demoClock = DemoClock.ForFirstStart(builder.Configuration, TimeProvider.System)) is not null)
                builder.Services.AddSingleton<TimeProvider>(demoClock).AddSingleton(new ScheduleHold(reachedPresent.Task));
        });
        var progress = app.Services.GetRequiredService<DemoProgress>();
        progress.Now = new(Open: demoClock is null, Percent: 0);
        await app.Start();
        // A port that serves TLS to the network answers this machine in plain HTTP too.
        var pagesUrl = new Uri(app.Urls.First()) is { Scheme: "https" } open ? $"http://127.0.0.1:{open.Port}" : app.Urls.First();
        var gatewayPort = app.Configuration["Gateway:Port"]!;
        var folder = app.Services.GetRequiredService<MainDatabase>().Folder;
        using var simulatorProcess = StartSimulator(app, pagesUrl, gatewayPort, ReadFirstDay(folder, demoClock));
        Console.WriteLine(
            $"""

            清鉴演示城市   {pagesUrl}
            公众网站       {pagesUrl}/public
            数采仪接入     127.0.0.1:{gatewayPort}

            账号都在登录页上，口令 Qingjian-Demo-2026。按 Ctrl-C 停止；数据留在 {folder}。
            """
        );
        if (simulatorProcess is not null)
            Console.WriteLine(
                demoClock is null ? "现在就可以登录，今天的数据会陆续出现。" : "正在办理演示城市最近几周的事项，办完就可以登录。登录页上有进度。"
            );
        // Stop the simulator before the server: otherwise its simulated people would report failed connections.
        var stopping = app.Lifetime.ApplicationStopping;
        stopping.Register(() => simulatorProcess?.Kill(entireProcessTree: true));
        await Task.WhenAll(FollowSimulator(), app.WaitForShutdownAsync());
        return 0;

        async Task FollowSimulator()
        {
            if (simulatorProcess is not null)
                await ReadSimulatorOutput(simulatorProcess);
            await SwitchToRealTime();
            progress.Now = new(Open: true, Percent: 100);
        }

        async Task ReadSimulatorOutput(Process simulator)
        {
            await using var log = new StreamWriter(Path.Combine(folder, "simulator.log")) { AutoFlush = true };
            var simulatesPast = false;
            await foreach (var output in simulator.ReadAllLinesAsync())
            {
                var line = output.Content;
                if (output.StandardError)
                    await log.WriteLineAsync(line);
                else if (line.Split(' ') is ["time", var time])
                {
                    simulatesPast = true;
                    // What follows from a step must bear that step's time, and not the next one's.
                    await app.Services.DeliverPendingEvents(CancellationToken.None);
                    demoClock?.MoveTo(DateTimeOffset.Parse(time, CultureInfo.InvariantCulture));
                    var behind = demoClock?.Behind.Ticks ?? 0;
                    if (behind == 0)
                        await SwitchToRealTime();
                    // A simulator that has just ended reads no answer.
                    await simulator.StandardInput.WriteLineAsync($"{behind}").ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }
                else if (line.Split(' ') is ["progress", var percent])
                    progress.Now = progress.Now with { Percent = int.Parse(percent, CultureInfo.InvariantCulture) };
                else
                {
                    await log.WriteLineAsync(line);
                    // An older simulator does not simulate the past weeks.
                    if (!simulatesPast)
                        await SwitchToRealTime();
                    if (line.Contains("demo city is ready", StringComparison.Ordinal))
                        Console.WriteLine($"演示城市已经准备好，请打开 {pagesUrl}");
                }
            }
        }

        // From here on the time is the real one, whatever became of the simulator.
        async Task SwitchToRealTime()
        {
            if (demoClock is null || reachedPresent.Task.IsCompleted || stopping.IsCancellationRequested)
                return;
            demoClock.MoveTo(DateTimeOffset.MaxValue);
            try
            {
                await DemoSeed.SeedRest(app, hasPlayed: true);
            }
            catch (Exception fault)
            {
                app.Logger.LogError(fault, "The recent days of the demo city are incomplete.");
            }
            reachedPresent.SetResult();
            progress.Now = progress.Now with { Open = true };
            Console.WriteLine($"导览已经准备好，请打开 {pagesUrl}，点“从这里开始”。其余数据会陆续出现。");
        }
    }

    // Each start sends the loggers' history again, which has to stay as the first start sent it. Null for a city whose past was not played.
    private static string? ReadFirstDay(string folder, DemoClock? demoClock)
    {
        var file = Path.Combine(folder, "first-day");
        if (demoClock is not null)
            File.WriteAllText(file, BeijingTime.DayOf(demoClock.Present).ToString("O", CultureInfo.InvariantCulture));
        return File.Exists(file) ? File.ReadAllText(file) : null;
    }

    private static Process? StartSimulator(WebApplication app, string pagesUrl, string gatewayPort, string? firstDay)
    {
        var demo = app.Configuration.GetSection("Demo").Get<DemoOptions>()!;
        var program = Path.Combine(AppContext.BaseDirectory, demo.Simulator);
        if (!File.Exists(program))
        {
            Console.WriteLine($"没有找到 {program}，这座城市不会有新数据。");
            return null;
        }
        string[] arguments =
        [
            "city",
            "--file",
            DemoSeed.CityFile(app),
            "--port",
            gatewayPort,
            "--pages",
            pagesUrl,
            "--history-days",
            demo.HistoryDays.ToString(CultureInfo.InvariantCulture),
            "--more",
            demo.MoreLoggers.ToString(CultureInfo.InvariantCulture),
            .. firstDay is null ? [] : new[] { "--first-day", firstDay },
            "--with-demo",
        ];
        // A simulator that is built but not installed has no runtime of its own, so it is run by the host executable of this program.
        var start = program.EndsWith(".dll", StringComparison.Ordinal)
            ? new ProcessStartInfo(Environment.ProcessPath!, [program, .. arguments])
            : new ProcessStartInfo(program, arguments);
        (start.RedirectStandardInput, start.RedirectStandardOutput, start.RedirectStandardError) = (true, true, true);
        return Process.Start(start);
    }
}
