namespace Qingjian.Insight.Drills;

/// <summary>Changes the dates, scoring rule or participants of a running drill. A change that would lose an entered score is refused.</summary>
internal sealed class AmendDrill(InsightDb db, DrillForm form) : EntityAction<Drill, AmendDrill.Request>
{
    internal sealed record Request(
        long Version,
        string Title,
        DateOnly FromDay,
        DateOnly ToDay,
        IReadOnlyList<DrillItem> Items,
        IReadOnlyList<string> PersonIds,
        string Reason
    ) : IRequest, IHasReason;

    public override async Task<Refusal?> Execute(Drill entity, Request request, UnitOfWork work)
    {
        if (await form.ApplyPlan(entity, new(request.Title, request.FromDay, request.ToDay, request.Items, request.PersonIds), work.Cancellation) is { } why)
            return why;
        var scores = await db.Set<DrillScore>().AsNoTracking().Where(score => score.DrillId == entity.Id).ToListAsync(work.Cancellation);
        if (scores.Find(score => !entity.Items.Any(item => item.Title == score.Item && item.Measure is null && item.Most >= score.Score)) is { } lost)
            return Refusal.OfField("drill-scored", "items", $"“{lost.Item}”已经录入了成绩，不能删除、改名或将满分调至低于已录成绩。请先清除这些成绩。");
        work.AddHistory($"修改方案，{entity.Participants.Count}人参加").AddEvidenceDetail(entity.Items);
        return null;
    }
}
