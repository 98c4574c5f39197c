using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>What the officers bring back from a visit.</summary>
/// <param name="Found">Whether there was a violation.</param>
/// <param name="Findings">What they saw.</param>
/// <param name="Measures">What they ordered on the spot.</param>
internal sealed record Visit(bool Found, string Findings, string Measures);

/// <summary>Carries what was found back to the task and to every clue it looked into.</summary>
internal static class CarryFindings
{
    public static async Task<Refusal?> ApplyVisit(MattersDb db, FieldTask task, Visit visit, UnitOfWork work)
    {
        (task.Found, task.Findings, task.Measures, task.FeedbackAt) = (visit.Found, visit.Findings, visit.Measures, work.Now);
        var findings = ToFindings(task, visit);
        foreach (var clue in await db.Clues.Where(clue => clue.TaskId == task.Id && clue.State == ClueState.Inspecting).ToListAsync(work.Cancellation))
        {
            var transition = visit.Found
                ? work.RunAction<Clue, ConfirmClue, Findings>(clue, findings)
                : work.RunAction<Clue, ClearClue, Findings>(clue, findings);
            if (await transition is { } why)
                return why;
        }
        return null;
    }

    /// <summary>Converts a visit to the findings that are recorded on a clue.</summary>
    public static Findings ToFindings(FieldTask task, Visit visit) => new(visit.Findings, [.. task.Crew.Select(member => member.PersonId)]);
}
