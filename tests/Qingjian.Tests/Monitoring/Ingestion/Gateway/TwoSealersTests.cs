using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Gateway.Seals;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Faults;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

/// <summary>While the lead changes hands, two programs may seal the same packets at once.</summary>
public abstract class TwoSealersTests(HostFixture host)
{
    // A sealer first asks the time when it has read its packets and written nothing yet.
    private sealed class HeldUp(TimeProvider clock, Task meanwhile) : TimeProvider
    {
        public TaskCompletionSource Asked { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override DateTimeOffset GetUtcNow()
        {
            Asked.TrySetResult();
            meanwhile.Wait();
            return clock.GetUtcNow();
        }
    }

    [Fact]
    public async Task The_slower_one_goes_on_behind_the_other_and_each_packet_is_sealed_once()
    {
        using var engineer = await host.Engineer();
        var mn = (await host.NewMonitor(engineer)).Mn;
        using var logger = host.Logger();
        Send(0, 3);
        var released = new TaskCompletionSource();
        var clock = new HeldUp(host.Clock, released.Task);
        var slower = Task.Run(() => Seal(clock));
        try
        {
            await Task.WhenAny(clock.Asked.Task, slower);
            Send(3, 2);
            await Seal(host.Clock);
            Send(5, 4);
        }
        finally
        {
            released.SetResult();
        }
        await slower;

        var ids = (await host.Stored(mn)).ConvertAll(packet => packet.Id.Value);
        var seals = await host.InScope(all => all.GetRequiredService<GatewayDb>().RawSeals.OrderBy(seal => seal.FirstPacket).ToListAsync());
        seals.ConvertAll(seal => (seal.FirstPacket, seal.LastPacket, seal.Packets)).ShouldBe([(ids[0], ids[4], 5), (ids[5], ids[8], 4)]);
        (await host.InScope(all => all.GetRequiredService<PlatformDb>().Audit.CountAsync(row => row.Kind == "packets.seal"))).ShouldBe(2);

        void Send(int first, int count) =>
            logger.Deliver(Enumerable.Range(first, count).Select(minute => Feed.Dust(mn, new DateTime(2026, 11, 18, 9, minute, 0))));
    }

    private async Task Seal(TimeProvider clock)
    {
        await using var scope = host.Services.AsSystem();
        await using var db = ActivatorUtilities.CreateInstance<GatewayDb>(scope.ServiceProvider, clock);
        await new SealPackets(host.Services.GetRequiredService<IRawStore>(), db).Run(default);
    }
}

[Trait("run", "full")]
public sealed class TwoSealersOnSqlite(SqliteHost host) : TwoSealersTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class TwoSealersOnPostgres(PostgresHost host) : TwoSealersTests(host), IClassFixture<PostgresHost>;
