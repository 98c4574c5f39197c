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
            .QueryRuns(new ListQuery(), new(), db)
            .InDivision(division)
            .Where(ListRuns.Counted)
            .OrderByDescending(run => run.BegunAt)
            .Select(run => new ScoredRun(run.PersonId, run.Name, run.BaseId, run.BaseName, run.SceneId, run.Title, run.Score))
            .ToListAsync(ct);
        var divisionFilter = string.IsNullOrEmpty(division) ? "" : $"&division={Uri.EscapeDataString(division)}";
        return TypedResults.Ok(
            new Means(
                AverageBy("person", run => run.PersonId, run => run.Name),
                AverageBy("base", run => run.BaseId, run => run.BaseName),
                AverageBy("scene", run => run.SceneId, run => run.Title)
            )
        );

        List<Mean> AverageBy(string filter, Func<ScoredRun, string?> key, Func<ScoredRun, string?> name) =>
            [
                .. from same in runs.GroupBy(key)
                where same.Key is not null
                let score = same.Average(run => run.Score)!.Value.RoundTo(1)
                orderby score descending, same.Count() descending
                select new Mean(
                    name(same.First())!,
                    score,
                    new(
                        "实训",
                        same.Count(),
                        "次",
                        "每人每个场景第一次完成的实训；重练的不计。",
                        $"/scene-runs?{filter}={same.Key}&state=counted{divisionFilter}"
                    )
                ),
            ];
    }

    private sealed record ScoredRun(string PersonId, string Name, string? BaseId, string? BaseName, string SceneId, string Title, int? Score);
}
