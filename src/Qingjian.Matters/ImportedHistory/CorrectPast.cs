namespace Qingjian.Matters.ImportedHistory;

/// <summary>Shows the original cells of one imported row, and corrects or withdraws the row.</summary>
internal static class CorrectPast
{
    /// <param name="Title">Heading of the column.</param>
    /// <param name="Offers">Values to choose from; often none.</param>
    /// <param name="Wide">Whether the cell holds long text.</param>
    internal sealed record Cell(string Title, string Hint, bool Required, IReadOnlyList<string> Offers, bool Wide, string Text);

    /// <param name="MayChange">Whether the caller's post may import this kind.</param>
    /// <param name="Blocked">Why the row can no longer be corrected or withdrawn; null while it can.</param>
    internal sealed record View(ListPast.Row Row, long Version, IReadOnlyList<Cell> Cells, bool MayChange, string? Blocked);

    /// <param name="Cells">The whole row, by the headings of its columns.</param>
    internal sealed record Correction(long Version, IReadOnlyDictionary<string, string> Cells, [FormField("更正的理由", MaxLength = 200)] string Reason);

    internal sealed record Removal([FormField("撤回的理由", MaxLength = 200)] string Reason);

    public static void Map(RouteGroupBuilder past)
    {
        past.MapGet("/{id}", Show).Requires(Permission.ReadCases).WithSummary("查看一条历史数据导入时的内容");
        past.MapPost("/{id}/correct", Correct).Requires(Permission.Publish).WithSummary("更正一条历史数据");
        past.MapPost("/{id}/remove", Remove).Requires(Permission.Publish).WithSummary("撤回一条历史数据");
    }

    private static async Task<Outcome<View>> Show([ById<MattersDb>] BroughtIn row, MattersDb db, IEnumerable<IPastImport> kinds, CancellationToken ct)
    {
        var kind = kinds.ForRow(row);
        var cells = (await kind.Columns(ct)).Select(column => new Cell(
            column.Title,
            column.Hint,
            column.Required,
            column.Choices ?? column.Offers,
            column.Width >= 40,
            row.Cells.GetValueOrDefault(column.Title, "")
        ));
        return new View(ListPast.View(row, kinds), row.Version, [.. cells], db.Caller.May(kind.Duty), (await kind.CheckNotWorkedOn(row.Id, ct))?.Message);
    }

    private static Task<Refusal?> Correct(string id, Correction correction, MattersDb db, IEnumerable<IPastImport> kinds, CancellationToken ct) =>
        ApplyChange(
            id,
            FormFields.Validate(correction),
            (kind, row) =>
            {
                db.ExpectVersion(row, correction.Version);
                db.Entry(row).Property(each => each.Cells).IsModified = true;
                return kind.Correct(row, correction.Cells, correction.Reason.Trim(), ct);
            },
            db,
            kinds,
            ct
        );

    private static Task<Refusal?> Remove(string id, Removal removal, MattersDb db, IEnumerable<IPastImport> kinds, CancellationToken ct) =>
        ApplyChange(id, FormFields.Validate(removal), (kind, row) => kind.Remove(row, removal.Reason.Trim(), ct), db, kinds, ct);

    private static async Task<Refusal?> ApplyChange(
        string id,
        Refusal? validationRefusal,
        Func<IPastImport, BroughtIn, Task<Refusal?>> change,
        MattersDb db,
        IEnumerable<IPastImport> kinds,
        CancellationToken ct
    )
    {
        if (await db.Set<BroughtIn>().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } row)
            return Refusal.NotFound;
        var kind = kinds.ForRow(row);
        db.SwitchToPostThat(post => post.May(kind.Duty));
        if (!db.Caller.May(kind.Duty))
            return Refusal.Of("no-duty", $"当前岗位“{db.Caller.PostTitle}”不能改动{kind.Name}，请换用有导入权限的岗位。").WithStatus(403);
        return (validationRefusal ?? await change(kind, row));
    }
}
