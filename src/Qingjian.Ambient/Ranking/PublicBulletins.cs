namespace Qingjian.Ambient.Ranking;

/// <summary>Issued bulletins for everybody, as they were signed.</summary>
internal static class PublicBulletins
{
    private const int Listed = 200;

    internal sealed record Row(string Id, string Title, string Number, bool Withdrawn);

    /// <param name="Figures">Null once it is withdrawn.</param>
    internal sealed record Whole(
        string Id,
        string Title,
        string Number,
        string Agency,
        DateTimeOffset IssuedAt,
        string? WithdrawnReason,
        string Remarks,
        RankSheet? Figures
    );

    public static void Map(RouteGroupBuilder bulletins)
    {
        bulletins.MapGet("/", List).Open().WithSummary("列出公开的环境质量通报");
        bulletins.MapGet("/{id}", Read).Open().WithSummary("环境质量通报全文");
        bulletins.MapGet("/{id}/docx", Docx).Open().WithSummary("下载环境质量通报（Word）");
    }

    private static async Task<Ok<List<Row>>> List(AmbientDb db, CancellationToken ct) =>
        TypedResults.Ok(
            await Published(db)
                .OrderByDescending(b => b.IssuedAt)
                .Take(Listed)
                .Select(b => new Row(b.Id, b.Title, b.Number!, b.State == QualityBulletinState.Withdrawn))
                .ToListAsync(ct)
        );

    private static async Task<Outcome<Whole>> Read(string id, AmbientDb db, CancellationToken ct)
    {
        if (await Published(db).FirstOrDefaultAsync(each => each.Id == id, ct) is not { } b)
            return Refusal.NotFound;
        var whole = new Whole(b.Id, b.Title, b.Number!, b.Agency!, b.IssuedAt!.Value, b.WithdrawnReason, "", null);
        return b.State == QualityBulletinState.Issued ? whole with { Remarks = b.Remarks, Figures = b.Figures } : whole;
    }

    private static async Task<Outcome<FileContentHttpResult>> Docx(string id, AmbientDb db, CancellationToken ct)
    {
        var found =
            from b in Published(db)
            where b.Id == id && b.State == QualityBulletinState.Issued
            join kept in db.Set<PaperFile>() on b.PaperId equals kept.PaperId
            select new { b.Title, kept.Docx };
        return await found.FirstOrDefaultAsync(ct) is { } paper
            ? TypedResults.File(paper.Docx, ReadPaper.DocxType, $"{paper.Title}.docx")
            : Refusal.NotFound;
    }

    private static IQueryable<QualityBulletin> Published(AmbientDb db) =>
        db.Set<QualityBulletin>().IgnoreQueryFilters().AsNoTracking().Where(b => b.IssuedAt != null);
}
