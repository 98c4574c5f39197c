using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Checking.Ledgers;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>企业自查: lets an enterprise run the same checks on its own outlet and period before it answers an order or files marks. Nothing is stored and nobody
/// is notified.</summary>
internal static class CheckOneself
{
    private const int MaxDays = 31;

    /// <param name="Statistic">Null, as are threshold and score, for an enterprise, which reads what the check means instead.</param>
    internal sealed record Line(
        string Code,
        string Name,
        Severity Severity,
        string Factor,
        string FactorName,
        DateTimeOffset From,
        DateTimeOffset To,
        decimal? Statistic,
        decimal? Threshold,
        decimal? Score,
        string Say,
        string Cure
    );

    /// <param name="Checks">How many checks were made.</param>
    /// <param name="Hours">Hours with data.</param>
    /// <param name="Rule">Document of the thresholds.</param>
    internal sealed record Answer(
        string OutletName,
        string EnterpriseName,
        DateOnly From,
        DateOnly To,
        int Checks,
        int Hours,
        string Sentence,
        string Rule,
        IReadOnlyList<Line> Lines
    );

    public static void Map(RouteGroupBuilder checks) => checks.MapGet("/self", Handle).Requires(Permission.ReadVerdicts).WithSummary("企业数据自查，不留记录");

    private static async Task<Outcome<Answer>> Handle(
        string outletId,
        DateOnly from,
        DateOnly to,
        MonitoringDb db,
        ISources sources,
        LookAtOutlet look,
        GatherBalances balances,
        Rulebook book,
        CancellationToken ct
    )
    {
        if (to < from)
            return Refusal.OfField("period-reversed", "to", "结束日期早于开始日期，请改正。");
        if (to.DayNumber - from.DayNumber >= MaxDays)
            return Refusal.OfField("period-too-long", "to", $"一次最多自查{MaxDays}天，请缩短时段。");
        if (await sources.DutiesOf(outletId, to, ct) is not { } duties)
            return Refusal.NotFound;
        if (book.PatternsOn(to) is not { } rule)
            return Refusal.Of("no-check-rule", "未载入该日期的核查规则，请联系系统管理员。");
        var now = BeijingTime.ClockOf(db.Now);
        var (start, end) = (from.ToDateTime(TimeOnly.MinValue), to.AddDays(1).ToDateTime(TimeOnly.MinValue));
        // The current hour has no mean yet.
        if (end > now)
            end = now.Date.AddHours(now.Hour);
        if (end <= start)
            return Refusal.OfField("period-future", "from", "该时段尚无数据，请选择此前的日期。");
        var (gathered, found) = await look.RunChecks(duties, start, end, await CheckHours.LoadStopMarks(db, [outletId], end, ct), rule, ct);
        var today = DateOnly.FromDateTime(now);
        IReadOnlyList<PatternHit> hits = [.. found, .. await balances.FindHits(outletId, from, to < today ? to : today.AddDays(-1), ct)];
        var hours = gathered.Factors.Count == 0 ? 0 : gathered.Factors.Max(series => series.Hours.Count(hour => hour.Start >= start && hour.Received));
        var checkCount = rule.Patterns.Keys.Except(RunBureauChecks.Codes).Count();
        var sentence =
            hours == 0 ? "该时段未收到任何小时数据。"
            : hits.Count == 0 ? $"按{checkCount}项核查检查了{hours}小时的数据，未发现问题。"
            : $"按{checkCount}项核查检查了{hours}小时的数据，有{hits.Count}项需要说明或改正。";
        return new Answer(
            $"{duties.Outlet.Code} {duties.Outlet.Name}",
            duties.Outlet.EnterpriseName,
            from,
            to,
            checkCount,
            hours,
            sentence,
            rule.Rule.Title,
            [
                .. hits.OrderByDescending(hit => rule.Find(hit.Code)!.Severity)
                    .ThenByDescending(hit => hit.Score)
                    .ThenBy(hit => hit.From)
                    .Select(hit => ToLine(hit, rule.Find(hit.Code)!, db.Caller.KnowsThresholds)),
            ]
        );
    }

    private static Line ToLine(PatternHit hit, Pattern check, bool showFigures) =>
        new(
            hit.Code,
            check.Name,
            check.Severity,
            hit.Factor,
            GatherSeries.NameOf(hit.Factor),
            BeijingTime.InstantOf(hit.From),
            BeijingTime.InstantOf(hit.To),
            showFigures ? Math.Round(hit.Statistic, 4) : null,
            showFigures ? Math.Round(hit.Threshold, 4) : null,
            showFigures ? Math.Round(hit.Score, 2) : null,
            showFigures ? hit.Say : WithoutThresholds.RedactMeaning(check.Means, check.Source),
            check.Cure
        );
}
