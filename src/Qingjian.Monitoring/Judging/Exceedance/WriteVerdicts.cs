using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Marks;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Stores the results of judging in one transaction: packed rows, full records of the verdicts that need attention, evidence, events and the position
/// reached. A row with an unchanged result is left alone, so judging twice changes nothing.</summary>
internal sealed class WriteVerdicts(MonitoringDb db, Rulebook book, LiveSignals live)
{
    /// <param name="judged">Rows as judged now.</param>
    /// <param name="why">Why these periods were judged, Chinese: 数据到达, 日终判定, 补传后重新判定, …</param>
    /// <param name="state">Positions to remember with the same commit.</param>
    /// <param name="ct">Cancels.</param>
    /// <returns>Number of rows that changed.</returns>
    public async Task<int> Write(IReadOnlyList<JudgedNow> judged, string why, IReadOnlyList<(string Key, long Value)> state, CancellationToken ct)
    {
        var changed = await FindChanged(judged, ct);
        foreach (var (key, value) in state)
        {
            if (await db.States.FindAsync([key], ct) is { } known)
                known.Value = value;
            else
                db.States.Add(new JudgementState { Key = key, Value = value });
        }
        var audit = new AuditRecord("verdict.judge", "verdict", NewId.Make(), $"{why}：判定{changed.Count}组，{changed.Sum(each => each.Verdicts.Count)}项");
        var digests = changed.SelectMany(each => each.Digests).ToList();
        var root = BatchRoot.Of(digests);
        if (changed.Count > 0)
        {
            await UpdateRecords(changed, why, audit, ct);
            audit.AddEvidence("reading.batch", root, digests.Count);
        }
        else if (state.Count == 0)
            return 0;

        await using var transaction = await db.Database.BeginTransactionAsync(ct);
        await db.VerifyLockHeld(ct);
        await new JudgedRows(db).Write([.. changed.Select(each => each.Row)], audit.ObjectId, book.Digest, root, digests.Count, ct);
        if (changed.Count > 0)
            await db.Commit(audit, ct);
        else
            await SavePositions(state, ct);
        await transaction.CommitAsync(ct);
        db.ChangeTracker.Clear();
        if (changed.Count > 0)
        {
            live.Raise("verdicts");
            live.Raise("readings");
        }
        return changed.Count;
    }

    /// <summary>Withdraws the verdicts on periods that no longer have values. Their records remain, marked as superseded without a successor.</summary>
    public async Task Withdraw(IReadOnlyList<JudgedRow> rows, string why, CancellationToken ct)
    {
        if (rows.Count == 0)
            return;
        var (outlets, from, to) = (rows.Select(row => row.OutletId).Distinct().ToList(), rows.Min(StartInstantOf), rows.Max(StartInstantOf));
        var withdrawnPeriods = rows.Select(row => (row.OutletId, row.Period, StartInstantOf(row))).ToHashSet();
        var audit = new AuditRecord("verdict.judge", "verdict", NewId.Make(), $"{why}：撤回{rows.Count}组判定");
        var records = db
            .Verdicts.Where(VerdictRecord.IsSingle)
            .Where(v => v.SupersededAt == null && outlets.Contains(v.OutletId) && v.StartAt >= from && v.StartAt <= to);
        foreach (var known in (await records.ToListAsync(ct)).Where(v => withdrawnPeriods.Contains((v.OutletId, v.Period, v.StartAt))))
        {
            (known.SupersededAt, known.SupersededWhy) = (db.Now, why);
            if (known.Outcome is VerdictOutcome.Exceeded or VerdictOutcome.Warning)
                audit.Publish(new ExceedanceEnded(known.OutletId, known.Factor, known.StartAt, $"{why}，该时段不再有数据。", known.Id));
        }
        await using var transaction = await db.Database.BeginTransactionAsync(ct);
        await db.VerifyLockHeld(ct);
        await new JudgedRows(db).Remove(rows, ct);
        await db.Commit(audit, ct);
        await transaction.CommitAsync(ct);
        db.ChangeTracker.Clear();
        live.Raise("verdicts");
    }

    private async Task SavePositions(IReadOnlyList<(string Key, long Value)> state, CancellationToken ct)
    {
        foreach (var (key, value) in state)
            await db.SavePosition(key, value, ct);
    }

    private async Task<List<JudgedNow>> FindChanged(IReadOnlyList<JudgedNow> judged, CancellationToken ct)
    {
        var changed = new List<JudgedNow>();
        foreach (var period in judged.GroupBy(each => each.Row.Period))
        {
            var storedRows = await new JudgedRows(db).Read(
                period.Key,
                [.. period.Select(each => each.Row.OutletId).Distinct()],
                period.Min(each => each.Row.Slot),
                period.Max(each => each.Row.Slot),
                ct
            );
            changed.AddRange(
                period.Where(each =>
                    !storedRows.TryGetValue((each.Row.OutletId, each.Row.Slot), out var row) || row.Digest != each.Row.Digest || row.Layout != each.Row.Layout
                )
            );
        }
        return changed;
    }

    private async Task UpdateRecords(List<JudgedNow> changed, string why, AuditRecord audit, CancellationToken ct)
    {
        var now = db.Now;
        var outlets = changed.Select(each => each.Row.OutletId).Distinct().ToList();
        var (from, to) = (changed.Min(each => StartInstantOf(each.Row)), changed.Max(each => StartInstantOf(each.Row)));
        var current = (
            await db
                .Verdicts.Where(v => v.SupersededAt == null && outlets.Contains(v.OutletId) && v.StartAt >= from.AddHours(-24) && v.StartAt <= to)
                .ToListAsync(ct)
        ).ToDictionary(v => (v.OutletId, v.Factor, v.Period, v.StartAt));
        var before = current.Values.ToLookup(v => (v.OutletId, v.Period, v.StartAt));
        var compliantNextHours = await FindCompliantNextHours(changed, ct);
        foreach (var each in changed.OrderBy(each => each.Row.Start))
        {
            SupersedeObsolete(each, before[(each.Row.OutletId, each.Row.Period, StartInstantOf(each.Row))], current, why, audit, now);
            foreach (var (verdict, digest) in each.Verdicts.Zip(each.Digests))
            {
                var at = StartInstantOf(each.Row);
                var previous = current.GetValueOrDefault((verdict.Subject, verdict.Pollutant, verdict.Period, at));
                if (previous?.Digest == digest)
                    continue;
                var record = NeedsRecord(verdict) ? Record(verdict, digest, each.Law, at, CountHoursInWindow(current, verdict, at), now) : null;
                if (previous is not null)
                {
                    (previous.SupersededAt, previous.SupersededBy, previous.SupersededWhy) = (now, record?.Id, why);
                    current.Remove((verdict.Subject, verdict.Pollutant, verdict.Period, at));
                }
                if (record is not null)
                {
                    db.Verdicts.Add(record);
                    current[(record.OutletId, record.Factor, record.Period, record.StartAt)] = record;
                }
                PublishEvents(
                    audit,
                    verdict,
                    record,
                    previous,
                    at,
                    wasOver: current.ContainsKey((verdict.Subject, verdict.Pollutant, LimitPeriod.Hour, at.AddHours(-1)))
                );
                if (
                    record is not null
                    && verdict.Period == LimitPeriod.Hour
                    && compliantNextHours.Contains((verdict.Subject, verdict.Pollutant, each.Row.Slot + 1))
                )
                    audit.Publish(new ExceedanceEnded(verdict.Subject, verdict.Pollutant, at.AddHours(1), "后一小时此前已判定达标。", Withdrawn: null));
            }
        }
    }

    // An hour that arrives late may precede one that is already known to be within the limit; its exceedance has then ended as soon as it is announced.
    private async Task<HashSet<(string OutletId, string Factor, int Slot)>> FindCompliantNextHours(List<JudgedNow> changed, CancellationToken ct)
    {
        var flaggedRows = changed.Where(each => each.Row.Period == LimitPeriod.Hour && each.Verdicts.Any(NeedsRecord)).Select(each => each.Row).ToList();
        if (flaggedRows.Count == 0)
            return [];
        var rows = await new JudgedRows(db).Read(
            LimitPeriod.Hour,
            [.. flaggedRows.Select(row => row.OutletId).Distinct()],
            flaggedRows.Min(row => row.Slot) + 1,
            flaggedRows.Max(row => row.Slot) + 1,
            ct
        );
        return
        [
            .. rows.Values.SelectMany(row =>
                row.Factors.Where(each => each.Reason.Outcome == VerdictOutcome.Compliant).Select(each => (row.OutletId, each.Factor, row.Slot))
            ),
        ];
    }

    // Supersedes the records of a period that have no verdict any more, for example after a gap was filled or a mark was withdrawn.
    private static void SupersedeObsolete(
        JudgedNow each,
        IEnumerable<VerdictRecord> before,
        Dictionary<(string, string, LimitPeriod, DateTimeOffset), VerdictRecord> current,
        string why,
        AuditRecord audit,
        DateTimeOffset now
    )
    {
        foreach (var known in before.Where(known => each.Verdicts.All(verdict => verdict.Pollutant != known.Factor)))
        {
            (known.SupersededAt, known.SupersededWhy) = (now, why);
            current.Remove((known.OutletId, known.Factor, known.Period, known.StartAt));
            if (known.Outcome is VerdictOutcome.Exceeded or VerdictOutcome.Warning)
                audit.Publish(new ExceedanceEnded(known.OutletId, known.Factor, known.StartAt, $"重新判定后不再有“{known.FactorName}”的情形。", known.Id));
        }
    }

    // Publishes the events for a verdict. wasOver means that the hour before has a record, so a compliant hour now ends that exceedance.
    private void PublishEvents(AuditRecord audit, Verdict verdict, VerdictRecord? record, VerdictRecord? previous, DateTimeOffset at, bool wasOver)
    {
        if (record is not null && book.SupervisionOn(db.Today)?.TriggerOf(verdict) is { } trigger)
        {
            // A warning goes into another order than the exceedance that it replaces.
            if (previous is { Outcome: VerdictOutcome.Exceeded } && record.Outcome != VerdictOutcome.Exceeded)
                audit.Publish(new ExceedanceEnded(verdict.Subject, verdict.Pollutant, at, verdict.Sentence, previous.Id));
            var reached = record.ToEvent(trigger);
            if (record.Factor == MarkVerdict.UnmarkedCode)
                audit.Publish(new GapFound(reached, previous?.Id), db.Now + ConfirmGap.ConfirmDelay);
            else
                audit.Publish(reached);
        }
        else if (previous is not null && previous.Outcome is VerdictOutcome.Exceeded or VerdictOutcome.Warning)
            audit.Publish(new ExceedanceEnded(verdict.Subject, verdict.Pollutant, at, verdict.Sentence, previous.Id));
        else if (wasOver && verdict is { Period: LimitPeriod.Hour, Outcome: VerdictOutcome.Compliant })
            audit.Publish(new ExceedanceEnded(verdict.Subject, verdict.Pollutant, at, verdict.Sentence, Withdrawn: null));
    }

    private VerdictRecord Record(Verdict verdict, string digest, OutletLaw law, DateTimeOffset at, int hoursInWindow, DateTimeOffset now)
    {
        var alarm = verdict.Outcome is VerdictOutcome.Exceeded or VerdictOutcome.Warning;
        return VerdictRecord.Of(
            verdict,
            digest,
            law.Duties.Outlet,
            law.NameOf(verdict.Pollutant),
            at,
            alarm ? book.SupervisionOn(verdict.Day)?.ColourOf(verdict, hoursInWindow) : null,
            book,
            now
        );
    }

    private static int CountHoursInWindow(
        Dictionary<(string, string, LimitPeriod, DateTimeOffset), VerdictRecord> current,
        Verdict verdict,
        DateTimeOffset at
    ) =>
        1
        + Enumerable
            .Range(1, 23)
            .Count(back =>
                current.GetValueOrDefault((verdict.Subject, verdict.Pollutant, LimitPeriod.Hour, at.AddHours(-back)))?.Outcome
                    is VerdictOutcome.Exceeded
                        or VerdictOutcome.Warning
            );

    // Days that could not be judged are shown in the list too: somebody must find out why the data are missing. So are hours that a person has to decide about.
    private static bool NeedsRecord(Verdict verdict) =>
        verdict.Outcome is VerdictOutcome.Exceeded or VerdictOutcome.Warning
        || (verdict.Period == LimitPeriod.Day && verdict.Reason is "insufficient" or "over-range")
        || ReviewNeeded.IsNeededFor(verdict);

    private static DateTimeOffset StartInstantOf(JudgedRow row) => BeijingTime.InstantOf(row.Start);
}
