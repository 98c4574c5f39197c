using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Hints;

/// <summary>The hints of a case with their working.</summary>
internal static class ReadCrimeHints
{
    public static void Map(RouteGroupBuilder cases) =>
        cases.MapGet("/{id}/crime-hints", Handle).Requires(Permission.ReadCases).WithSummary("案件涉嫌犯罪的提示");

    private static async Task<Outcome<CaseHints>> Handle(string id, MattersDb db, HintsOfCase hints, CancellationToken ct) =>
        await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } caseFile
            ? await hints.LoadHints(caseFile, ct)
            : Refusal.NotFound;
}
