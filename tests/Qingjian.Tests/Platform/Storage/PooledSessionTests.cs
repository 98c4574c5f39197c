using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>The pool does not reset its sessions.</summary>
public sealed class PooledSessionTests
{
    [Fact]
    public void The_stores_leave_no_setting_lock_or_table_in_the_session_that_they_give_back()
    {
        using var pool = new PostgresServers($"{PostgresServer.NewDatabase()};Maximum Pool Size=1");
        var session = Ask("pg_backend_pid()");
        new PostgresRawStore(pool).Dispose();
        Ask("current_setting('enable_seqscan')").ShouldBe("on");
        new PostgresReadingStore(pool).Dispose();
        Ask("to_regclass('staged') IS NULL").ShouldBe(true);
        Ask("count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()").ShouldBe(0L);
        Ask("pg_backend_pid()").ShouldBe(session);

        object? Ask(string what)
        {
            using var command = pool.CreateCommand($"SELECT {what}");
            return command.ExecuteScalar();
        }
    }
}
