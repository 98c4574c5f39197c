namespace Qingjian.Insight.Reports;

/// <summary>退回修改: the report is a draft again.</summary>
internal sealed class SendBackReport : EntityAction<Report, SendBackReport.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Reason">What is to be changed.</param>
    internal sealed record Request(long Version, string Reason = "") : IRequest, IHasReason;

    public override Task<Refusal?> Execute(Report entity, Request request, UnitOfWork work)
    {
        entity.StandsSince = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}
