namespace Qingjian.Host.Damage;

/// <summary>Finds damage in rows that nobody reads, while the backups from before it are still kept.</summary>
[Job("检查数据库是否损坏")]
internal sealed class CheckDatabase(HouseStore house) : IRecurring
{
    public Task Run(CancellationToken stop) => Task.Run(() => house.Damage.Check(house.Kind), stop);
}
