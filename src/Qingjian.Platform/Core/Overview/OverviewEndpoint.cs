using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Overview;

/// <summary>总览: the figures of every module that the caller's post may see, each with a link to its rows.</summary>
internal static class OverviewEndpoint
{
    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/overview", Handle).Requires(Permission.SignedIn).WithTags("overview").WithSummary("总览");

    private static async Task<Ok<Overview>> Handle(
        IEnumerable<IOverviewSource> sources,
        CallerContext caller,
        TimeProvider clock,
        CancellationToken ct,
        string? division = null
    )
    {
        var area = string.IsNullOrEmpty(division) ? "" : DivisionScope.Prefix(division);
        var cards = new List<OverviewCard>();
        foreach (var source in sources.OrderBy(s => s.Order))
            cards.AddRange(await source.Read(area, ct));
        var shown = cards.Where(card => caller.Current.May(card.Needs));
        if (area.Length > 0)
            shown = shown.Select(card =>
                card with
                {
                    Path = $"{card.Path}{(card.Path.Contains('?', StringComparison.Ordinal) ? '&' : '?')}division={division}",
                }
            );
        return TypedResults.Ok(new Overview([.. shown], clock.GetUtcNow()));
    }

    /// <param name="Cards">The numbers.</param>
    /// <param name="AsOf">When they were counted.</param>
    internal sealed record Overview(IReadOnlyList<OverviewCard> Cards, DateTimeOffset AsOf);
}
