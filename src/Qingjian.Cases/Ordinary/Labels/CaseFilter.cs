using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Labels;

/// <summary>What the list of cases and the labels of cases choose by, besides the common filters.</summary>
/// <param name="Stage">A state beside the usual tabs.</param>
/// <param name="Late">Only with a decision, a service or a new inspection that should have been.</param>
/// <param name="Label">Only with this label; several with commas between, all of which it must bear.</param>
/// <param name="Person">Only those in which this person has a role.</param>
/// <param name="Underway">Only those between filing and closing.</param>
internal sealed record CaseFilter(string? Stage = null, bool Late = false, string? Label = null, string? Person = null, bool Underway = false)
{
    public static readonly Tabs<Case, CaseState> Tabs = new(c => c.State);

    /// <summary>The cases that the caller may see and that pass.</summary>
    public IQueryable<Case> Of(ListQuery query, MattersDb db)
    {
        var found = db.Set<Case>().AsNoTracking();
        if (Underway)
            found = found.Where(c => CaseStateMachine.Underway.Contains(c.State));
        if (Late)
        {
            var today = db.Today;
            found = found.Where(c =>
                db.Set<DeadlineInstance>()
                    .Any(d =>
                        d.OwnerId == c.Id
                        && d.DoneOn == null
                        && d.DueOn != null
                        && d.DueOn < today
                        && (d.Key == "decision" || d.Key == "service" || d.Key == "daily_reinspection")
                    )
            );
        }
        if (!string.IsNullOrEmpty(Person))
        {
            // The roles are one JSON text, which a query of rows cannot look into.
            var named = $"%\"personId\":\"{Person}\"%";
            var his = db.Database.SqlQuery<string>($"SELECT id AS \"Value\" FROM matters_case WHERE roles LIKE {named}");
            found = found.Where(c => his.Contains(c.Id));
        }
        foreach (var label in Label?.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [])
            found = found.Where(c => db.Set<CaseLabelled>().Any(l => l.CaseId == c.Id && l.Name == label));
        return found.WhereContains(query, c => c.Title, c => c.Number, c => c.ClueNumber).InDivision(query.Division).Between(query, c => c.FoundOn);
    }

    /// <summary>The cases that meet the condition of a label.</summary>
    public static IQueryable<Case> Meeting(CaseRule rule, MattersDb db)
    {
        var found = new CaseFilter(null, rule.Late, rule.Label).Of(new ListQuery(rule.Q, Division: rule.Division), db).Under(Tabs, rule.State);
        return rule.Segment is { Length: > 0 } segment ? found.Where(c => db.Segments.Any(s => s.Name == segment && s.EnterpriseId == c.EnterpriseId)) : found;
    }
}
