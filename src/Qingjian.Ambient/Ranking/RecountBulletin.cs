namespace Qingjian.Ambient.Ranking;

/// <summary>重新统计: takes in values and targets that came or changed since.</summary>
internal sealed class RecountBulletin(RankCounties ranks) : ActOn<QualityBulletin, Plain>
{
    public override async Task<Refusal?> Do(QualityBulletin thing, Plain ask, Work work)
    {
        if (!(await ranks.Of(thing.Division, thing.Period, work.Cancellation)).Try(out var figures, out var why))
            return why;
        (thing.Figures, thing.CountedAt) = (figures, work.Now);
        thing.WorkedOnBy(work.Caller);
        return null;
    }
}
