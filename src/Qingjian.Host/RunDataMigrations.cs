namespace Qingjian.Host;

/// <summary>Runs the data migrations that the pages need not wait for.</summary>
[Job("升级后整理已有的数据")]
internal sealed class RunDataMigrations(DataMigrations migrations) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(20);

    public Task Run(CancellationToken ct) => migrations.RunUnfinished(atStart: false, ct);
}
