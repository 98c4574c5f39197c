namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>线索台账: how useful each source of clues is, measured by how many clues were confirmed and how many visits they took.</summary>
internal static class ClueLedger
{
    /// <param name="Found">Found true, or filed.</param>
    /// <param name="None">Looked into, and nothing was found.</param>
    /// <param name="Open">Clues whose result is not known yet.</param>
    /// <param name="Aside">Dismissed without a visit, or handed on.</param>
    /// <param name="Visits">Visits made for them.</param>
    internal sealed record Row(string Code, string? Subcode, string Name, int Clues, int Found, int None, int Open, int Aside, int Visits);

    private sealed record StateCount(string SourceCode, string? SourceSubcode, ClueState State, int Count);

    public static void Map(RouteGroupBuilder clues) => clues.MapGet("/ledger", Handle).Requires(Permission.ReadClues).WithSummary("线索台账");

    private static async Task<Ok<List<Row>>> Handle([AsParameters] ListQuery query, MattersDb db, InquiryLaw law, CancellationToken ct)
    {
        var clues = db.Clues.AsNoTracking().InDivision(query.Division).Between(query, clue => clue.RegisteredAt);
        var counts = await Count(clues);
        var visited = await Count(clues.Where(clue => db.Tasks.Any(task => task.Id == clue.TaskId && task.ArrivedAt != null)));
        var names = law.Sources(db.Today);
        return TypedResults.Ok(
            counts
                .GroupBy(each => (each.SourceCode, each.SourceSubcode))
                .Select(grouped => new Row(
                    grouped.Key.SourceCode,
                    grouped.Key.SourceSubcode,
                    names.DescribeSource(grouped.Key.SourceCode, grouped.Key.SourceSubcode),
                    grouped.Sum(each => each.Count),
                    SumStates(grouped, ClueState.Confirmed, ClueState.Filed, ClueState.Punished),
                    SumStates(grouped, ClueState.Unfounded, ClueState.NotFiled),
                    SumStates(grouped, ClueState.Registered, ClueState.Verified, ClueState.Inspecting),
                    SumStates(grouped, ClueState.Dismissed, ClueState.Transferred),
                    visited.Where(each => (each.SourceCode, each.SourceSubcode) == grouped.Key).Sum(each => each.Count)
                ))
                .OrderByDescending(row => row.Clues)
                .ToList()
        );

        Task<List<StateCount>> Count(IQueryable<Clue> clueQuery) =>
            clueQuery
                .GroupBy(clue => new
                {
                    clue.SourceCode,
                    clue.SourceSubcode,
                    clue.State,
                })
                .Select(grouped => new StateCount(grouped.Key.SourceCode, grouped.Key.SourceSubcode, grouped.Key.State, grouped.Count()))
                .ToListAsync(ct);

        static int SumStates(IEnumerable<StateCount> grouped, params ClueState[] states) =>
            grouped.Where(each => states.Contains(each.State)).Sum(each => each.Count);
    }
}
