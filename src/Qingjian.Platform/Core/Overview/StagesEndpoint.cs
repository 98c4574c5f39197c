using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Overview;

/// <summary>督办、线索和案件: how many reached each step in the last 90 days, how long each step takes, and what is waiting.</summary>
internal static class StagesEndpoint
{
    private const int Days = 90;

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/overview/stages", Handle).Requires(Permission.SignedIn).WithTags("overview").WithSummary("从督办到处罚各环节的数量");

    private static async Task<Ok<IReadOnlyList<Stage>>> Handle(IEnumerable<IStageSource> sources, PlatformDb db, CancellationToken ct, string? division = null)
    {
        var today = db.Today;
        var span = new StageSpan(today.AddDays(1 - Days), today);
        var stages = new List<Stage>();
        foreach (var source in sources)
            stages.AddRange(await db.Shared($"{source.GetType()} {division}", () => source.Read(division, span, ct), ct));
        return TypedResults.Ok<IReadOnlyList<Stage>>([.. stages.Where(stage => db.Caller.May(stage.Needs)).OrderBy(stage => stage.Order)]);
    }
}
