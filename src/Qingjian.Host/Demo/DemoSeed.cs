using Qingjian.Matters;
using Qingjian.Monitoring.Checking;
using Qingjian.Monitoring.Counting;
using Qingjian.Monitoring.Devices;
using Qingjian.Monitoring.Judging;
using Qingjian.Monitoring.Supervision;
using Qingjian.Registry;

namespace Qingjian.Host.Demo;

/// <summary>What the server itself puts into a demo city. Each part is left out where it is there already.</summary>
internal static class DemoSeed
{
    private const string Division = "611000";

    public static string CityFile(WebApplication app) =>
        Path.Combine(app.Environment.ContentRootPath, app.Configuration.GetSection("Demo").Get<DemoOptions>()!.City);

    public static async Task Run(WebApplication app)
    {
        var past = app.Services.GetRequiredService<TimeProvider>() as DemoClock;
        await app.Services.SeedDemoCity(CityFile(app), CancellationToken.None, past?.Present);
        await app.Services.SeedDemoStandards(CancellationToken.None);
        await app.Services.SeedDemoFlowBases(CancellationToken.None);
        if (past is null)
            await RecentDays(app, hasPlayed: false);
    }

    /// <summary>All that is counted back from today, and therefore waits for the real time.</summary>
    public static async Task RecentDays(WebApplication app, bool hasPlayed)
    {
        await app.Services.SeedDemoMeters(CityFile(app), CancellationToken.None);
        await app.Services.SeedDemoPermits(CityFile(app), CancellationToken.None);
        await app.Services.SeedDemoCrossTables(Division, besideClues: hasPlayed, CancellationToken.None);
        await app.Services.SeedDutyRoster(Division, CancellationToken.None);
        await app.Services.SeedAlarmConditions(Division, CancellationToken.None);
    }
}
