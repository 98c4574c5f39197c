namespace Qingjian.Matters.Rectification;

/// <summary>Pictures before and after, for office and enterprise alike, whoever of them took them: whoever mends has to see what was wrong.</summary>
internal static class ProblemPhotos
{
    public static void Map(RouteGroupBuilder problems) => problems.MapGet("/{id}/photos/{file}", Open).Requires(Permission.ReadOrders).WithSummary("下载问题的照片");

    private static async Task<Outcome<FileStreamHttpResult>> Open(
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
