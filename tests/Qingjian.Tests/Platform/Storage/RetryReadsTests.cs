using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>A restart of PostgreSQL leaves dead connections in the pool.</summary>
[Trait("run", "full")]
public sealed class RetryReadsTests(PostgresHost host) : IClassFixture<PostgresHost>
{
    [Fact]
    public async Task Reading_goes_on_after_the_database_ended_every_line()
    {
        using var officer = await host.As(Role.SupervisionOfficer);
        for (var time = 0; time < 3; time++)
        {
            await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => officer.GetAsync("/api/sources")));
            await EndLines();
            (await officer.GetAsync("/api/sources")).StatusCode.ShouldBe(HttpStatusCode.OK);
        }
    }

    private async Task EndLines()
    {
        var database = host.Services.GetRequiredService<MainDatabase>();
        await using var own = new NpgsqlConnection(new NpgsqlConnectionStringBuilder(database.Postgres.ConnectionString) { Pooling = false }.ToString());
        await own.OpenAsync();
        // The locks of the program's writers are another matter.
        await using var end = new NpgsqlCommand(
            """
            SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
            WHERE datname = current_database() AND pid <> pg_backend_pid() AND pid NOT IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory')
            """,
            own
        );
        await end.ExecuteScalarAsync();
    }
}
