using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>物料衡算 (P19): balances each outlet and closed day once its amounts are counted, and again exactly the days whose ledger, inlet or amounts have
/// changed since. A different result is stored as a new row; the finding based on the earlier result remains stored and is marked as gone.</summary>
[Job("物料衡算")]
internal sealed class RunBalances(
    MonitoringDb db,
    GatherBalances gather,
    KeepFindings keep,
    RaiseSuspicions suspect,
    ISources sources,
    IReadings readings,
    DamagedHours damaged,
    LiveSignals live,
    TimeProvider clock
) : IRecurringJob
{
    public const string Code = "P19";

    /// <summary>When it last ran, ms since 1970.</summary>
    public const string LastRunKey = "balances-ran";

    /// <summary>Position in the list of changes, for inlets.</summary>
    public const string CursorKey = "balances-cursor";

    private const int ChangesAtOnce = 20_000,
        MaxDaysBack = 400;

    // The overlap catches rows that were committed during the last run; balancing twice changes nothing.
    private static readonly TimeSpan Overlap = TimeSpan.FromMinutes(10);

    public async Task Run(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var lastClosedDay = BeijingTime.DayOf(now).AddDays(-1);
        var states = await db
            .States.AsNoTracking()
            .Where(state => state.Key == LastRunKey || state.Key == CursorKey)
            .ToDictionaryAsync(state => state.Key, state => state.Value, ct);
        var after = states.TryGetValue(LastRunKey, out var ran) ? DateTimeOffset.FromUnixTimeMilliseconds(ran) - Overlap : DateTimeOffset.UnixEpoch;
        var outletsByDay = await FindChangedDays(after, lastClosedDay, ct);
        var cursor = await AddInletChanges(states.GetValueOrDefault(CursorKey), lastClosedDay, outletsByDay, ct);
        foreach (var (day, outlets) in outletsByDay.OrderBy(each => each.Key))
            try
            {
                await BalanceOutlets(day, outlets, ct);
            }
            catch (DamagedBlockException)
            {
                foreach (var outlet in outlets)
                    await damaged.RunUntilDamaged(() => BalanceOutlets(day, [outlet], ct));
            }
        await db.SavePosition(LastRunKey, now.ToUnixTimeMilliseconds(), ct);
        if (cursor != states.GetValueOrDefault(CursorKey))
            await db.SavePosition(CursorKey, cursor, ct);
    }

    private async Task<Dictionary<DateOnly, HashSet<string>>> FindChangedDays(DateTimeOffset after, DateOnly lastClosedDay, CancellationToken ct)
    {
        var outletsByDay = new Dictionary<DateOnly, HashSet<string>>();
        var first = lastClosedDay.AddDays(-MaxDaysBack);
        // Most outlets have neither a ledger nor an inlet, and so nothing to balance.
        var balanced = db
            .DayAmounts.AsNoTracking()
            .Where(row => db.Set<LedgerDay>().Any(day => day.OutletId == row.OutletId) || db.Set<Inlet>().Any(inlet => inlet.OutletId == row.OutletId));
        foreach (
            var row in await balanced
                .Where(row => row.CountedAt > after && row.Day >= first && GatherBalances.Factors.Contains(row.Factor))
                .Select(row => new { row.Day, row.OutletId })
                .ToListAsync(ct)
        )
            AddOutlet(outletsByDay, row.Day, row.OutletId);
        foreach (
            var row in await db.Set<LedgerDay>().AsNoTracking().Where(row => row.MadeAt > after).Select(row => new { row.Day, row.OutletId }).ToListAsync(ct)
        )
            AddOutlet(outletsByDay, row.Day, row.OutletId);
        foreach (
            var inlet in await db.Set<Inlet>()
                .AsNoTracking()
                .Where(each => each.SetAt > after)
                .Select(each => new { each.FromOn, each.OutletId })
                .ToListAsync(ct)
        )
            for (var day = inlet.FromOn > first ? inlet.FromOn : first; day <= lastClosedDay; day = day.AddDays(1))
                AddOutlet(outletsByDay, day, inlet.OutletId);
        return outletsByDay;
    }

    private async Task<long> AddInletChanges(long cursor, DateOnly lastClosedDay, Dictionary<DateOnly, HashSet<string>> outletsByDay, CancellationToken ct)
    {
        var inlets = (
            await db.Set<Inlet>()
                .AsNoTracking()
                .Where(each => each.SupersededAt == null && each.Mn != null)
                .Select(each => new
                {
                    each.Mn,
                    each.OutletId,
                    each.FromOn,
                })
                .ToListAsync(ct)
        ).ToLookup(each => each.Mn!, StringComparer.OrdinalIgnoreCase);
        if (inlets.Count == 0)
            return cursor;
        while (readings.ListChanges(cursor, ChangesAtOnce) is { Count: > 0 } changes)
        {
            foreach (var change in changes)
                if (change.Kind == PeriodKind.Hour && BeijingTime.DayOf(change.Time) is var day && day <= lastClosedDay)
                    foreach (var inlet in inlets[change.Mn].Where(each => each.FromOn <= day))
                        AddOutlet(outletsByDay, day, inlet.OutletId);
            cursor = changes[^1].Position;
        }
        return cursor;
    }

    /// <summary>Balances one day of some outlets.</summary>
    public async Task BalanceOutlets(DateOnly day, HashSet<string> ids, CancellationToken ct)
    {
        var results = await gather.CalculateDay(day, ids, ct);
        var known = await db.Set<BalanceDay>()
            .Where(row => row.Day == day && row.SupersededAt == null && ids.Contains(row.OutletId))
            .ToDictionaryAsync(row => row.OutletId, ct);
        var changed = 0;
        foreach (var before in known.Values)
            if (results.Find(each => each.Outlet.Id == before.OutletId) is not { } current || !before.SameAs(current.Day))
                (before.SupersededAt, changed) = (db.Now, changed + 1);
        foreach (var current in results.Where(each => !known.TryGetValue(each.Outlet.Id, out var before) || before.SupersededAt is not null))
        {
            db.Add(current.Day);
            changed++;
        }
        if (changed > 0)
        {
            await db.Commit(
                new AuditRecord("balance.count", "balance", NewId.Make(), $"物料衡算 {day:yyyy-MM-dd}：{results.Count}个排放口，{changed}条变化"),
                ct
            );
            live.Raise("ledgers");
        }
        db.ChangeTracker.Clear();

        // Updates the findings to match the stored balances, each day separately.
        var (from, until) = (day.ToDateTime(TimeOnly.MinValue), day.AddDays(1).ToDateTime(TimeOnly.MinValue));
        var outlets = await sources.LoadOutlets([.. results.Select(each => each.Outlet.Id).Union(known.Keys)], ct);
        foreach (var outlet in outlets.Values.OrderBy(each => each.Id, StringComparer.Ordinal))
        {
            var current = results.Find(each => each.Outlet.Id == outlet.Id);
            if ((current?.Rule ?? gather.RuleOn(day)) is not { } rule)
                continue;
            if (await keep.StoreHits(outlet, current?.Hits ?? [], rule, from, until, code => code == Code, ct) > 0)
                await suspect.RaiseIfDue(outlet, ct);
        }
    }

    private static void AddOutlet(Dictionary<DateOnly, HashSet<string>> outletsByDay, DateOnly day, string outlet)
    {
        if (!outletsByDay.TryGetValue(day, out var outlets))
            outletsByDay[day] = outlets = new(StringComparer.Ordinal);
        outlets.Add(outlet);
    }
}
