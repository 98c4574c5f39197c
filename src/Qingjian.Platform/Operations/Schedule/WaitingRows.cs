using System.Runtime.ExceptionServices;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Schedule;

/// <summary>The loop of a job in which one failing row must not hold up the others.</summary>
public static class WaitingRows
{
    /// <summary>Works on each row that still waits when its turn comes; rows have a text <c>Id</c>. What a failing row left unsaved is dropped. The first
    /// fault is thrown after the last row, so that the administrator sees it.</summary>
    public static async Task ProcessEach<T>(this ModuleDb db, IOrderedQueryable<T> waiting, Func<T, CancellationToken, Task> work, CancellationToken ct)
        where T : class
    {
        ExceptionDispatchInfo? firstFault = null;
        foreach (var id in await waiting.Select(row => EF.Property<string>(row, "Id")).ToListAsync(ct))
            try
            {
                if (await waiting.SingleOrDefaultAsync(row => EF.Property<string>(row, "Id") == id, ct) is { } found)
                    await work(found, ct);
            }
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                firstFault ??= ExceptionDispatchInfo.Capture(fault);
                await db.DiscardChanges();
            }
        firstFault?.Throw();
    }
}
