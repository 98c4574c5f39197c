using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Files.Exports;

/// <summary>Deletes the expired exports with their files.</summary>
[Job("清除过期的导出文件")]
internal sealed class ForgetExports(PlatformDb db, ExportFiles files) : IRecurringJob
{
    public static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    public async Task Run(CancellationToken ct)
    {
        var cutoff = db.Now - KeptExport.Retention;
        foreach (var export in await db.Set<KeptExport>().AsNoTracking().Where(each => each.BegunAt <= cutoff).ToListAsync(ct))
        {
            files.Delete(export);
            await db.Set<KeptExport>().Where(each => each.Id == export.Id).ExecuteDeleteAsync(ct);
        }
    }
}
