using System.Diagnostics;

namespace Qingjian.Host.Demo;

/// <summary>The command <c>demo</c>: the demo city with its loggers and people, on this machine alone and apart from any other house.</summary>
internal static class LiveDemo
{
    // They win over what is set for the bureau's own house, and lose to what is typed.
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
            "--Urls=http://127.0.0.1:8080",
            "--Gateway:Address=127.0.0.1",
            "--Gateway:Port=9212",
            "--Gateway:MostPerAddress=20000",
            // A month of history would take minutes at the rate that is allowed to a real logger.
            "--Gateway:PacketBurst=20000",
            "--Logging:LogLevel:Default=Warning",
        ];

    private static string Home =>
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify) is { Length: > 0 } home
            ? home
            : Path.GetTempPath();

    public static async Task<int> Run(string[] settings)
    {
        await using var app = House.Build([.. Settings, .. settings]);
        await app.Start();
        var (pages, gateway) = (app.Urls.First(), app.Configuration["Gateway:Port"]!);
        var folder = app.Services.GetRequiredService<HouseStore>().Folder;
        using var city = Populate(app, pages, gateway, Path.Combine(folder, "simulator.log"));
        Console.WriteLine(
            $"""

            清鉴演示城市   {pages}
            公众网站       {pages}/public
            数采仪接入     127.0.0.1:{gateway}

            账号都在登录页上，口令 Qingjian-Demo-2026。按 Ctrl-C 停止；数据留在 {folder}。
            """
        );
        if (city is not null)
            Console.WriteLine("正在导入演示城市过去一年的数据，现在就可以登录，数据会陆续出现。");
        // Before the house: its people would complain of closed doors.
        app.Lifetime.ApplicationStopping.Register(() => city?.Kill());
        await app.WaitForShutdownAsync();
        return 0;
    }

    private static Process? Populate(WebApplication app, string pages, string gateway, string log)
    {
        var demo = app.Configuration.GetSection("Demo").Get<DemoOptions>()!;
        var program = Path.Combine(AppContext.BaseDirectory, demo.Simulator);
        if (!File.Exists(program))
        {
            Console.WriteLine($"没有找到 {program}，这座城市不会有新数据。");
            return null;
        }
        string[] asked =
        [
            "city",
            "--file",
            Path.Combine(app.Environment.ContentRootPath, demo.City),
            "--port",
            gateway,
            "--pages",
            pages,
            "--history-days",
            demo.HistoryDays.ToString(CultureInfo.InvariantCulture),
            "--more",
            demo.MoreLoggers.ToString(CultureInfo.InvariantCulture),
        ];
        // Built and not installed it has no runtime of its own: whatever runs this program runs it too.
        var start = program.EndsWith(".dll", StringComparison.Ordinal)
            ? new ProcessStartInfo(Environment.ProcessPath!, [program, .. asked])
            : new ProcessStartInfo(program, asked);
        (start.RedirectStandardOutput, start.RedirectStandardError) = (true, true);
        var city = Process.Start(start)!;
        var lines = TextWriter.Synchronized(new StreamWriter(log) { AutoFlush = true });
        city.OutputDataReceived += (_, line) => lines.WriteLine(line.Data);
        city.ErrorDataReceived += (_, line) => lines.WriteLine(line.Data);
        city.OutputDataReceived += (_, line) =>
        {
            if (line.Data?.Contains("demo city is ready", StringComparison.Ordinal) == true)
                Console.WriteLine($"演示城市已经准备好，请打开 {pages}");
        };
        city.BeginOutputReadLine();
        city.BeginErrorReadLine();
        return city;
    }
}
