using Qingjian.Ambient.Episodes.Plan;

namespace Qingjian.Ambient.Episodes;

/// <summary>Shows which enterprises in the caller's area complied with an episode's orders, and the estimated emissions saved.</summary>
internal static class ShowEffect
{
    private const int BaselineDays = 14;

    private static readonly (string Code, string Name, Func<AirMasses, decimal?> Of)[] Pollutants =
    [
        ("a34013", "颗粒物", masses => masses.Dust),
        ("a21026", "二氧化硫", masses => masses.Sulphur),
        ("a21002", "氮氧化物", masses => masses.Nitrogen),
        ("a24088", "VOCs", masses => masses.Organics),
    ];

    internal sealed record Stage(ControlLevel Level, DateTimeOffset From, DateTimeOffset To, int Stopped, int Limited);

    /// <param name="Usual">The kilograms that would have been emitted at the baseline's mean rate.</param>
    internal sealed record Plant(string EnterpriseId, string EnterpriseName, decimal Usual, decimal Emitted);

    /// <param name="Planned">The kilograms saved so far according to the plan, if every enterprise had complied.</param>
    /// <param name="Plants">The plants whose stacks measure this pollutant.</param>
    internal sealed record Pollutant(string Name, decimal? Planned, IReadOnlyList<Plant> Plants);

    /// <param name="ForecastId">The stored forecast of the former model that it was proposed on.</param>
    internal sealed record Effect(
        IReadOnlyList<Stage> Stages,
        IReadOnlyList<ControlCompliance> Orders,
        int BaselineDays,
        IReadOnlyList<Pollutant> Pollutants,
        string? ForecastId
    );

    public static async Task<Outcome<Effect>> Handle(
        [ById<AmbientDb>] Episode episode,
        AmbientDb db,
        IControlResults results,
        IEmissionChanges emissions,
        CancellationToken ct
    )
    {
        var (now, firstDay) = (db.Now, BeijingTime.DayOf(episode.FromAt));
        var stages = episode
            .Stages.Where(stage => stage.To > stage.From)
            .Select(stage => stage with { Cuts = [.. stage.Cuts.Where(cut => cut.Order.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal))] })
            .ToList();
        var names = stages
            .SelectMany(stage => stage.Cuts)
            .DistinctBy(cut => cut.Order.EnterpriseId)
            .ToDictionary(cut => cut.Order.EnterpriseId, cut => cut.Order.EnterpriseName);
        var planned = AirMasses.Sum(stages.SelectMany(stage => stage.Cuts.Select(cut => cut.Saves.Times(DaysSoFar(stage, now)))));
        var changes = await emissions.ListChanges(
            [.. names.Keys],
            [.. Pollutants.Select(each => each.Code)],
            firstDay.AddDays(-BaselineDays),
            episode.FromAt,
            episode.UntilAt < now ? episode.UntilAt : now,
            ct
        );
        var plants = changes
            .OrderByDescending(change => change.Usual)
            .ToLookup(
                change => change.Factor,
                change => new Plant(change.EnterpriseId, names[change.EnterpriseId], Math.Round(change.Usual, 1), Math.Round(change.Emitted, 1))
            );
        return new Effect(
            stages.ConvertAll(stage => new Stage(
                stage.Level,
                stage.From,
                stage.To,
                stage.Cuts.Count(cut => cut.Order.Percent == EmissionCut.Stop),
                stage.Cuts.Count(cut => cut.Order.Percent != EmissionCut.Stop)
            )),
            await results.ListResults(stages.ConvertAll(stage => stage.Id), ct),
            BaselineDays,
            [.. Pollutants.Select(each => new Pollutant(each.Name, each.Of(planned), [.. plants[each.Code]]))],
            episode.ForecastId
        );
    }

    private static decimal DaysSoFar(EpisodeStage stage, DateTimeOffset now) =>
        Math.Max(0, ((stage.To < now ? stage.To : now) - stage.From).TotalDays.ToDecimal());
}
