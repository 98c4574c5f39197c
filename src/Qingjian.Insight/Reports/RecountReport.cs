namespace Qingjian.Insight.Reports;

/// <summary>重新统计: recounts the figures and regenerates all text from them.</summary>
internal sealed class RecountReport(DraftReport draft) : EntityAction<Report, EmptyRequest>
{
    public override async Task<Refusal?> Execute(Report entity, EmptyRequest request, UnitOfWork work)
    {
        (entity.Figures, entity.Sections) = await draft.Count(entity.Kind, entity.Division, entity.FromDay, entity.ToDay, work.Cancellation);
        entity.MadeAt = work.Now;
        work.AddHistory("重新统计，文字重新生成");
        return null;
    }
}
