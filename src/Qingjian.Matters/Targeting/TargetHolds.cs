using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Targeting;

/// <summary>Why an enterprise is put on no list.</summary>
internal enum TargetHold
{
    [Label("已有任务", Tone.Blue)]
    Sent,

    [Label("有线索待核查", Tone.Near)]
    Clued,

    [Label("免于现场检查", Tone.Good)]
    Exempt,

    [Label("已达频次上限", Tone.Paused)]
    Capped,

    [Label("近期已检查", Tone.Paused)]
    Visited,
}

/// <summary>Whom a visit without a clue may not, or need not, go to.</summary>
internal sealed class TargetHolds(MattersDb db, ISources sources, IListings listings, VisitBudget budget, TargetingLaw law)
{
    /// <summary>By the id of an enterprise; null where nothing holds a visit back.</summary>
    public async Task<Func<string, TargetHold?>> Today(CancellationToken ct)
    {
        var today = db.Today;
        // Only who makes the lists learns that a planned visit holds an enterprise back, or has filled its cap.
        var (heads, withheld) = (db.Caller.HeadsVisits, db.WithheldVisits().Select(visit => visit.ObjectId));
        var sent = await db.OnRecord<FieldTask>()
            .Where(task => task.FeedbackAt == null && task.State != TaskState.Dismissed && task.ClosedAt == null)
            .Where(task => heads || !withheld.Contains(task.Id))
            .Select(task => task.EnterpriseId)
            .ToHashSetAsync(ct);
        var clued = await db.OnRecord<Clue>()
            .Where(clue => clue.State == ClueState.Registered || clue.State == ClueState.Verified)
            .Select(clue => clue.EnterpriseId)
            .ToHashSetAsync(ct);
        // A find raises an enterprise in the ranking at once, which would send the next list to the door that officers have just left.
        var lately = db.Now.AddDays(-law.On(today).RestDays);
        var visited = await db.OnRecord<FieldTask>()
            .Where(task => task.FeedbackAt > lately && task.InspectionId != null)
            .Select(task => task.EnterpriseId)
            .ToHashSetAsync(ct);
        // Whoever made them: the cap is the enterprise's.
        var made = await VisitBudget
            .In(db.Tasks.IgnoreQueryFilters(), today.Year)
            .Where(task => task.EnterpriseId != null && task.ClueId == null && task.ProblemId == null)
            .Where(task => heads || !withheld.Contains(task.Id))
            .GroupBy(task => task.EnterpriseId!)
            .Select(same => new { same.Key, Count = same.Count() })
            .ToDictionaryAsync(same => same.Key, same => same.Count, ct);
        var (listed, keyUnits) = (await listings.Today(ct), await sources.KeyUnits(ct));
        return firm =>
            sent.Contains(firm) ? TargetHold.Sent
            : clued.Contains(firm) ? TargetHold.Clued
            : listed[firm].Any(entry => entry.ExemptsFromVisit) ? TargetHold.Exempt
            : made.GetValueOrDefault(firm) >= budget.CapOf(keyUnits.Contains(firm), today) ? TargetHold.Capped
            : visited.Contains(firm) ? TargetHold.Visited
            : null;
    }
}
