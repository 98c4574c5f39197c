using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>重新溯源: with the hours, complaints and rivers that have come since.</summary>
internal sealed class TraceAgain(ISites sites, IServiceScopeFactory scopes) : ActOn<SourceTrace, Plain>
{
    public override async Task<Refusal?> Do(SourceTrace thing, Plain ask, Work work)
    {
        if (await sites.Find(thing.SiteId, work.Cancellation) is not { } site)
            return Refusal.Of("tracing-site", "没有找到这个站点，请另行发起溯源。");
        var asked = new TraceQuestion(site, new(thing.FactorCode, thing.FactorName, thing.Unit, 0), thing.FromAt, thing.UntilAt, thing.Speed);
        if (!(await TraceSources.AsHouse(scopes, asked, work.Cancellation)).Try(out var report, out var why))
            return why;
        thing.Take(report, work.Now);
        work.Say($"重新溯源：{report.Rise.Extent.InChinese()}");
        return null;
    }
}

/// <summary>The rise goes on, and nobody has acted yet.</summary>
internal sealed class ProlongTrace(TraceAgain again) : ActOn<SourceTrace, ProlongTrace.Lasts>
{
    internal sealed record Lasts(DateTimeOffset Until);

    public override async Task<Refusal?> Do(SourceTrace thing, Lasts ask, Work work)
    {
        thing.UntilAt = ask.Until;
        if (await again.Do(thing, new(thing.Version), work) is { } why)
            return why;
        work.Say($"升高持续到{BeijingTime.HourInChinese(BeijingTime.ClockOf(ask.Until))}，重新溯源");
        return null;
    }
}
