namespace Qingjian.Insight.Drills;

/// <summary>Starts a drill in the organiser's area.</summary>
internal static class BeginDrill
{
    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle(DrillPlan plan, InsightDb db, DrillForm form, Workflow<Drill> workflow, CancellationToken ct)
    {
        var drill = new Drill
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            OrganiserId = db.Caller.OrganisationId,
            BegunAt = db.Now,
        };
        if (await form.ApplyPlan(drill, plan, ct) is { } why)
            return why;
        await workflow.Commit(drill, workflow.BeginCreate(drill, "begin", $"发起，{drill.Participants.Count}人参加", ct).AddEvidenceDetail(drill.Items));
        return new Begun(drill.Id);
    }
}
