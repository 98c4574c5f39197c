namespace Qingjian.Insight.Reports;

/// <summary>重新统计: the figures as they are now, and all words anew from them.</summary>
internal sealed class RecountReport(DraftReport draft) : ActOn<Report, Plain>
{
    public override async Task<Refusal?> Do(Report thing, Plain ask, Work work)
    {
        (thing.Figures, thing.Sections) = await draft.Count(thing.Kind, thing.Division, thing.FromDay, thing.ToDay, work.Cancellation);
        thing.MadeAt = work.Now;
        work.Say("重新统计，文字重新生成");
        return null;
    }
}
