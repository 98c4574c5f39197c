using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Files.Exports;

/// <summary>Deletes the expired exports with their files.</summary>
[Job("清除过期的导出文件")]
internal sealed class ForgetExports(PlatformDb db, ExportFiles files) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromHours(1);

    public async Task Run(CancellationToken ct)
    {
        var before = db.Now - KeptExport.KeptFor;
        foreach (var export in await db.Set<KeptExport>().AsNoTracking().Where(each => each.BegunAt <= before).ToListAsync(ct))
        {
            files.Forget(export);
            await db.Set<KeptExport>().Where(each => each.Id == export.Id).ExecuteDeleteAsync(ct);
        }
    }
}
