using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Faults;

/// <summary>R9: what waits for a moment of the clock does not wait a day longer when the clock is set back by one.</summary>
public sealed class ClockSetBackTests
{
    private sealed class Shifted : TimeProvider
    {
        public int Days { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(Days);
    }

    private sealed class Job(SemaphoreSlim ran) : IRecurringJob
    {
        public Task Run(CancellationToken ct) => Task.FromResult(ran.Release());
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public async Task Recurring_work_runs_after_a_jump_even_while_the_jump_cannot_be_recorded(int days)
    {
        var clock = new Shifted();
        using var ran = new SemaphoreSlim(0);
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddScoped<CallerContext>()
            .AddSingleton<TimeProvider>(clock)
            .AddSingleton(ran)
            .AddRecurring<Job>(TimeSpan.FromHours(1))
            .BuildServiceProvider();
        var jobs = services.GetRequiredService<Jobs>();
        var (scopes, node) = (services.GetRequiredService<IServiceScopeFactory>(), new Node(Options.Create(new ClusterOptions())));
        using var watch = new ClockJumps(clock, jobs, node, scopes, NullLogger<ClockJumps>.Instance);
        await jobs.StartAsync(default);
        await watch.StartAsync(default);

        clock.Days = days;
        (await ran.WaitAsync(TimeSpan.FromMinutes(1))).ShouldBeTrue();
        await watch.StopAsync(default);
        await jobs.StopAsync(default);
    }

    [Fact]
    public void An_address_that_was_slowed_down_is_let_in()
    {
        var (door, now) = (new ConnectionLimits(new GatewayOptions()), new DateTimeOffset(2026, 11, 18, 10, 0, 0, TimeSpan.Zero));
        door.SlowDown(IPAddress.Loopback, now);
        door.Enter(IPAddress.Loopback, now).ShouldBe("slow-accept");
        door.Enter(IPAddress.Loopback, now.AddDays(-1)).ShouldBeNull();
    }
}
