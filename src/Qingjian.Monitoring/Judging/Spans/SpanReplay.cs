using Qingjian.Judgement.Spans;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Judging.Spans;

/// <summary>Judges again the spans that end on one day of an outlet, and compares them with the stored verdicts; writes nothing.</summary>
internal sealed class SpanReplay(MonitoringDb db, SpanVerdicts spans, ISources sources)
{
    /// <summary>Returns the lines for the answer of 重新判定, and whether all match the stored verdicts.</summary>
    public async Task<(IReadOnlyList<Rejudge.Line> Lines, bool Same)> RejudgeDay(string outletId, DateOnly day, CancellationToken ct)
    {
        if (await sources.FindOutlet(outletId, ct) is not { } outlet)
            return ([], true);
        var (at, reasons) = (BeijingTime.StartOf(day), SpanVerdict.Reasons);
        var storedVerdicts = await db
            .Verdicts.AsNoTracking()
            .Where(v => v.OutletId == outletId && v.SupersededAt == null && v.StartAt == at && reasons.Contains(v.Reason))
            .ToListAsync(ct);
        var judgedNow = (await spans.JudgeDays(day, day, outlet.EnterpriseId, SpanKinds.All, ct)).Where(each => each.Outlet.Id == outletId).ToList();
        var lines = judgedNow.ConvertAll(each => new Rejudge.Line(
            LimitPeriod.Day,
            at,
            each.Verdict.Pollutant,
            each.Name,
            each.Verdict.Outcome,
            JudgedReason.WordOf(each.Verdict.Reason),
            storedVerdicts.Where(v => v.Factor == each.Verdict.Pollutant).Select(v => JudgedReason.WordOf(v.Reason)).FirstOrDefault(),
            each.Verdict.Sentence,
            each.Verdict.ComputeDigest()
        ));
        return (
            lines,
            storedVerdicts.Select(v => v.Digest).Order(StringComparer.Ordinal).SequenceEqual(lines.Select(line => line.Digest).Order(StringComparer.Ordinal))
        );
    }
}
