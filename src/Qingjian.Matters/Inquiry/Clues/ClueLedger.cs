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

    private sealed record Counted(string SourceCode, string? SourceSubcode, ClueState State, int Count);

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
                .Select(of => new Row(
                    of.Key.SourceCode,
                    of.Key.SourceSubcode,
                    names.Words(of.Key.SourceCode, of.Key.SourceSubcode),
                    of.Sum(each => each.Count),
                    Sum(of, ClueState.Confirmed, ClueState.Filed, ClueState.Punished),
                    Sum(of, ClueState.Unfounded, ClueState.NotFiled),
                    Sum(of, ClueState.Registered, ClueState.Verified, ClueState.Inspecting),
                    Sum(of, ClueState.Dismissed, ClueState.Transferred),
                    visited.Where(each => (each.SourceCode, each.SourceSubcode) == of.Key).Sum(each => each.Count)
                ))
                .OrderByDescending(row => row.Clues)
                .ToList()
        );

        Task<List<Counted>> Count(IQueryable<Clue> some) =>
            some.GroupBy(clue => new
                {
                    clue.SourceCode,
                    clue.SourceSubcode,
                    clue.State,
                })
                .Select(of => new Counted(of.Key.SourceCode, of.Key.SourceSubcode, of.Key.State, of.Count()))
                .ToListAsync(ct);

        static int Sum(IEnumerable<Counted> of, params ClueState[] states) => of.Where(each => states.Contains(each.State)).Sum(each => each.Count);
    }
}
