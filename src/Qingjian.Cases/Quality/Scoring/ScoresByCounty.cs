using Qingjian.Cases.Quality.Statistics;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Cases.Quality.Scoring;

/// <summary>The results of 案卷评查: of the whole area, then by county. Of one round, or of the files drawn in some days.</summary>
internal static class ScoresByCounty
{
    /// <param name="Name">Of the area.</param>
    /// <param name="Mean">The mean score of the scored files, zeros included; null if no file is scored.</param>
    /// <param name="Drawn">Files drawn.</param>
    /// <param name="Marked">Those with a score.</param>
    /// <param name="Fatal">Those with a fatal defect.</param>
    internal sealed record Row(string Name, decimal? Mean, Figure Drawn, Figure Marked, Figure Fatal);

    private sealed record Count(string Division, int? Hundredths, int Files);

    public static void Map(RouteGroupBuilder reviews) => reviews.MapGet("/results", Handle).Requires(Permission.ReadCases).WithSummary("各地区的案卷评查得分");

    private static async Task<Ok<List<Row>>> Handle([AsParameters] AreaAndDays asked, string? round, MattersDb db, IDivisions divisions, CancellationToken ct)
    {
        var counts = await ListFileReviews
            .QueryFiltered(db, asked.ToListQuery(), round)
            .GroupBy(each => new { each.Division, each.Hundredths })
            .Select(same => new Count(same.Key.Division, same.Key.Hundredths, same.Count()))
            .ToListAsync(ct);
        return TypedResults.Ok(
            asked.ByCounty(counts, count => count.Division, divisions, (name, area, countyCounts) => BuildRow(name, area, countyCounts, round))
        );
    }

    private static Row BuildRow(string name, AreaAndDays area, IReadOnlyList<Count> counts, string? round)
    {
        var scoredCount = counts.Where(count => count.Hundredths is not null).Sum(count => count.Files);
        return new(
            name,
            scoredCount == 0
                ? null
                : Math.Round(counts.Sum(count => (decimal)(count.Hundredths ?? 0) * count.Files) / scoredCount / 100, 2, MidpointRounding.AwayFromZero),
            new("抽取", counts.Sum(count => count.Files), "卷", "评查批次抽中的案卷", PathOf(null)),
            new("已评分", scoredCount, "卷", "已经评分的案卷，含仍在异议期的", PathOf("marked")),
            new("重大问题", counts.Where(count => count.Hundredths == 0).Sum(count => count.Files), "卷", "存在重大问题、评为0分的案卷", PathOf("fatal"))
        );

        string PathOf(string? state) => area.PathTo("/file-reviews", ("round", round), ("state", state));
    }
}
