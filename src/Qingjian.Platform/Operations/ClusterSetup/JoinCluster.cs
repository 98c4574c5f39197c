using Npgsql;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Operations.ClusterSetup;

/// <summary>The start-up steps that let several programs serve one installation.</summary>
public static class JoinCluster
{
    private const long StartLock = 0x716A_7374_6172; // "qjstar"

    /// <summary>Before the migrations: waits until no other program of the cluster is starting, and holds the others back until the returned lock is disposed
    /// of. Refuses a wrong master key, and a program that would serve a cluster's installation alone.</summary>
    /// <returns>Null for a program that serves alone.</returns>
    public static async Task<IAsyncDisposable?> TakeTurnToStart(this IServiceProvider services, Action<string> say, CancellationToken ct)
    {
        var (database, node) = (services.GetRequiredService<MainDatabase>(), services.GetRequiredService<Node>());
        if (!node.Clustered)
            return database.Shared
                ? throw new UnfitStoreException(
                    "该数据库属于一个集群，文件、存证日志和密钥都在数据库中。请设置 Cluster:Roles 和 Storage:MasterKey 再启动；"
                        + "只运行一个程序时写 Cluster:Roles=gateway,worker,web,public。"
                )
                : null;
        services.GetRequiredService<MasterKey>().EnsureLoaded();
        PostgresFitness.EnsureFitForCluster(await database.Postgres.ServerVersion(ct));
        var session = await database.OpenOwnSession($"qingjian {node.Name} start", "", ct);
        try
        {
            await WaitForStartLock(session, say, ct);
            if (database.RefreshShared())
                services.GetRequiredService<SharedKeys>().LoadByPrefix(MainDatabase.ClusterMark);
            return session;
        }
        catch
        {
            await session.DisposeAsync();
            throw;
        }
    }

    /// <summary>Under the start-up lock, when migrations are pending: programs that still serve the installation would go on writing with the old
    /// schema.</summary>
    /// <exception cref="UnfitStoreException">Names those that have to be stopped.</exception>
    public static void DemandOthersStopped(this IServiceProvider services)
    {
        if (!services.GetRequiredService<Node>().Clustered)
            return;
        // Each program has its name in the session of its leases.
        const string runningProgramsSql = """
            SELECT regexp_replace(application_name, '^qingjian | leases$', '', 'g') FROM pg_stat_activity
            WHERE datname = current_database() AND application_name LIKE 'qingjian % leases' ORDER BY 1
            """;
        if (services.GetRequiredService<MainDatabase>().Postgres.Sql(runningProgramsSql).Rows(row => row.GetString(0)) is [_, ..] names)
            throw new UnfitStoreException(
                $"该版本要升级数据，而集群中还有旧版本的程序在运行（{string.Join("、", names)}）。请先全部停止，都装好新版本再启动。"
            );
    }

    /// <summary>After the migrations, under the start-up lock. The first program of a cluster converts the installation into a cluster.</summary>
    public static async Task JoinInstallation(this IServiceProvider services, Action<string> say, CancellationToken ct)
    {
        if (!services.GetRequiredService<Node>().Clustered)
            return;
        if (!services.GetRequiredService<MainDatabase>().Shared)
            await ActivatorUtilities.CreateInstance<FoundCluster>(services).Run(say, ct);
        // The first sealing key is made now: else each program would make one of its own.
        services.GetRequiredService<SecretBox>().LoadRing();
    }

    private static async Task WaitForStartLock(NpgsqlConnection session, Action<string> say, CancellationToken ct)
    {
        if (PostgresLock.TryTake(session, StartLock))
            return;
        say("集群的另一个程序正在启动或升级数据，正在等待其完成。");
        while (!PostgresLock.TryTake(session, StartLock))
            await Task.Delay(TimeSpan.FromMilliseconds(200), ct);
    }
}
