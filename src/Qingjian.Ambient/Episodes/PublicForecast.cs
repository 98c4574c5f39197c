using Qingjian.Ambient.Forecasts;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Episodes;

/// <summary>What anybody may know: the warnings that are approved and not over, and the official forecasts. It names no person and no enterprise.</summary>
internal static class PublicForecast
{
    internal sealed record Warning(string AreaName, ControlLevel Level, DateTimeOffset FromAt, DateTimeOffset UntilAt, string Advice);

    internal sealed record Outlook(IReadOnlyList<Warning> Warnings, IReadOnlyList<OfficialOutlook.Area> Official);

    public static async Task<Ok<Outlook>> Handle(IServiceScopeFactory scopes, LawTable<WarningLevels> law, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<AmbientDb>();
        var now = db.Now;
        var running = await db
            .Episodes.Where(each => each.State == EpisodeState.Running && each.UntilAt > now)
            .OrderBy(each => each.Division)
            .Select(each => new Warning(each.AreaName, each.Level, each.FromAt, each.UntilAt, ""))
            .ToListAsync(ct);
        var official = await scope.ServiceProvider.GetRequiredService<OfficialOutlook>().LoadCurrent(ct);
        var steps = law.On(db.Today).Body.Levels;
        return TypedResults.Ok(
            new Outlook(
                running.ConvertAll(warning => warning with { Advice = steps.FirstOrDefault(step => step.Level == warning.Level)?.Say ?? "" }),
                official.ConvertAll(area => area with { Level = null })
            )
        );
    }
}
