namespace Qingjian.Matters.Rectification;

/// <summary>Serves the before and after pictures to office and enterprise alike, whichever of them took the pictures, because whoever rectifies the problem
/// must see what was wrong.</summary>
internal static class ProblemPhotos
{
    public static void Map(RouteGroupBuilder problems) =>
        problems.MapGet("/{id}/photos/{file}", ShowPhoto).Requires(Permission.ReadOrders).WithSummary("下载问题的照片");

    private static async Task<Outcome<FileStreamHttpResult>> ShowPhoto(
        string id,
        string file,
        MattersDb db,
        FileStore files,
        HttpContext http,
        CancellationToken ct
    )
    {
        var problem = await db.Set<Problem>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct);
        if (problem is null || !problem.BeforeIds.Concat(problem.AfterIds).Contains(file))
            return Refusal.NotFound;
        return await files.ShowNamed(file, http, ct);
    }
}
