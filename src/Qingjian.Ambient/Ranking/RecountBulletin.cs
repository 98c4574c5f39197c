namespace Qingjian.Ambient.Ranking;

/// <summary>重新统计: recalculates the figures with the values and targets that have arrived or changed since.</summary>
internal sealed class RecountBulletin(RankCounties ranks) : EntityAction<QualityBulletin, EmptyRequest>
{
    public override async Task<Refusal?> Execute(QualityBulletin entity, EmptyRequest request, UnitOfWork work)
    {
        if (!(await ranks.BuildSheet(entity.Division, entity.Period, work.Cancellation)).Try(out var figures, out var why))
            return why;
        (entity.Figures, entity.CountedAt) = (figures, work.Now);
        entity.AddWriter(work.Caller);
        return null;
    }
}
