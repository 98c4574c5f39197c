namespace Qingjian.Matters.Rectification;

/// <summary>Proposes the next step for overdue problems, and begins the 回头看 that are due. It issues no paper.</summary>
[Job("问题清单逾期督促")]
internal sealed class WatchProblems(MattersDb db, Workflow<Problem> workflow, ProblemLaw law, IUnits units, Rulebook rules) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var (today, book) = (db.Today, await units.LoadBook(ct));
        var open = await db.Set<Problem>().AsNoTracking().Where(each => ProblemStateMachine.Open.Contains(each.State)).OrderBy(each => each.Id).ToListAsync(ct);
        await workflow.RunOnEach<RouteProblem, NamedUnit>(open.Where(each => FindNewUnit(each) is not null).Select(each => each.Id), FindNewUnit, ct);
        var steps = law.On(today);
        await workflow.RunOnEach<ProposeStep, ProposeStep.Due>(
            open.Where(each => IsDue(each, steps, today)).Select(each => each.Id),
            each => IsDue(each, steps, today) ? new() : null,
            ct
        );
        // The task has hours to be dispatched: begun on a day of rest, it would be overdue before anybody saw it.
        if (rules.Calendar.WorkdaysAfter(today.AddDays(-1), 1).Day != today)
            return;
        var due = await db.Set<Problem>()
            .Where(each => each.State == ProblemState.Closed && each.RecheckOn <= today && each.RecheckTaskId == null)
            .Select(each => each.Id)
            .ToListAsync(ct);
        await workflow.RunOnEach<LookBack, LookBack.Due>(due, _ => new(), ct);

        NamedUnit? FindNewUnit(Problem problem) =>
            book.Find(problem.Owner, problem.Division) is { } unit && problem.GetFollowingDivision(unit) != problem.FollowedIn ? unit : null;
    }

    // A step that was signed late still gets its days to take effect. A problem that was overdue before its import is skipped, because it may have been
    // escalated elsewhere.
    private static bool IsDue(Problem problem, ProblemSteps steps, DateOnly today)
    {
        var (overdueDays, pauseDays) = problem.State switch
        {
            ProblemState.Assigned => (steps.UrgeAfter, 0),
            ProblemState.Urged => (steps.SummonAfter, steps.SummonAfter - steps.UrgeAfter),
            _ => (steps.HandOverAfter, steps.HandOverAfter - steps.SummonAfter),
        };
        return Problem.StepAfter(problem.State) is not null
            && problem.MendBy <= today.AddDays(-overdueDays)
            && !(problem.PressedOn > today.AddDays(-pauseDays))
            && !(problem.MendBy < problem.ImportedOn)
            && problem.DelayUntil is null
            && (problem.ProposedIn != problem.State || problem.ProposedFor != problem.MendBy);
    }
}
