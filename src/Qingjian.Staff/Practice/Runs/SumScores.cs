using Qingjian.Platform.Core.Overview;

namespace Qingjian.Staff.Practice.Runs;

/// <summary>Mean scores of the runs that count: by person, by base and by scene, the best first.</summary>
internal static class SumScores
{
    internal sealed record Mean(string Name, double Score, Figure Runs);

    internal sealed record Means(IReadOnlyList<Mean> People, IReadOnlyList<Mean> Bases, IReadOnlyList<Mean> Scenes);

    public static async Task<Ok<Means>> Handle(string? division, StaffDb db, CancellationToken ct)
    {
        var runs = await ListRuns
            .Found(new ListQuery(), new(), db)
            .InDivision(division)
            .Where(ListRuns.Counted)
            .OrderByDescending(run => run.BegunAt)
            .Select(run => new Scored(run.PersonId, run.Name, run.BaseId, run.BaseName, run.SceneId, run.Title, run.Score))
            .ToListAsync(ct);
        var area = string.IsNullOrEmpty(division) ? "" : $"&division={Uri.EscapeDataString(division)}";
        return TypedResults.Ok(
            new Means(
                By("person", run => run.PersonId, run => run.Name),
                By("base", run => run.BaseId, run => run.BaseName),
                By("scene", run => run.SceneId, run => run.Title)
            )
        );

        List<Mean> By(string filter, Func<Scored, string?> key, Func<Scored, string?> name) =>
            [
                .. from same in runs.GroupBy(key)
                where same.Key is not null
                let score = same.Average(run => run.Score)!.Value.RoundTo(1)
                orderby score descending, same.Count() descending
                select new Mean(
                    name(same.First())!,
                    score,
                    new("实训", same.Count(), "次", "每人每个场景第一次完成的实训；重练的不计。", $"/scene-runs?{filter}={same.Key}&state=counted{area}")
                ),
            ];
    }

    private sealed record Scored(string PersonId, string Name, string? BaseId, string? BaseName, string SceneId, string Title, int? Score);
}
