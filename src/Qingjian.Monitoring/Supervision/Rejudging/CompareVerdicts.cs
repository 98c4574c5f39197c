using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Supervision.Rejudging;

/// <summary>Judges the hours whose flags or limits changed, and records what changed.</summary>
internal sealed class CompareVerdicts(
    MonitoringDb db,
    NoticeFlags notice,
    JudgeDays judge,
    WriteVerdicts write,
    JudgingLock judgingLock,
    ISources sources,
    Rulebook book,
    Workflow<VerdictChange> workflow
)
{
    private sealed record Difference(int? Hour, string Factor, BriefVerdict? Before, BriefVerdict? After)
    {
        public bool OfLimit => Before?.Limit is { } was && After?.Limit is { } now && was != now;
    }

    /// <summary>Saves the present verdicts of a day, unless an interrupted run has saved earlier ones.</summary>
    public async Task SaveSnapshot(string outletId, DateOnly day, IEnumerable<int> hours, int lostValues, string cause, CancellationToken ct)
    {
        // A day that is done twice reports its lost packets once.
        if (lostValues > 0 && await db.Set<VerdictChange>().AnyAsync(each => each.OutletId == outletId && each.Day == day && each.Lost > 0, ct))
            lostValues = 0;
        var row = await db.Set<RereadDay>().SingleOrDefaultAsync(each => each.OutletId == outletId && each.Day == day, ct);
        if (row is null)
            db.Add(
                row = new RereadDay
                {
                    Id = NewId.Make(),
                    OutletId = outletId,
                    Day = day,
                    Cause = cause,
                    Lost = lostValues,
                    Earlier = await LoadStoredVerdicts(outletId, day, ct),
                }
            );
        row.Hours = [.. row.Hours.Union(hours)];
        await db.Commit(new AuditRecord("verdict.reread", "outlet", outletId, $"{day:yyyy-MM-dd} {cause}"), ct);
        db.ChangeTracker.Clear();
    }

    /// <summary>Judges the saved hours of a day again, for one outlet or for all, and compares the result with the saved verdicts.</summary>
    public async Task JudgeAndCompare(DateOnly day, CancellationToken ct, string? outletId = null)
    {
        foreach (
            var row in await db.Set<RereadDay>()
                .AsNoTracking()
                .Where(each => each.Day == day && (outletId == null || each.OutletId == outletId))
                .ToListAsync(ct)
        )
        {
            await using var heldLock = await judgingLock.Take(db, ct);
            var closed = await db.States.AnyAsync(state => state.Key == JudgementState.ClosedDay && state.Value >= day.DayNumber, ct);
            JudgeDays.DayToJudge[] wanted = [new(row.OutletId, day, row.Hours, closed)];
            await notice.InspectFlags(wanted, ct);
            await write.Write(await judge.Judge(wanted, ct), row.Cause, [], ct);
            db.Remove(row);
            if (await BuildChange(row, ct) is { } change)
                await workflow.Commit(
                    change,
                    workflow
                        .BeginCreate(change, "find", $"{row.Cause}：{change.Summary}", ct)
                        .AddEvidenceDetail(
                            new
                            {
                                change.OutletId,
                                change.Day,
                                change.Lines,
                            }
                        )
                );
            else
                await db.Commit(new AuditRecord("verdict.reread", "outlet", row.OutletId, $"{day:yyyy-MM-dd} 的判定没有变化"), ct);
            db.ChangeTracker.Clear();
        }
    }

    private async Task<VerdictChange?> BuildChange(RereadDay row, CancellationToken ct)
    {
        var (before, after) = (ByPeriod(row.Earlier), ByPeriod(await LoadStoredVerdicts(row.OutletId, row.Day, ct)));
        // A period that is judged for the first time has not changed.
        var periods = row.Earlier.Select(each => each.Hour).ToHashSet();
        var changed = before
            .Keys.Union(after.Keys.Where(key => periods.Contains(key.Hour)))
            .Select(key => new Difference(key.Hour, key.Factor, before.GetValueOrDefault(key), after.GetValueOrDefault(key)))
            .Where(each => each.OfLimit || (each.Before?.Reason, each.Before?.Value) != (each.After?.Reason, each.After?.Value))
            .OrderBy(each => each.Hour ?? 24)
            .ToList();
        if ((changed.Count == 0 && row.Lost == 0) || await sources.DutiesOf(row.OutletId, row.Day, ct) is not { } duties)
            return null;
        var orders = await FindAffectedOrders(row, changed, ct);
        var (law, outlet) = (OutletLaw.Of(book, duties), duties.Outlet);
        return new()
        {
            Id = NewId.Make(),
            Division = outlet.Division,
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            OutletId = outlet.Id,
            OutletName = $"{outlet.Code} {outlet.Name}",
            Day = row.Day,
            Cause = row.Cause,
            Summary = Summarise(changed, row.Lost),
            Lost = row.Lost,
            Lines =
            [
                .. changed.Select(each => new ChangedVerdict(
                    each.Hour is { } hour ? $"{hour}时" : "全天",
                    law?.NameOf(each.Factor) ?? ReadSource.NameOf(each.Factor),
                    DescribeVerdict(each.Before) + (each.OfLimit ? $"（限值{each.Before!.Limit}）" : ""),
                    DescribeVerdict(each.After) + (each.OfLimit ? $"（限值{each.After!.Limit}）" : "")
                )),
            ],
            Orders = orders,
            FoundAt = db.Now,
            State = changed.Exists(each => IsExceededOrWarning(each.Before) || IsExceededOrWarning(each.After))
                ? VerdictChangeState.Open
                : VerdictChangeState.Minor,
        };
    }

    // By factor and not by verdict, because an order may name an earlier verdict of the same period.
    private async Task<List<AffectedOrder>> FindAffectedOrders(RereadDay row, List<Difference> changed, CancellationToken ct)
    {
        var factors = changed.Where(each => IsExceededOrWarning(each.Before)).Select(each => each.Factor).Distinct().ToList();
        return await db
            .Orders.Where(order => order.OutletId == row.OutletId && order.Day == row.Day && factors.Contains(order.Factor))
            .OrderBy(order => order.Id)
            .Select(order => new AffectedOrder(order.Id, order.Number))
            .ToListAsync(ct);
    }

    private async Task<List<BriefVerdict>> LoadStoredVerdicts(string outletId, DateOnly day, CancellationToken ct)
    {
        var (start, end) = (BeijingTime.StartOf(day), BeijingTime.StartOf(day.AddDays(1)));
        var records = await db
            .Verdicts.Where(v => v.OutletId == outletId && v.SupersededAt == null && v.StartAt >= start && v.StartAt < end)
            .Select(v => new
            {
                v.Period,
                v.StartAt,
                v.Factor,
                v.Value,
                v.Unit,
                v.Limit,
            })
            .ToListAsync(ct);
        var values = records.ToLookup(v => (v.Period, BeijingTime.ClockOf(v.StartAt), v.Factor), v => (v.Value, v.Unit, v.Limit));
        var found = new List<BriefVerdict>();
        foreach (var period in (LimitPeriod[])[LimitPeriod.Hour, LimitPeriod.Day])
        {
            var (first, last) = (JudgedRow.SlotOf(period, day.ToDateTime(TimeOnly.MinValue)), JudgedRow.SlotOf(period, day.ToDateTime(new(23, 0))));
            foreach (var row in (await new JudgedRows(db).Read(period, [outletId], first, last, ct)).Values)
            foreach (var (factor, reason, _, _) in row.Factors)
            {
                var (value, unit, limit) = values[(period, row.Start, factor)].FirstOrDefault();
                found.Add(new(period == LimitPeriod.Hour ? row.Start.Hour : null, factor, reason.Number, value, value is null ? null : unit, limit));
            }
        }
        return found;
    }

    private static Dictionary<(int? Hour, string Factor), BriefVerdict> ByPeriod(IEnumerable<BriefVerdict> verdicts) =>
        verdicts.ToDictionary(each => (each.Hour, each.Factor));

    private static bool IsExceededOrWarning(BriefVerdict? verdict) =>
        verdict is not null && JudgedReason.ByNumber(verdict.Reason).Outcome is VerdictOutcome.Exceeded or VerdictOutcome.Warning;

    private static string DescribeVerdict(BriefVerdict? verdict) =>
        verdict is null ? "无" : FormattableString.Invariant($"{JudgedReason.ByNumber(verdict.Reason).Word} {verdict.Value:0.####} {verdict.Unit}").TrimEnd();

    private static string Summarise(List<Difference> changed, int lostValues)
    {
        var kinds = changed.CountBy(each =>
            (IsExceededOrWarning(each.Before), IsExceededOrWarning(each.After)) switch
            {
                (true, false) => "不再超标或预警",
                (false, true) => "改判超标或预警",
                (true, true) => "超标或预警的内容有变",
                _ => "其他变化",
            }
        );
        return string.Join('，', kinds.Select(kind => $"{kind.Value}项{kind.Key}").Concat(lostValues > 0 ? [$"{lostValues}个值无法读取原始报文"] : []));
    }
}
