namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>One mark with its proof, its doubts and its history, including the history of the marks that it replaced.</summary>
internal static class ReadMark
{
    internal sealed record FileLine(string Id, string Name, string Type, long Size);

    internal sealed record StepView(string Id, DateTimeOffset At, string PersonName, string Post, string Kind, string Title, string? Reason);

    /// <param name="Mark">The mark.</param>
    /// <param name="Files">Its proof.</param>
    /// <param name="Steps">The latest first.</param>
    /// <param name="ReplacedBy">The mark that stands in its place.</param>
    /// <param name="Progress">Whose turn it is, and the steps before and after.</param>
    internal sealed record MarkFile(MarkView Mark, IReadOnlyList<FileLine> Files, IReadOnlyList<StepView> Steps, string? ReplacedBy, EntityProgress Progress);

    public static void Map(RouteGroupBuilder marks) => marks.MapGet("/{id}", Handle).Requires(Permission.ReadReadings).WithSummary("数据标记详情");

    private static async Task<Outcome<MarkFile>> Handle(
        [ById<MonitoringDb>] Mark mark,
        MonitoringDb db,
        FileStore files,
        Workflow<Mark> workflow,
        CancellationToken ct
    )
    {
        var chain = new List<string> { mark.Id };
        for (var earlier = mark.Replaces; earlier is not null && !chain.Contains(earlier) && chain.Count < 50; )
        {
            chain.Add(earlier);
            earlier = await db.Marks.AsNoTracking().Where(each => each.Id == earlier).Select(each => each.Replaces).FirstOrDefaultAsync(ct);
        }
        var steps = await db.Steps.AsNoTracking().Where(step => chain.Contains(step.ObjectId)).OrderByDescending(step => step.Position).ToListAsync(ct);
        var replacedById = await db
            .Marks.AsNoTracking()
            .Where(each => each.Replaces == mark.Id && each.State != MarkState.Refused && each.State != MarkState.Withdrawn)
            .OrderByDescending(each => each.Position)
            .ThenByDescending(each => each.MadeAt)
            .Select(each => each.Id)
            .FirstOrDefaultAsync(ct);
        return new MarkFile(
            MarkView.Of(mark, await workflow.NextActions(mark, ct)),
            [.. (await files.Find([.. mark.FileIds], ct)).Select(file => new FileLine(file.Id, file.Name, file.Type, file.Size))],
            [.. steps.Select(step => new StepView(step.Id, step.At, step.PersonName, step.Post, step.Kind, step.Title, step.Reason))],
            replacedById,
            await workflow.ReadProgress(mark, ct)
        );
    }
}
