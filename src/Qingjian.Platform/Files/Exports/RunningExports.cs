using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files.Exports;

/// <summary>The exports on which this process works in the background. Leases count them over all processes, and end with a process that is killed.</summary>
internal sealed class RunningExports(
    Leases leases,
    ExportFiles files,
    IServiceScopeFactory scopes,
    IHostApplicationLifetime lifetime,
    ILogger<RunningExports> log
) : IHostedService
{
    public const int MaxOfPerson = 2,
        MaxInAll = 4,
        MaxKept = 20;

    private static readonly TimeSpan ReportEvery = TimeSpan.FromSeconds(1);
    private readonly ConcurrentDictionary<string, Task> running = [];

    /// <summary>Completes when the exports that are running now have ended.</summary>
    public Task Ended => Task.WhenAll(running.Values);

    public Task StartAsync(CancellationToken ct) => Task.CompletedTask;

    public async Task StopAsync(CancellationToken ct) => await Ended.WaitAsync(ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Lets a call go on in the background, or ends it where a limit is reached. Either way it is disposed of here.</summary>
    public async Task<Outcome<KeptExport>> TakeOver(ExportCall call, PlatformDb db)
    {
        List<Lease> heldLeases = [];
        var takenOver = false;
        try
        {
            var export = new KeptExport
            {
                Id = NewId.Make(),
                PersonId = db.Caller.PersonId,
                Post = call.Post,
                SealedCases = string.Join(',', await db.ListCasesSealedFromCaller(CancellationToken.None)),
                Title = call.Progress.Title,
                Scope = call.Progress.Scope,
                Done = call.Progress.Done,
                Total = call.Progress.Total,
                BegunAt = db.Now,
                StoredAs = NewId.Make(),
            };
            if (await db.QueryOwnExports().CountAsync() >= MaxKept)
                return Refusal.Of("exports-kept", $"“我的导出”最多保留{MaxKept}份。请在页面顶部打开该列表，删除不再需要的文件后重新导出。");
            if (!await TryHoldAny(Enumerable.Range(0, MaxOfPerson).Select(place => $"export place {place} of {export.PersonId}")))
                return Refusal.Of("exports-running", $"您已有{MaxOfPerson}份表格正在导出。请等它们完成，或在页面顶部的“我的导出”中取消一份。");
            if (!await TryHoldAny(Enumerable.Range(0, MaxInAll).Select(place => $"export place {place}")) || !await TryHoldAny([KeptExport.LeaseOf(export.Id)]))
                return Refusal.Of("exports-busy", $"系统最多同时导出{MaxInAll}份大表，现在已满。请稍后再试，或缩小筛选范围。");
            db.Add(export);
            await db.Commit(new AuditRecord("export.background", "list", export.Id, $"转入后台导出{export.Title}"), CancellationToken.None);
            var work = running[export.Id] = Task.Run(() => Supervise(export, call, heldLeases));
            takenOver = true;
            _ = work.ContinueWith(ended => running.TryRemove(KeyValuePair.Create(export.Id, ended)), TaskScheduler.Default);
            return export;
        }
        finally
        {
            if (!takenOver)
                await Release(call, heldLeases);
        }

        async Task<bool> TryHoldAny(IEnumerable<string> names)
        {
            foreach (var name in names)
                if (await leases.TryTake(name, CancellationToken.None, forReading: true) is { } lease)
                {
                    heldLeases.Add(lease);
                    return true;
                }
            return false;
        }
    }

    private static async Task Release(ExportCall call, List<Lease> heldLeases)
    {
        try
        {
            await call.DisposeAsync();
        }
        finally
        {
            foreach (var lease in heldLeases)
                await lease.DisposeAsync();
        }
    }

    // A row that has neither ended nor has a lease is shown as interrupted.
    private async Task Supervise(KeptExport export, ExportCall call, List<Lease> heldLeases)
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(lifetime.ApplicationStopping, heldLeases[^1].Lost);
        try
        {
            await using var scope = scopes.AsSystem();
            var row = scope.ServiceProvider.GetRequiredService<PlatformDb>().Set<KeptExport>().Where(each => each.Id == export.Id);
            for (var ended = false; !ended; )
            {
                ended = await call.EndsWithin(ReportEvery, cancellation.Token);
                // Cancelling an export, in whatever process, deletes its row.
                try
                {
                    if (await StoreProgress(row, call, cancellation.Token) == 0)
                        return;
                }
                catch (Exception fault) when (!ended && fault is not OperationCanceledException)
                {
                    log.LogWarning(fault, "The progress of export {Id} was not stored; it goes on.", export.Id);
                }
            }
            if ((await call.ReadFailure() ?? await Store(export, row, call.Response, cancellation.Token)) is { } failure)
                await row.ExecuteUpdateAsync(set => set.SetProperty(each => each.Failure, failure), cancellation.Token);
        }
        catch (Exception fault) when (!cancellation.IsCancellationRequested)
        {
            log.LogError(fault, "Export {Id} broke off.", export.Id);
        }
        finally
        {
            await Release(call, heldLeases);
        }
    }

    private static Task<int> StoreProgress(IQueryable<KeptExport> row, ExportCall call, CancellationToken ct)
    {
        var (title, scope, done, total) = (call.Progress.Title, call.Progress.Scope, call.Progress.Done, call.Progress.Total);
        return row.ExecuteUpdateAsync(
            set =>
                set.SetProperty(each => each.Title, title)
                    .SetProperty(each => each.Scope, scope)
                    .SetProperty(each => each.Done, done)
                    .SetProperty(each => each.Total, total),
            ct
        );
    }

    /// <returns>Why it could not be stored, or null.</returns>
    private async Task<string?> Store(KeptExport export, IQueryable<KeptExport> row, HttpResponse answer, CancellationToken ct)
    {
        var (name, type, size) = (answer.GetTypedHeaders().ContentDisposition?.FileNameStar.Value, answer.ContentType, (long?)answer.Body.Length);
        var updatedRows = 0;
        try
        {
            await files.Put(export, answer.Body, ct);
            updatedRows = await row.ExecuteUpdateAsync(
                set => set.SetProperty(each => each.FileName, name).SetProperty(each => each.MediaType, type).SetProperty(each => each.Size, size),
                ct
            );
            return null;
        }
        catch (Exception fault) when (fault is DiskReserveException || fault.IsDiskFull())
        {
            return "服务器的磁盘空间不足，文件未保存。请联系系统管理员腾出空间，再重新导出。";
        }
        finally
        {
            if (updatedRows == 0)
                files.Delete(export);
        }
    }
}
