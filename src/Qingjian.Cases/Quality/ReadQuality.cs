using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Cases.Quality.Checks;
using Qingjian.Cases.Quality.Scoring;

namespace Qingjian.Cases.Quality;

/// <summary>What the page of a case shows of the quality of its file.</summary>
internal static class ReadQuality
{
    /// <param name="Completeness">What it still lacks.</param>
    /// <param name="Elements">What it has to prove, and by what.</param>
    /// <param name="Defects">Fatal defects that the rules see.</param>
    /// <param name="Systems">The three systems.</param>
    /// <param name="Reviews">Its scorings, newest first.</param>
    internal sealed record View(
        Completeness Completeness,
        IReadOnlyList<ElementProof> Elements,
        IReadOnlyList<DefectFound> Defects,
        IReadOnlyList<SystemKept> Systems,
        IReadOnlyList<ListFileReviews.Row> Reviews
    );

    public static void Map(RouteGroupBuilder cases) => cases.MapGet("/{id}/quality", Handle).Requires(Permission.ReadCases).WithSummary("案件的案卷质量");

    private static async Task<Outcome<View>> Handle(string id, FileReader reader, MattersDb db, CancellationToken ct)
    {
        if (await reader.Read(id, ct) is not { } file)
            return Refusal.NotFound;
        var reviews = await db.Set<FileReview>()
            .AsNoTracking()
            .Where(review => review.CaseId == id)
            .OrderByDescending(review => review.DrawnAt)
            .ToListAsync(ct);
        return new View(
            Completeness.Of(file),
            file.Elements,
            FatalDefects.FindAll(file),
            ThreeSystems.AssessAll(file),
            reviews.ConvertAll(ListFileReviews.Row.Of)
        );
    }
}
