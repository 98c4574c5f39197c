using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Clocks;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

/// <summary>The time in which the port of the loggers is open and the rest of the program has not started.</summary>
[Trait("run", "full")]
public sealed class EarlyStartTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private sealed class FirstService(Action work) : IHostedService
    {
        public Task StartAsync(CancellationToken ct) => Task.Run(work, ct);

        public Task StopAsync(CancellationToken ct) => Task.CompletedTask;
    }

    [Fact]
    public async Task Loggers_are_not_told_the_time_of_a_machine_that_started_with_a_wrong_clock()
    {
        using var engineer = await host.Engineer();
        var mns = new List<string>();
        while (mns.Count < 5)
            mns.Add((await host.NewMonitor(engineer)).Mn);
        var right = host.Clock.GetUtcNow();
        var loggers = new List<TestLogger>();
        host.Clock.Advance(TimeSpan.FromHours(3));

        // They ask before anything could answer them.
        await Restart(() => AllAsk(right.AddSeconds(-2)));
        await NobodyIsTold();

        // They ask after the start, before the first regular look at their clocks.
        await Restart(() => { });
        AllAsk(right.AddSeconds(-1));
        await NobodyIsTold();

        host.Clock.Set(right);
        foreach (var (mn, logger) in mns.Zip(loggers))
        {
            logger.Send(ClockTests.Packet(mn, right));
            Until(() => Get<LinkBoard>().Find(mn)!.ClockDifference == TimeSpan.Zero);
        }
        await Get<SetClocks>().SetDueClocks(default);
        foreach (var logger in loggers)
            new[] { logger.Answer()!, logger.Answer()! }.ShouldContain(frame => frame.Contains(SystemTime(right), StringComparison.Ordinal));
        loggers.ForEach(logger => logger.Dispose());

        void AllAsk(DateTimeOffset time)
        {
            loggers.ForEach(logger => logger.Dispose());
            loggers = mns.ConvertAll(_ => host.Logger());
            foreach (var (mn, logger) in mns.Zip(loggers))
            {
                logger.Send(ClockTests.Packet(mn, time, 1013, ""));
                logger.Answer().ShouldNotBeNull().ShouldContain("CN=9013");
                Until(() => Get<LinkBoard>().Find(mn)!.TimeWanted.Count > 0);
            }
        }

        async Task NobodyIsTold()
        {
            Until(() => Get<MachineClock>().FindDoubt() is not null);
            await Get<SetClocks>().SetDueClocks(default);
            (await host.InScope(all => all.GetRequiredService<GatewayDb>().Conversations.CountAsync())).ShouldBe(0);
        }
    }

    [Fact]
    public async Task An_outage_ends_when_the_port_opens_however_long_the_rest_of_the_start_takes()
    {
        host.Clock.Advance(TimeSpan.FromDays(1));
        var ended = host.Clock.GetUtcNow();
        using var engineer = await host.Engineer();
        var (_, _, _, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        logger.Send(ClockTests.Packet(mn, ended));
        logger.Answer().ShouldNotBeNull();
        (await Outages()).ShouldBeEmpty();

        var opened = ended.AddMinutes(20);
        host.Clock.Set(opened);
        await Restart(() => host.Clock.Advance(TimeSpan.FromMinutes(10)));

        var outage = (await Outages()).ShouldHaveSingleItem();
        (outage.Cause, outage.Since, outage.EndedAt).ShouldBe((OutageCause.NoGateway, ended, opened));
        Get<ListeningSince>().At.ShouldBe(opened, "the silence of a station counts from here");
    }

    // No time server sets the clock of this program, whatever the machine of the test has.
    private Task Restart(Action whenOnlyThePortIsOpen) =>
        host.Restart(services => services.AddSingleton<Func<bool>>(() => false).AddHostedService(_ => new FirstService(whenOnlyThePortIsOpen)));

    private async Task<List<Outage>> Outages()
    {
        await host.InScope(async all =>
        {
            await ActivatorUtilities.CreateInstance<WatchOutages>(all).Run(default);
            return 0;
        });
        return await host.InScope(all => all.GetRequiredService<MonitoringDb>().Set<Outage>().AsNoTracking().ToListAsync());
    }

    private T Get<T>()
        where T : notnull => host.Services.GetRequiredService<T>();

    private static string SystemTime(DateTimeOffset time) => $"SystemTime={time.ToOffset(TimeSpan.FromHours(8)):yyyyMMddHHmmss}";

    private static void Until(Func<bool> holds) => SpinWait.SpinUntil(holds, TimeSpan.FromMinutes(1)).ShouldBeTrue();
}
