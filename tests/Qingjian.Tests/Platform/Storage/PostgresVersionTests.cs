using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Npgsql;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>What depends on the versions of server and driver. The part <c>postgres-12</c> of the long run takes the branches for an old server.</summary>
[Trait("run", "full")]
public sealed class PostgresVersionTests(PostgresHost host) : IClassFixture<PostgresHost>
{
    private MainDatabase Store => host.Services.GetRequiredService<MainDatabase>();

    [Fact]
    public async Task The_health_page_warns_of_an_old_server_only()
    {
        using var administrator = await host.As(Role.SystemAdministrator);
        var parts = JsonNode.Parse(await administrator.GetStringAsync("/api/system-health"))!["parts"]!.AsArray();
        var advice = (string?)parts.Single(part => (string?)part!["name"] == "数据库")!["advice"];
        if (await IsOld())
            advice.ShouldNotBeNull().ShouldContain("建议升级到 15");
        else
            advice.ShouldBeNull();
    }

    [Fact]
    public async Task A_schema_that_is_open_to_all_stops_the_start_on_an_old_server_until_the_advice_is_followed()
    {
        var (database, user) = (PostgresServer.NewDatabase(), $"Bureau-{Environment.ProcessId}");
        PostgresServer.Ask(database, "GRANT CREATE ON SCHEMA public TO PUBLIC", $"CREATE ROLE \"{user}\" LOGIN");
        var own = $"{database};Username={user}";
        using var store = new MainDatabase(
            Options.Create(
                new StorageOptions
                {
                    Kind = StorageKind.Postgres,
                    Folder = Store.Folder,
                    ConnectionString = own,
                }
            )
        );
        // A newer server may have kept the grant through an upgrade, and released versions start on it.
        if (await IsOld())
        {
            var refusal = await Should.ThrowAsync<UnfitStoreException>(() => store.VerifyUsable(default));
            PostgresServer.Ask(database, Regex.Match(refusal.Message, "REVOKE.*;").Value);
        }
        await Should.NotThrowAsync(() => store.VerifyUsable(default));
        Should.NotThrow(() => PostgresServer.Ask(own, "CREATE TABLE own (n int)"));
    }

    [Fact]
    public void A_cluster_needs_version_15()
    {
        Should.Throw<UnfitStoreException>(() => PostgresFitness.EnsureFitForCluster(new(14, 9))).Message.ShouldContain("Cluster:Roles");
        Should.NotThrow(() => PostgresFitness.EnsureFitForCluster(new(15, 0)));
    }

    [Theory]
    [InlineData("", GssEncryptionMode.Disable)]
    [InlineData("gssencryptionmode=prefer", GssEncryptionMode.Prefer)]
    [InlineData("GSS Encryption Mode=Require", GssEncryptionMode.Require)]
    public void Kerberos_is_tried_only_where_it_is_asked_for(string given, GssEncryptionMode used)
    {
        using var servers = new PostgresServers($"Host=127.0.0.1;{given}");
        using var connection = servers.CreateConnection();
        new NpgsqlConnectionStringBuilder(connection.ConnectionString).GssEncryptionMode.ShouldBe(used);
    }

    [Theory]
    [InlineData("Host=localhost,127.0.0.11:5433,[::1]:5434,/run/postgresql", "prefer", null)]
    [InlineData("Host=db.example.test", "verify-full", null)]
    [InlineData("Host=127.0.0.1,192.0.2.5:5433;SSL Mode=Disable", "verify-full", null)]
    [InlineData("Host=192.0.2.5;SSL Mode=Require", "verify-full", null)]
    [InlineData("Host=192.0.2.5;SSL Mode=Require;Channel Binding=Require", "require", "require")]
    [InlineData("Host=192.0.2.5;SSL Mode=Disable;Channel Binding=Require", "require", "require")]
    public void A_server_on_another_machine_has_to_prove_who_it_is_to_the_program_and_to_pg_dump(string given, string mode, string? binding)
    {
        var settings = PostgresServers.ParseSettings(given);
        settings.RequireAuth.ShouldBe(binding is null ? null : "ScramSHA256");
        var variables = Qingjian.Host.Backup.PostgresDump.BuildEnvironment(settings);
        (variables["PGSSLMODE"], variables["PGCHANNELBINDING"]).ShouldBe((mode, binding));
    }

    [Theory]
    [InlineData("SSL Mode=VerifyFull")]
    [InlineData("Channel Binding=Require;Require Auth=ScramSHA256")]
    public async Task A_server_that_does_not_prove_it_is_refused_with_what_to_do(string demand)
    {
        await using var servers = new PostgresServers($"{Store.Postgres.ConnectionString};{demand}");
        var fault = await Should.ThrowAsync<NpgsqlException>(() => servers.ServerVersion(default));
        Qingjian.Host.PostgresFaults.Describe(fault).ShouldContain("请为它启用 SSL");
    }

    private async Task<bool> IsOld() => (await Store.Postgres.ServerVersion(default)).Major < 15;
}
