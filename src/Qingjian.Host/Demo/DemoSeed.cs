using Qingjian.Matters;
using Qingjian.Monitoring.Checking;
using Qingjian.Monitoring.Counting;
using Qingjian.Monitoring.Devices;
using Qingjian.Monitoring.Judging;
using Qingjian.Monitoring.Supervision;
using Qingjian.Registry;

namespace Qingjian.Host.Demo;

/// <summary>The data that the server itself seeds into a demo city. Parts that already exist are skipped.</summary>
internal static class DemoSeed
{
    private const string Division = "611000";

    public static string CityFile(WebApplication app) =>
        Path.Combine(app.Environment.ContentRootPath, app.Configuration.GetSection("Demo").Get<DemoOptions>()!.City);

    public static async Task Run(WebApplication app)
    {
        var demoClock = app.Services.GetRequiredService<TimeProvider>() as DemoClock;
        await app.Services.SeedDemoCity(CityFile(app), CancellationToken.None, demoClock?.Present);
        await (demoClock is null ? SeedRest(app, hasPlayed: false) : SeedOutlets(app));
    }

    /// <summary>Seeds all that the city's file does not hold. Some of it is dated relative to today, so the clock must have reached the real time. Later starts
    /// skip it, because finding that nothing is missing takes seconds.</summary>
    public static Task SeedRest(WebApplication app, bool hasPlayed)
    {
        return app.Services.GetRequiredService<CaughtUp>().SeedDemoOnce(Seed, CancellationToken.None);

        async Task Seed()
        {
            if (!hasPlayed)
                await SeedOutlets(app);
            await SeedRecentDays(app, hasPlayed);
        }
    }

    private static async Task SeedOutlets(WebApplication app)
    {
        await app.Services.SeedDemoStandards(CancellationToken.None);
        await app.Services.SeedDemoFlowBases(CancellationToken.None);
    }

    private static async Task SeedRecentDays(WebApplication app, bool hasPlayed)
    {
        await app.Services.SeedDemoMeters(CityFile(app), CancellationToken.None);
        await app.Services.SeedDemoPermits(CityFile(app), CancellationToken.None);
        await app.Services.SeedDemoCrossTables(Division, besideClues: hasPlayed, CancellationToken.None);
        await app.Services.SeedDutyRoster(Division, CancellationToken.None);
        await app.Services.SeedAlarmConditions(Division, CancellationToken.None);
    }
}
