using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Monitoring.Supervision.Orders;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>属正常: what the checks of one cause find at one outlet is explained, until a day. Only the office reads it.</summary>
internal sealed class NormalSpell : IDivisionScoped
{
    public const int LongestDays = 180;

    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string OutletId { get; init; }

    /// <summary>Of the cause.</summary>
    public required string Code { get; init; }
    public required string Reason { get; init; }
    public DateOnly LastDay { get; init; }

    /// <summary>Of the matter when it was decided.</summary>
    public decimal Score { get; init; }

    /// <summary>Its gravest finding then. The decision is listed by it while nothing hits, so it can always be taken back.</summary>
    public required string FindingId { get; init; }
    public required UsualHits Usual { get; init; }
    public required string DecidedBy { get; init; }
    public DateTimeOffset DecidedAt { get; init; }

    /// <summary>When it was taken back or replaced; from then on it explains nothing.</summary>
    public DateTimeOffset? EndedAt { get; set; }

    public DateTimeOffset Until() => BeijingTime.StartOf(LastDay.AddDays(1));

    /// <summary>What it leaves unexplained of a hit: all, the hours after its last day, or null for nothing.</summary>
    public PatternHit? Rest(PatternHit hit)
    {
        var until = BeijingTime.ClockOf(Until());
        return hit.From >= until || !Usual.Covers(hit) ? hit
            : hit.To > until ? hit with { From = until }
            : null;
    }
}

/// <summary>Reads the decisions of 属正常.</summary>
internal static class NormalSpells
{
    /// <summary>Those that stand and reach beyond an instant, by the key of their matter, the latest first.</summary>
    public static async Task<ILookup<string, NormalSpell>> Spells(this MonitoringDb db, string? outletId, DateTimeOffset since, CancellationToken ct)
    {
        var day = BeijingTime.DayOf(since);
        var spells = db.Set<NormalSpell>().AsNoTracking().Where(s => s.EndedAt == null && s.LastDay >= day && (outletId == null || s.OutletId == outletId));
        return (await spells.ToListAsync(ct)).OrderByDescending(s => s.DecidedAt).ToLookup(s => GatheredMatter.KeyOf(s.OutletId, s.Code));
    }

    /// <summary>The ids of those whose outlet exceeded a limit while they ran.</summary>
    public static async Task<HashSet<string>> Exceeded(this MonitoringDb db, List<NormalSpell> spells, CancellationToken ct)
    {
        if (spells.Count == 0)
            return [];
        var (outlets, since) = (spells.ConvertAll(s => s.OutletId), spells.Min(s => s.DecidedAt));
        var orders = await db
            .Orders.Where(o => EF.Parameter(outlets).Contains(o.OutletId) && o.ToAt > since && o.State != OrderState.Withdrawn)
            .Where(o => o.Trigger == "hour_exceeded" || o.Trigger == "hour_dispatch" || o.Trigger == "day_exceeded")
            .Select(o => new
            {
                o.OutletId,
                o.FromAt,
                o.ToAt,
            })
            .ToListAsync(ct);
        var ofOutlets = orders.ToLookup(o => o.OutletId);
        return [.. spells.Where(s => ofOutlets[s.OutletId].Any(o => o.ToAt > s.DecidedAt && o.FromAt < s.Until())).Select(s => s.Id)];
    }
}
