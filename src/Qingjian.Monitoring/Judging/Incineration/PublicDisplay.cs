using Qingjian.Judgement;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Incineration;

/// <summary>树: what a plant shows the public. Hour and day means with their limits and the furnace temperature, of furnaces that are set to be shown; nothing
/// else is disclosed. Computed at most once a minute, so that the public cannot overload the server.</summary>
internal sealed class PublicDisplay(IServiceScopeFactory scopes, TimeProvider clock)
{
    private readonly MinuteCache<PublicPlant?> plants = new(clock);
    private readonly MinuteCache<IReadOnlyList<PublicName>> names = new(clock);

    internal sealed record PublicName(string Id, string Name, string Division);

    internal sealed record PublicFactor(
        string Name,
        string Unit,
        decimal? HourMean,
        DateTimeOffset? HourAt,
        string? HourLimit,
        decimal? DayMean,
        decimal? Yesterday,
        string? DayLimit
    );

    internal sealed record PublicFurnace(
        string Name,
        string Condition,
        decimal? Celsius,
        DateTimeOffset? CelsiusAt,
        decimal Threshold,
        IReadOnlyList<PublicFactor> Factors
    );

    internal sealed record PublicPlant(string Id, string Name, string Division, DateTimeOffset At, IReadOnlyList<PublicFurnace> Furnaces);

    public static void Map(RouteGroupBuilder incineration)
    {
        incineration.MapGet("/", (PublicDisplay display, CancellationToken ct) => display.ListNames(ct)).Open().WithSummary("列出公开数据的垃圾焚烧厂");
        incineration
            .MapGet("/{id}", (string id, PublicDisplay display, CancellationToken ct) => display.GetPlant(id, ct))
            .Open()
            .WithSummary("垃圾焚烧厂的公开数据");
    }

    private async Task<Ok<IReadOnlyList<PublicName>>> ListNames(CancellationToken ct) => TypedResults.Ok(await names.GetOrCompute(() => LoadNames(ct), ct));

    private async Task<IReadOnlyList<PublicName>> LoadNames(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var (sources, book, divisions) = (
            scope.ServiceProvider.GetRequiredService<ISources>(),
            scope.ServiceProvider.GetRequiredService<Rulebook>(),
            scope.ServiceProvider.GetRequiredService<IDivisions>()
        );
        var day = BeijingTime.DayOf(clock.GetUtcNow());
        return
        [
            .. (await sources.DutiesOf(await sources.OutletsUnder(standard => book.MarksOn([standard], day)?.Incineration is not null, ct), day, ct))
                .Values.Where(duty => book.MarksOn([.. duty.Standards.Select(standard => standard.StandardNo)], day)?.Incineration is not null)
                .Select(duty => new PublicName(duty.Outlet.EnterpriseId, duty.Outlet.EnterpriseName, divisions.NameOf(duty.Outlet.Division)))
                .DistinctBy(name => name.Id)
                .OrderBy(name => name.Name, StringComparer.Ordinal),
        ];
    }

    // Only plants on the list are looked up and cached, so any other id costs nothing.
    private async Task<Outcome<PublicPlant>> GetPlant(string id, CancellationToken ct) =>
        (await names.GetOrCompute(() => LoadNames(ct), ct)).Any(name => name.Id == id)
        && await plants.GetOrCompute(id, () => LoadPlant(id, clock.GetUtcNow(), ct), ct) is { } plant
            ? plant
            : Refusal.NotFound;

    private async Task<PublicPlant?> LoadPlant(string id, DateTimeOffset now, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var watch = scope.ServiceProvider.GetRequiredService<WatchPlant>();
        var day = BeijingTime.DayOf(now);
        if (await watch.BuildPlantView(id, day, ct) is not { } today)
            return null;
        var yesterday = await watch.BuildPlantView(id, day.AddDays(-1), ct);
        return new(
            today.EnterpriseId,
            today.EnterpriseName,
            today.DivisionName,
            now,
            [
                .. today
                    .Furnaces.Where(furnace => furnace.Shown)
                    .Select(furnace => new PublicFurnace(
                        furnace.Name,
                        furnace.Condition,
                        furnace.Celsius,
                        furnace.CelsiusAt,
                        furnace.Threshold,
                        [
                            .. furnace.Pollutants.Select(factor => new PublicFactor(
                                factor.Name,
                                factor.Unit,
                                factor.HourMean,
                                factor.HourAt,
                                factor.HourLimit,
                                factor.DayMean,
                                yesterday
                                    ?.Furnaces.FirstOrDefault(other => other.OutletId == furnace.OutletId)
                                    ?.Pollutants.FirstOrDefault(other => other.Code == factor.Code)
                                    ?.DayMean,
                                factor.DayLimit
                            )),
                        ]
                    )),
            ]
        );
    }
}
