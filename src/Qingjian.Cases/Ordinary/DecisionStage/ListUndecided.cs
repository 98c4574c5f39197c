using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>For the workbench: filed cases without a decision, the one whose time ends first on top.</summary>
internal static class ListUndecided
{
    private const int MaxLines = 200;

    /// <param name="DueOn">The last day to decide; where none runs, the first statutory limit that the bureau has to keep.</param>
    internal sealed record Line(string Id, string Party, string Cause, string Stage, IReadOnlyList<string> Officers, DateOnly? FiledOn, DateOnly? DueOn);

    internal sealed record Undecided(IReadOnlyList<Line> Items, int Total);

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/workbench/cases", Handle).WithTags("工作台").Requires(Permission.ReadCases).WithSummary("已立案、还没有作出决定的案件");

    private static async Task<Ok<Undecided>> Handle(MattersDb db, CancellationToken ct, bool mine = false)
    {
        var decisionClocks = db.Set<DeadlineInstance>().Where(clock => clock.OwnerType == "case" && clock.Key == "decision" && clock.DoneOn == null);
        var undecided = db.Set<Case>()
            .AsNoTracking()
            .Where(caseFile => CaseStateMachine.Undecided.Contains(caseFile.State))
            .Select(caseFile => new
            {
                caseFile.Id,
                caseFile.Title,
                caseFile.CauseName,
                caseFile.State,
                caseFile.Roles,
                caseFile.FiledOn,
                DueOn = decisionClocks.Where(clock => clock.OwnerId == caseFile.Id).Min(clock => clock.DueOn) ?? caseFile.WorkDueOn,
                caseFile.Party,
            });
        var rows = await db.Shared("undecided cases", () => undecided.ToListAsync(ct), ct);
        var lines = (
            from row in rows
            let officers = row.Roles.FindAll(role => role.Role == CaseRoleKind.Investigator)
            where !mine || officers.Exists(role => db.Caller.Is(role.PersonId))
            orderby row.DueOn ?? DateOnly.MaxValue, row.Title
            select new Line(row.Id, row.Party.Name, row.CauseName, row.State.InChinese(), officers.ConvertAll(role => role.Name), row.FiledOn, row.DueOn)
        ).ToList();
        return TypedResults.Ok(new Undecided([.. lines.Take(MaxLines)], lines.Count));
    }
}
