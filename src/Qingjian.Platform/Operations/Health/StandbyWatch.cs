using Microsoft.Extensions.Hosting;
using Npgsql;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Operations.Health;

/// <summary>Whether the database of a cluster has a synchronous standby. Without one its commits may wait for ever, and then no job, report or alarm
/// can be written. So this only reads, apart from the jobs, and keeps its finding in memory for the log, the metrics and the banner of the pages.</summary>
public sealed class StandbyWatch(MainDatabase database, Node node, TimeProvider clock, ILogger<StandbyWatch> log) : BackgroundService
{
    private const int ChecksPerMinute = 12;

    // An account that may not see the states of the standbys gets no count.
    private const string StandbySql = """
        SELECT CASE WHEN count(*) = count(state) THEN count(*) FILTER (WHERE sync_state IN ('sync', 'quorum')) END::int,
            current_setting('synchronous_standby_names') <> ''
        FROM pg_stat_replication
        """;

    // Not from the pool, which waiting commits or a crowd may have emptied.
    private NpgsqlConnection? session;
    private int failedChecks;

    /// <summary>Standbys that can confirm a commit; null outside a cluster, and while it is not known.</summary>
    public int? Synchronous { get; private set; }

    /// <summary>True if, at two checks in a row, there was no primary, or the primary needed a standby and had none.</summary>
    public bool CannotCommit => failedChecks > 1;

    /// <summary>The latest stop that this program has seen, which may still be going on.</summary>
    public DatabaseStop? LastStop { get; private set; }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var committedAt = clock.GetUtcNow();
        while (node.Clustered && !stoppingToken.IsCancellationRequested)
        {
            var canCommit = await CheckCanCommit(stoppingToken);
            var now = clock.GetUtcNow();
            if (CannotCommit && now - committedAt >= DatabaseStop.MinDuration)
                LastStop = new(committedAt, now);
            if (canCommit)
                committedAt = now;
            if (canCommit && CannotCommit)
                log.LogWarning("数据库又可以写入了。");
            if (Synchronous is not > 0 && (!canCommit || database.Postgres.Several))
                await Disconnect();
            failedChecks = canCommit ? 0 : failedChecks + 1;
            if (failedChecks % ChecksPerMinute == 2)
                log.LogError("数据库没有同步备库或者连不上主库，现在不能写入，数采仪得不到应答。请恢复停止的数据库服务器。");
            await Task.Delay(TimeSpan.FromMinutes(1) / ChecksPerMinute, clock, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        await Disconnect();
    }

    // The next check then connects to whichever server is the primary by that time.
    private ValueTask Disconnect() => Interlocked.Exchange(ref session, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task<bool> CheckCanCommit(CancellationToken ct)
    {
        try
        {
            session ??= await database.OpenOwnSession("qingjian standby watch", "", ct);
            await using var query = new NpgsqlCommand(StandbySql, session);
            await using var row = await query.ExecuteReaderAsync(ct);
            await row.ReadAsync(ct);
            Synchronous = row[0] as int?;
            return Synchronous != 0 || !row.GetBoolean(1);
        }
        // Whatever went wrong, the next check must still run.
        catch (Exception)
        {
            Synchronous = null;
            return false;
        }
    }
}
