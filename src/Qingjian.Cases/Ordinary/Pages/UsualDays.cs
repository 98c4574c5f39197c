using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>How long the stages of a case usually take: the median of the cases of the caller's area that were decided within a year.</summary>
internal static class UsualDays
{
    // Fewer cases are too few to show what is usual.
    private const int MinCases = 3;
    private const int MaxCases = 60;

    private static readonly CaseState[] DecidedStates =
    [
        CaseState.Decided,
        CaseState.Served,
        CaseState.InExecution,
        CaseState.Demanded,
        CaseState.Court,
        CaseState.NoPenalty,
        CaseState.Closed,
    ];

    /// <summary>Days by the name of the stage; a stage that too few cases went through is left out.</summary>
    public static Task<IReadOnlyDictionary<string, int>> Load(MattersDb db, CancellationToken ct) => db.Shared("usual days", () => Read(db, ct), ct);

    private static async Task<IReadOnlyDictionary<string, int>> Read(MattersDb db, CancellationToken ct)
    {
        var since = db.Now.AddYears(-1);
        var files = await db.Set<Case>()
            .AsNoTracking()
            .Where(caseFile => DecidedStates.Contains(caseFile.State) && caseFile.CreatedAt > since && caseFile.ImportedOn == null)
            .OrderByDescending(caseFile => caseFile.CreatedAt)
            .Take(MaxCases)
            .ToListAsync(ct);
        if (files.Count < MinCases)
            return new Dictionary<string, int>();
        var ids = files.Select(caseFile => caseFile.Id).ToList();
        var statementDueDays = (
            await db.Set<DeadlineInstance>().AsNoTracking().Where(clock => clock.Key == "statement" && ids.Contains(clock.OwnerId)).ToListAsync(ct)
        ).ToLookup(clock => clock.OwnerId, clock => clock.DueOn);
        return files
            .Where(caseFile => caseFile is { Decision: not null, Undone: [] })
            .SelectMany(caseFile => Procedure.MeasureStageDays(caseFile, statementDueDays[caseFile.Id].LastOrDefault()))
            .GroupBy(each => each.Stage, each => each.Days)
            .Where(each => each.Count() >= MinCases)
            .ToDictionary(each => each.Key, each => each.Order().ElementAt(each.Count() / 2));
    }
}
