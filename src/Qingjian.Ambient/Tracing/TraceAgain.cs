using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>重新溯源: traces again with the hours, complaints and rivers that have been added since.</summary>
internal sealed class TraceAgain(ISites sites, IServiceScopeFactory scopes) : EntityAction<SourceTrace, EmptyRequest>
{
    public override async Task<Refusal?> Execute(SourceTrace entity, EmptyRequest request, UnitOfWork work)
    {
        if (await sites.Find(entity.SiteId, work.Cancellation) is not { } site)
            return Refusal.Of("tracing-site", "未找到该站点，请另行发起溯源。");
        var question = new TraceQuestion(site, new(entity.FactorCode, entity.FactorName, entity.Unit, 0), entity.FromAt, entity.UntilAt, entity.Speed);
        if (!(await TraceSources.AsSystem(scopes, question, work.Cancellation)).Try(out var report, out var why))
            return why;
        entity.ApplyReport(report, work.Now);
        work.AddHistory($"重新溯源：{report.Rise.Extent.InChinese()}");
        return null;
    }
}

/// <summary>Extends a tracing whose rise continues and on which nobody has acted yet.</summary>
internal sealed class ProlongTrace(TraceAgain again) : EntityAction<SourceTrace, ProlongTrace.Extension>
{
    internal sealed record Extension(DateTimeOffset Until);

    public override async Task<Refusal?> Execute(SourceTrace entity, Extension request, UnitOfWork work)
    {
        entity.UntilAt = request.Until;
        if (await again.Execute(entity, new(entity.Version), work) is { } why)
            return why;
        work.AddHistory($"升高持续到{BeijingTime.HourInChinese(BeijingTime.ClockOf(request.Until))}，重新溯源");
        return null;
    }
}
