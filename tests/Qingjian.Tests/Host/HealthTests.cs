using System.Net;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

public abstract class HealthTests(HostFixture host)
{
    [Fact]
    public async Task A_house_that_cannot_store_packets_lives_and_is_not_ready()
    {
        using var anyone = host.Anonymous();
        (await anyone.GetStringAsync("/health")).ShouldBe("""{"status":"healthy","checks":{"store":"healthy","evidence":"healthy","gateway":"healthy"}}""");

        var gateway = host.Services.GetRequiredService<GatewayHealth>();
        gateway.Degrade("disk full");
        try
        {
            var ready = await anyone.GetAsync("/health/ready");
            ready.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
            JsonNode.Parse(await ready.Content.ReadAsStringAsync())!["checks"]!["gateway"]!.ToString().ShouldBe("unhealthy");
            (await anyone.GetAsync("/health/live")).StatusCode.ShouldBe(HttpStatusCode.OK);
        }
        finally
        {
            gateway.Recover();
        }
        (await anyone.GetStringAsync("/health/standby")).ShouldBe("""{"status":"healthy","checks":{}}""");
        (await anyone.GetAsync("/health/other")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }
}

[Trait("run", "quick")]
public sealed class HealthOnSqlite(SqliteHost host) : HealthTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class HealthOnPostgres(PostgresHost host) : HealthTests(host), IClassFixture<PostgresHost>;
