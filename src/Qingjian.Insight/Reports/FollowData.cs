namespace Qingjian.Insight.Reports;

/// <summary>Updates a draft that no person has touched when data arrive late.</summary>
internal sealed class FollowData : EntityAction<Report, FollowData.Counted>
{
    /// <param name="Figures">The current figures.</param>
    /// <param name="Sections">The text generated from them.</param>
    internal sealed record Counted(SupervisionFigures Figures, List<ReportSection> Sections);

    public override Task<Refusal?> Execute(Report entity, Counted request, UnitOfWork work)
    {
        (entity.Figures, entity.Sections, entity.MadeAt) = (request.Figures, request.Sections, work.Now);
        work.AddHistory("数据有补传或者变动，自动重新统计");
        return Task.FromResult<Refusal?>(null);
    }
}
