using Qingjian.Judgement;
using Qingjian.Judgement.Spans;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Monitoring.Judging.Spans;

/// <summary>Keeps the verdicts on spans of days in step with the stored data. A new verdict is published; one that changed or no longer applies after later
/// data is superseded and kept. Every change since the last run is followed, however old the days are, and exactly the spans that depend on it are compared
/// with the stored verdicts, so the order in which data arrived does not matter.</summary>
[Job("多日累计判定")]
internal sealed class JudgeSpans(MonitoringDb db, SpanVerdicts spans, SpansDue due, Rulebook book, JudgingLock judgingLock, LiveSignals live) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(5);

    /// <summary>The moment up to which changes were followed (Unix milliseconds), the last day that was closed then, and the rules by which it was judged
    /// (first bytes of their digest).</summary>
    private const string FollowedKey = "span-followed",
        ClosedDayKey = "span-day",
        Rules = "span-rules";

    /// <summary>A change is written a moment after its timestamp, so each run looks back this much further.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromMinutes(10);
    private const int DaysPerBatch = 31;

    public async Task Run(CancellationToken ct)
    {
        var states = await db.States.AsNoTracking().ToDictionaryAsync(state => state.Key, state => state.Value, ct);
        if (!states.TryGetValue(JudgementState.ClosedDay, out var closed))
            return;
        var (now, last, rules) = (db.Now, DateOnly.FromDayNumber((int)closed), BitConverter.ToInt64(Convert.FromHexString(book.Digest)));
        var followedUntil =
            states.TryGetValue(FollowedKey, out var at) && states.ContainsKey(ClosedDayKey) && states.GetValueOrDefault(Rules) == rules
                ? DateTimeOffset.FromUnixTimeMilliseconds(at)
                : (DateTimeOffset?)null;
        if (followedUntil is { } since)
        {
            // Days closed since then end spans of their own. The year is then also compared with the permits as they are now, because permits carry no date of
            // their own.
            if (DateOnly.FromDayNumber((int)states[ClosedDayKey]).AddDays(1) is var next && next <= last)
            {
                await Judge(new(EnterpriseId: null, next, last, SpanKinds.Persistence | SpanKinds.Stops), ct);
                await Judge(new(EnterpriseId: null, new(last.Year, 1, 1), last, SpanKinds.Totals), ct);
            }
            foreach (var each in await due.ListDueSince((since < now ? since : now) - Overlap, last, ct))
                await Judge(each, ct);
        }
        // New rules may affect any day.
        else if (await due.FindFirstDay(ct) is { } first)
        {
            await Judge(new(EnterpriseId: null, first, last, SpanKinds.Persistence | SpanKinds.Stops), ct);
            for (var year = first.Year; year <= last.Year; year++)
                await Judge(
                    new(EnterpriseId: null, year == first.Year ? first : new(year, 1, 1), year == last.Year ? last : new(year, 12, 31), SpanKinds.Totals),
                    ct
                );
        }
        foreach (var (key, value) in new[] { (FollowedKey, now.ToUnixTimeMilliseconds()), (ClosedDayKey, closed), (Rules, rules) })
            await db.SavePosition(key, value, ct);
    }

    private async Task Judge(SpansDue.Due each, CancellationToken ct)
    {
        // Amounts are summed from the beginning of the year anyway.
        var days = each.Kinds == SpanKinds.Totals ? each.To.DayNumber - each.From.DayNumber + 1 : DaysPerBatch;
        for (var from = each.From; from <= each.To; from = from.AddDays(days))
        {
            var to = from.AddDays(days - 1) < each.To ? from.AddDays(days - 1) : each.To;
            // New rules are applied to all years, so the lock is taken for each stretch and arriving values are judged in between.
            await using var heldLock = await judgingLock.Take(db, ct);
            await SyncVerdicts(each with { From = from, To = to }, await spans.JudgeDays(from, to, each.EnterpriseId, each.Kinds, ct), ct);
        }
    }

    private async Task SyncVerdicts(SpansDue.Due due, List<SpanJudged> judged, CancellationToken ct)
    {
        var (since, until, enterprise) = (BeijingTime.StartOf(due.From), BeijingTime.StartOf(due.To.AddDays(1)), due.EnterpriseId);
        var reasons = SpanVerdict.Reasons.Where(reason => due.Kinds.HasFlag(KindOf(reason))).ToList();
        var storedVerdicts = (
            await db
                .Verdicts.Where(v =>
                    v.SupersededAt == null
                    && reasons.Contains(v.Reason)
                    && v.StartAt >= since
                    && v.StartAt < until
                    && (enterprise == null || v.EnterpriseId == enterprise)
                )
                .ToListAsync(ct)
        ).ToDictionary(v => (v.OutletId, v.Factor, v.StartAt));
        var (audit, supervision) = (new AuditRecord("verdict.judge", "verdict", NewId.Make(), ""), book.SupervisionOn(db.Today));
        var (digests, supersededCount) = (new List<string>(), 0);
        foreach (var each in judged)
        {
            var at = BeijingTime.InstantOf(each.Verdict.Start);
            storedVerdicts.Remove((each.Outlet.Id, each.Verdict.Pollutant, at), out var before);
            if (before?.Digest == each.Verdict.ComputeDigest())
                continue;
            var record = Record(each, at);
            if (before is not null)
                (before.SupersededAt, before.SupersededBy, before.SupersededWhy) = (db.Now, record.Id, "数据、标记或判定有变化，重新统计");
            db.Verdicts.Add(record);
            digests.Add(record.Digest);
            if (supervision?.TriggerOf(each.Verdict) is { } trigger)
                audit.Publish(record.ToEvent(trigger));
        }
        foreach (var before in storedVerdicts.Values)
        {
            (before.SupersededAt, before.SupersededWhy) = (db.Now, "数据、标记或判定有变化，重新统计后不再达到");
            audit.Publish(new ExceedanceEnded(before.OutletId, before.Factor, before.StartAt, "重新统计后不再达到", before.Id));
            supersededCount++;
        }
        if (digests.Count + supersededCount == 0)
            return;
        if (digests.Count > 0)
            audit.AddEvidence("reading.batch", BatchRoot.Of(digests), digests.Count);
        await db.RunUnderLock(
            () => db.Commit(audit with { Title = $"累计判定：{digests.Count}项" + (supersededCount > 0 ? $"，{supersededCount}项不再达到" : "") }, ct),
            ct
        );
        db.ChangeTracker.Clear();
        live.Raise("verdicts");
    }

    private static SpanKinds KindOf(string reason) =>
        reason switch
        {
            "total-warning" or "total-exceeded" => SpanKinds.Totals,
            "work-in-stop" => SpanKinds.Stops,
            _ => SpanKinds.Persistence,
        };

    private VerdictRecord Record(SpanJudged each, DateTimeOffset at) =>
        VerdictRecord.Of(
            each.Verdict,
            each.Verdict.ComputeDigest(),
            each.Outlet,
            each.Name,
            at,
            book.SupervisionOn(each.Verdict.Day)?.ColourOf(each.Verdict, 0),
            book,
            db.Now
        );
}
