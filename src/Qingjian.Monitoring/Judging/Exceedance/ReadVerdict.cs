using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Spans;
using Qingjian.Monitoring.Judging.Rules;
using Qingjian.Monitoring.Judging.Spans;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>One verdict, and the "why?" of any verdict: kept ones from their canonical form, compliant ones by replay.</summary>
internal static class ReadVerdict
{
    internal sealed record VerdictFile(
        string Id,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string OutletId,
        string OutletName,
        string Factor,
        string FactorName,
        LimitPeriod Period,
        DateTimeOffset StartAt,
        VerdictOutcome Outcome,
        string Reason,
        string ReasonWord,
        decimal? Value,
        string? Unit,
        string? Limit,
        string? LimitName,
        decimal? Multiple,
        string? Colour,
        string Sentence,
        Trust Trust,
        string Digest,
        string Book,
        DateTimeOffset JudgedAt,
        DateTimeOffset? SupersededAt,
        string? SupersededBy,
        string? SupersededWhy,
        string? OrderId,
        string? OrderNumber,
        bool AwaitsReview,
        VerdictWhy Why
    )
    {
        /// <summary>The imported files whose values the verdict judged; none are shown to an enterprise, since a file may hold the values of others.</summary>
        public IReadOnlyList<KeptFile> Files { get; init; } = [];
    }

    internal sealed record KeptFile(string Id, string Name);

    public static void Map(RouteGroupBuilder verdicts)
    {
        verdicts.MapGet("/{id}", Handle).Requires(Permission.ReadVerdicts).WithSummary("超标判定详情");
        verdicts.MapGet("/{id}/why", ExplainStored).Requires(Permission.ReadVerdicts).WithSummary("这项判定是怎样得出的");
        verdicts.MapGet("/why", ExplainPeriod).Requires(Permission.ReadVerdicts).WithSummary("一个时段的判定是怎样得出的");
    }

    private static async Task<Outcome<VerdictFile>> Handle(
        [ById<MonitoringDb>] VerdictRecord v,
        MonitoringDb db,
        Rulebook book,
        Replay replay,
        SpanVerdicts spans,
        RuleConfirmations confirmations,
        FileStore files,
        CancellationToken ct
    )
    {
        var day = BeijingTime.DayOf(v.StartAt);
        var orders = await db.Orders.AsNoTracking().Where(o => o.OutletId == v.OutletId && o.Factor == v.Factor && o.Day == day).ToListAsync(ct);
        var order = orders.FirstOrDefault(o => o.Occurrences.Any(each => each.VerdictId == v.Id));
        return new VerdictFile(
            v.Id,
            v.EnterpriseId!,
            v.EnterpriseName,
            v.Division,
            v.OutletId,
            v.OutletName,
            v.Factor,
            v.FactorName,
            v.Period,
            v.StartAt,
            v.Outcome,
            v.Reason,
            JudgedReason.WordOf(v.Reason),
            v.Value,
            v.Unit,
            v.Limit,
            v.LimitName,
            v.Multiple,
            v.Colour,
            v.Sentence,
            v.Trust,
            v.Digest,
            v.Book,
            v.JudgedAt,
            v.SupersededAt,
            v.SupersededBy,
            v.SupersededWhy,
            order?.Id,
            order?.Number,
            v is { AwaitsReview: true, SupersededAt: null },
            await BuildStoredWhy(v, book, replay, spans, confirmations, ct)
        )
        {
            Files =
                db.Caller.EnterpriseId is null && v.FileIds() is [_, ..] ids
                    ? [.. (await files.FindNamed(ids, ct)).Select(file => new KeptFile(file.Id, file.Name))]
                    : [],
        };
    }

    private static async Task<Outcome<VerdictWhy>> ExplainStored(
        string id,
        MonitoringDb db,
        Rulebook book,
        Replay replay,
        SpanVerdicts spans,
        RuleConfirmations confirmations,
        CancellationToken ct
    ) =>
        await db.Verdicts.AsNoTracking().FirstOrDefaultAsync(v => v.Id == id, ct) is { } found
            ? await BuildStoredWhy(found, book, replay, spans, confirmations, ct)
            : Refusal.NotFound;

    private static async Task<Outcome<VerdictWhy>> ExplainPeriod(
        string outletId,
        string factor,
        EnumParameter<LimitPeriod> period,
        DateTimeOffset start,
        Rulebook book,
        Replay replay,
        RuleConfirmations confirmations,
        CancellationToken ct
    )
    {
        if (period.Value is var kind && kind == LimitPeriod.Instant)
            return Refusal.OfField("period-unknown", "period", "均值只有 hour（小时）和 day（日）两种，请核对。");
        var clock = BeijingTime.ClockOf(start);
        if (await replay.RejudgeDay(outletId, DateOnly.FromDateTime(clock), rulesOf: null, ct) is not { } result)
            return Refusal.NotFound;
        var at = kind == LimitPeriod.Day ? clock.Date : clock.Date.AddHours(clock.Hour);
        var row = result.Now.FirstOrDefault(each => each.Row.Period == kind && each.Row.Start == at);
        var verdict = row?.Verdicts.FirstOrDefault(each => each.Pollutant == factor);
        if (row is null || verdict is null)
            return Refusal.Of("no-verdict", "该时段未收到该因子的数据，未作出判定。").WithStatus(StatusCodes.Status404NotFound);
        var stored = result.Stored.GetValueOrDefault((kind, at));
        return VerdictWhy.Of(
            verdict,
            row.Law,
            book,
            await confirmations.LoadAll(ct),
            [DescribeComparison(stored?.Digest == row.Row.Digest, stored is not null)]
        );
    }

    private static async Task<VerdictWhy> BuildStoredWhy(
        VerdictRecord record,
        Rulebook book,
        Replay replay,
        SpanVerdicts spans,
        RuleConfirmations confirmations,
        CancellationToken ct
    )
    {
        var notes = new List<string>();
        if (record.SupersededAt is { } superseded)
            notes.Add($"此判定已于{BeijingTime.ClockOf(superseded):yyyy-MM-dd HH:mm}被新的判定取代（{record.SupersededWhy}），原判定保留备查。");
        else if (SpanVerdict.IsSpanCode(record.Factor))
        {
            var day = BeijingTime.DayOf(record.StartAt);
            var rejudged = (await spans.JudgeDays(day, day, record.EnterpriseId, SpanKinds.All, ct)).FirstOrDefault(each =>
                each.Verdict.Subject == record.OutletId && each.Verdict.Pollutant == record.Factor
            );
            notes.Add(DescribeComparison(rejudged?.Verdict.ComputeDigest() == record.Digest, stored: true));
        }
        else if (await replay.RejudgeDay(record.OutletId, BeijingTime.DayOf(record.StartAt), rulesOf: null, ct) is { } result)
        {
            var rejudged = result
                .Now.Where(each => each.Row.Period == record.Period && each.Row.Start == BeijingTime.ClockOf(record.StartAt))
                .SelectMany(each => each.Verdicts)
                .FirstOrDefault(verdict => verdict.Pollutant == record.Factor);
            notes.Add(DescribeComparison(rejudged?.ComputeDigest() == record.Digest, stored: true));
        }
        return VerdictWhy.Of(record, book, await confirmations.LoadAll(ct), notes);
    }

    private static string DescribeComparison(bool same, bool stored) =>
        !stored ? "该时段尚未存储判定结果，以下为按当日施行的规则即时计算。"
        : same ? "已按数据当日施行的规则重新计算，与存储的判定逐字节一致。"
        : "重新计算的结果与存储的判定不一致：数据、标记或规则文件在判定之后有变化，请重新判定或查看数据的修订。";
}
