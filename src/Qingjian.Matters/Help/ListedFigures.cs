using Qingjian.Matters.Help.Requests;
using Qingjian.Matters.Inquiry.OffSite;

namespace Qingjian.Matters.Help;

/// <summary>This year's figures for the enterprises that are on the positive list (监督执法正面清单) today.</summary>
internal static class ListedFigures
{
    /// <param name="Firms">The number of enterprises on the list.</param>
    /// <param name="OffSite">Checks without a visit that were begun.</param>
    /// <param name="Services">Questions answered and visits of help held.</param>
    internal sealed record View(int Firms, int OffSite, int Services);

    public static async Task<Ok<View>> Handle(MattersDb db, IListings listings, CancellationToken ct)
    {
        var firms = (await listings.ListCurrent(ct)).Where(lists => lists.Any(list => list.ExemptsFromVisit)).Select(lists => lists.Key).ToList();
        var since = BeijingTime.StartOf(new(db.Today.Year, 1, 1));
        return TypedResults.Ok(
            new View(
                firms.Count,
                await db.Set<RemoteCheck>().CountAsync(check => firms.Contains(check.EnterpriseId) && check.BegunAt >= since, ct),
                await db.Set<HelpRequest>()
                    .CountAsync(
                        help =>
                            firms.Contains(help.EnterpriseId) && help.AskedAt >= since && (help.State == HelpState.Answered || help.State == HelpState.Held),
                        ct
                    )
            )
        );
    }
}
