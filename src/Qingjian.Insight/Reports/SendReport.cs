using Qingjian.Platform.Messages;

namespace Qingjian.Insight.Reports;

/// <summary>发送: whoever reads reports of the area finds it in his inbox; who subscribed is told outside the house.</summary>
internal sealed class SendReport : ActOn<Report, Opinion>
{
    public override Task<Refusal?> Not(Report thing, Work work) => Task.FromResult(thing.Incomplete());

    public override Task<Refusal?> Do(Report thing, Opinion ask, Work work)
    {
        (thing.SentAt, thing.StandsSince) = (work.Now, work.Now);
        work.Because(ask.Reason).Tell(new OutsideNotice("report.sent", "", thing.Number, thing.Division, null, ["county", "city", "province"]));
        return Task.FromResult<Refusal?>(null);
    }
}
