using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Files.Exports;

/// <summary>我的导出: the caller's exports that went on in the background.</summary>
internal static class ExportsModule
{
    public const string Root = "/api/my/exports";

    private const string Interrupted = "导出因服务器重启或故障而中断，请回到列表重新导出。",
        RightsChanged = "导出以后数据的查看权限有过调整，请回到列表重新导出。",
        FileGone = "文件已不在服务器上，请回到列表重新导出。";

    public static void AddExports(this IServiceCollection services)
    {
        services.AddScoped<ExportProgress>().AddSingleton<ExportFiles>().AddSingleton<RunningExports>().AddRecurring<ForgetExports>(ForgetExports.Interval);
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<RunningExports>());
    }

    public static void MapExports(this IEndpointRouteBuilder app)
    {
        var exports = app.MapGroup(Root).WithTags("files");
        exports.MapGet("/", List).Requires(Permission.SignedIn).WithSummary("本人在当前岗位的后台导出及其进度");
        exports.MapGet("/{id}/file", Fetch).Requires(Permission.SignedIn).WithSummary("下载后台导出的文件");
        exports.MapDelete("/{id}", Delete).Requires(Permission.SignedIn).WithSummary("取消后台导出，或者删除它的文件");
    }

    /// <summary>The exports that the caller began in the current post and that have not expired.</summary>
    public static IQueryable<KeptExport> QueryOwnExports(this PlatformDb db)
    {
        var (person, post, since) = (db.Caller.PersonId, KeptExport.PostOf(db.Caller), db.Now - KeptExport.Retention);
        return db.Set<KeptExport>().AsNoTracking().Where(each => each.PersonId == person && each.Post == post && each.BegunAt > since);
    }

    /// <summary>Ids of the confidential cases that the caller may not see.</summary>
    public static async Task<List<string>> ListCasesSealedFromCaller(this PlatformDb db, CancellationToken ct) =>
        db.ScopeReader is { } reader
            ? await db.CaseSeals.Where(seal => !seal.Readers.Contains(reader)).Select(seal => seal.CaseId).Distinct().ToListAsync(ct)
            : [];

    private static async Task<Ok<List<ExportView>>> List(PlatformDb db, Leases leases, ExportFiles files, CancellationToken ct)
    {
        var ownExports = db.QueryOwnExports().OrderByDescending(each => each.BegunAt).ThenBy(each => each.Id);
        var exports = await ownExports.ToListAsync(ct);
        HashSet<string> idsWithoutLease = [];
        foreach (var export in exports)
            if (export is { Size: null, Failure: null } && !await leases.IsHeld(KeptExport.LeaseOf(export.Id), ct))
                idsWithoutLease.Add(export.Id);
        // An export may have released its lease because it has just ended, so the rows are read again.
        if (idsWithoutLease.Count > 0)
            exports = await ownExports.ToListAsync(ct);
        var sealedCases = exports.Count == 0 ? [] : await db.ListCasesSealedFromCaller(ct);
        return TypedResults.Ok(exports.ConvertAll(export => export.View(FindLossReason(export))));

        string? FindLossReason(KeptExport export) =>
            export.Size is null ? (idsWithoutLease.Contains(export.Id) ? Interrupted : null)
            : export.MayShow(sealedCases) ? RightsChanged
            : files.Has(export) ? null
            : FileGone;
    }

    private static async Task<Outcome<FileStreamHttpResult>> Fetch(string id, PlatformDb db, ExportFiles files, HttpResponse response, CancellationToken ct)
    {
        if (await db.QueryOwnExports().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } export)
            return Refusal.NotFound;
        if (!files.Has(export))
            return Refusal
                .Of("export-no-file", export.Failure ?? (export.Size is null ? "该导出未完成，请在“我的导出”中查看进度。" : FileGone))
                .WithStatus(422);
        if (export.MayShow(await db.ListCasesSealedFromCaller(ct)))
            return Refusal.Of("export-no-file", RightsChanged).WithStatus(422);
        await db.Commit(new AuditRecord("export.fetch", "list", id, $"下载导出的文件 {export.FileName}"), ct);
        response.ContentLength = export.Size;
        return TypedResults.File(files.Open(export), export.MediaType, export.FileName);
    }

    private static async Task<Refusal?> Delete(string id, PlatformDb db, ExportFiles files, CancellationToken ct)
    {
        if (await db.QueryOwnExports().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } export)
            return Refusal.NotFound;
        db.Remove(export);
        await db.Commit(
            new AuditRecord("export.delete", "list", id, export.Size is null ? $"取消导出{export.Title}" : $"删除导出的文件 {export.FileName}"),
            ct
        );
        files.Delete(export);
        return null;
    }
}
