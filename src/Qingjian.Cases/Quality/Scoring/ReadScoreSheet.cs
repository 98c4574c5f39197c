using Qingjian.Cases.Quality.Checks;

namespace Qingjian.Cases.Quality.Scoring;

/// <summary>The sheet by which one file is scored, with the material beside each item.</summary>
internal static class ReadScoreSheet
{
    /// <param name="Source">Title and number of the rules.</param>
    /// <param name="Items">Those of its kind of file.</param>
    /// <param name="Deductions">Basic deductions.</param>
    /// <param name="Defects">Every fatal defect.</param>
    /// <param name="Found">Those that the rules see in this file.</param>
    internal sealed record View(
        string Source,
        IReadOnlyList<ItemOnFile> Items,
        IReadOnlyList<BasicDeduction> Deductions,
        IReadOnlyList<FatalDefect> Defects,
        IReadOnlyList<DefectFound> Found
    );

    public static void Map(RouteGroupBuilder reviews) => reviews.MapGet("/{id}/sheet", Handle).Requires(Permission.ReadCases).WithSummary("案卷评查的评分表");

    private static async Task<Outcome<View>> Handle(string id, MattersDb db, FileReader reader, ScoringLaw law, CancellationToken ct)
    {
        if (
            await db.Set<FileReview>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } review
            || await reader.Read(review.CaseId, ct) is not { } file
        )
            return Refusal.NotFound;
        var rules = law.On(BeijingTime.DayOf(review.DrawnAt));
        return new View(
            $"{rules.Title}，{rules.Document}",
            ItemOnFile.Of(rules.Body.SheetOf(review.Kind), file),
            rules.Body.Deductions,
            rules.Body.Defects,
            FatalDefects.FindAll(file)
        );
    }
}
