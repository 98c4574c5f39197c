using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Monitoring.Counting.Means;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Ingestion.Damage;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Faults;

public abstract partial class DamagedBlockTests(HostFixture host)
{
    private const string Exceeded = "a34013-Avg=90,a34013-ZsAvg=90,a34013-Flag=N;a19001-Avg=10,a19001-Flag=N";

    [Fact]
    public async Task A_damaged_block_is_named_keeps_its_verdicts_and_holds_up_no_other_work()
    {
        var (harmed, other) = (await SupervisionScene.Kiln(host), await SupervisionScene.Kiln(host));
        using var officer = await harmed.Officer();
        using var admin = await host.As(Role.SystemAdministrator, "000000");
        harmed.Dust(8, 90, day: 16);
        await harmed.Judge();
        var verdicts = await Verdicts(harmed);
        verdicts.ShouldNotBeEmpty();
        host.Services.GetRequiredService<IReadingStore>().Archive(Beijing.LocalSeconds(host.Clock.GetUtcNow()), default).ShouldBe(1);
        // A late hour is a row beside its block, and waits to be archived again.
        other.Dust(8, 20, day: 2);
        harmed.Dust(9, 20, day: 16);
        await Damage();
        host.Services.GetRequiredService<IReadingStore>().Archive(Beijing.LocalSeconds(host.Clock.GetUtcNow()), default).ShouldBe(1);

        var (then, now) = (new DateTime(2026, 11, 16, 8, 0, 0), new DateTime(2026, 11, 18, 10, 0, 0));
        using (var logger = host.Logger())
            logger.Deliver([Feed.Packet(harmed.Mn, 2061, now, then, Exceeded), Feed.Packet(harmed.Mn, 2051, now.AddSeconds(1), then, Exceeded)]);
        using (var logger = host.Logger())
            logger.Deliver([Feed.Packet(other.Mn, 2061, now, then, Exceeded)]);
        (await host.Stored(harmed.Mn)).Count.ShouldBe(2);
        await other.Judge();
        await other.Run<CloseTransmission>();
        await other.Run<CloseAmounts>();
        await other.Run<CloseMeans>();
        await other.Run<CheckHours>();

        (await Verdicts(other)).ShouldNotBeEmpty();
        (await Verdicts(harmed)).ShouldBe(verdicts);
        var hours = $"/api/readings?outlet={harmed.OutletId}&kind=hour&from=2026-11-16T00:00:00Z&to=2026-11-17T00:00:00Z";
        (await officer.GetAsync(hours).Refused()).Problem.GetProperty("code").GetString().ShouldBe("data-damaged");
        await other.Run<RecordDamage>();
        (await Check()).Faults.ShouldContain(fault => fault.What.Contains(harmed.Mn));
        (await admin.GetFromJsonAsync<JsonElement>("/api/system-health")).ToString().ShouldContain($"{harmed.Mn} 自 2026-11-09 起 8 天");

        async Task<string[]> Verdicts(SupervisionScene of) => [.. (await officer.GetAsync($"/api/verdicts?outletId={of.OutletId}").Done()).Each("items", "id")];
    }

    private async Task Damage()
    {
        if (host.Services.GetRequiredService<MainDatabase>() is { Kind: StorageKind.Postgres } database)
        {
            await database.Postgres.Sql("UPDATE monitoring.reading_block SET hours = substr(hours, 9)").Run(default);
            return;
        }
        foreach (var path in Directory.GetFiles(host.Folder, "readings-*.db"))
        {
            using var file = SqliteFile.OpenForWriting(path);
            file.Run("UPDATE block SET hours = substr(hours, 9)");
        }
    }
}

[Trait("run", "quick")]
public sealed class DamagedBlockOnSqlite(SqliteHost host) : DamagedBlockTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class DamagedBlockOnPostgres(PostgresHost host) : DamagedBlockTests(host), IClassFixture<PostgresHost>;
