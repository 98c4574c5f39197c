using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Quality;

/// <summary>Public air and river quality, from the sites that count. Computed at most once a minute, so that the public cannot overload the program.</summary>
internal sealed class PublicQuality(IServiceScopeFactory scopes, TimeProvider clock, AirEvaluation air, WaterEvaluation water, QualityLaw law)
{
    private readonly MinuteCache<Answer> cache = new(clock);

    internal sealed record Air(
        AirPlace Area,
        IReadOnlyList<AirPlace> Counties,
        IReadOnlyList<AirPlace> Stations,
        IReadOnlyList<SiteFactor> Factors,
        IReadOnlyList<QualityGrade> Grades,
        IReadOnlyList<HealthAdvice> Advice
    );

    /// <param name="Month">Name of the last month that has ended.</param>
    internal sealed record Water(string Month, IReadOnlyList<SectionNow> Sections, IReadOnlyList<QualityGrade> Grades);

    /// <param name="At">When this was put together.</param>
    internal sealed record Answer(DateTimeOffset At, Air Air, Water Water);

    public static void Map(RouteGroupBuilder quality) =>
        quality.MapGet("/", (PublicQuality all, CancellationToken ct) => all.Read(ct)).Open().WithSummary("公开的空气和水环境质量");

    private async Task<Ok<Answer>> Read(CancellationToken ct) => TypedResults.Ok(await cache.GetOrCompute(() => BuildAnswer(ct), ct));

    private async Task<Answer> BuildAnswer(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var (request, rivers) = (scope.ServiceProvider, scope.ServiceProvider.GetRequiredService<RiverSections>());
        var (area, today) = (await request.GetRequiredService<QualityAreas>().LoadCallerArea(ct), rivers.Today);
        var currentAir = await request
            .GetRequiredService<AirHours>()
            .LoadCurrent(area with { Sites = [.. area.Sites.Where(site => site.Purposes.IsEvaluated(today))] }, ct);
        return new(
            clock.GetUtcNow(),
            new(
                currentAir.Area,
                currentAir.Counties,
                [.. currentAir.Stations.Select(each => each.Place)],
                air.Factors(today),
                air.Grades(today),
                law.Rules(today).Body.Advice
            ),
            new(rivers.LastMonth.Name, [.. (await rivers.LoadCurrent(area.Sections, ct)).Select(each => each.Now)], water.Grades(today))
        );
    }
}
