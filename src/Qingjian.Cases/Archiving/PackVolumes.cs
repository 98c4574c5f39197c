namespace Qingjian.Cases.Archiving;

/// <summary>Makes the packages that were asked for, one after the other. The queue is the state of the volumes, so a restart loses nothing, and the
/// volume's version lets only one process finish a package.</summary>
[Job("制作档案包")]
internal sealed class PackVolumes(MattersDb db, Workflow<CaseVolume> workflow, IServiceScopeFactory scopes, ILogger<PackVolumes> log) : IRecurringJob
{
    // A package that crashes the process on every attempt must not block the others for ever.
    private const int MaxTries = 5;

    public async Task Run(CancellationToken ct)
    {
        var packingQueue = db.Set<CaseVolume>()
            .AsNoTracking()
            .Where(each => each.State == VolumeState.Packing)
            .OrderBy(each => each.ActedAt)
            .ThenBy(each => each.Id);
        while (await packingQueue.FirstOrDefaultAsync(ct) is { } volume)
        {
            await db.Set<CaseVolume>().Where(each => each.Id == volume.Id).ExecuteUpdateAsync(set => set.SetProperty(each => each.Tries, volume.Tries + 1), ct);
            var why = volume.Tries < MaxTries ? await Pack(volume.Id, ct) : "制作多次中断。请系统管理员查看服务器的内存和日志，然后重新制作。";
            if (why is not null)
                await workflow.RunOnEach<MoveVolume, MoveVolume.To>(
                    [volume.Id],
                    now => now.Version == volume.Version ? new(VolumeState.Failed, "档案包未制成", why) : null,
                    ct
                );
        }
    }

    private async Task<string?> Pack(string id, CancellationToken ct)
    {
        try
        {
            await using var scope = scopes.AsSystem();
            return (await scope.ServiceProvider.GetRequiredService<Packer>().Pack(id, ct))?.Message;
        }
        // The volume was corrected meanwhile and will be packed again, or another process has finished it.
        catch (DbUpdateConcurrencyException)
        {
            return null;
        }
        catch (Exception fault) when (!ct.IsCancellationRequested)
        {
            log.LogError(fault, "The package of volume {Id} could not be made.", id);
            return fault is IOException
                ? "读写文件失败，可能是磁盘已满或文件丢失。请系统管理员检查后重新制作。"
                : "制作时出错。请系统管理员查看日志，然后重新制作。";
        }
    }
}

[StoredName("StartPacking")]
internal sealed class StartPacking(Jobs jobs) : IHandle<VolumeQueued>
{
    public Task HandleEvent(VolumeQueued message, CancellationToken ct)
    {
        jobs.AskInstallation(typeof(PackVolumes));
        return Task.CompletedTask;
    }
}
