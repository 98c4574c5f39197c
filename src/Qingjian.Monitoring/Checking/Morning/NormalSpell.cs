using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Monitoring.Supervision.Orders;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>属正常: a decision that the findings of one cause at one outlet are explained, until a given day. Only the bureau reads it.</summary>
internal sealed class NormalSpell : IDivisionScoped
{
    public const int MaxDays = 180;

    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string OutletId { get; init; }

    /// <summary>The code of the cause.</summary>
    public required string Code { get; init; }
    public required string Reason { get; init; }
    public DateOnly LastDay { get; init; }

    /// <summary>The matter's score when it was decided.</summary>
    public decimal Score { get; init; }

    /// <summary>The matter's gravest finding at the time. While there are no hits the decision is listed under this finding, so it can always be
    /// withdrawn.</summary>
    public required string FindingId { get; init; }
    public required UsualHits Usual { get; init; }
    public required string DecidedBy { get; init; }
    public DateTimeOffset DecidedAt { get; init; }

    /// <summary>When it was taken back or replaced; from then on it explains nothing.</summary>
    public DateTimeOffset? EndedAt { get; set; }

    public DateTimeOffset Until() => BeijingTime.StartOf(LastDay.AddDays(1));

    /// <summary>The part of a hit that the decision leaves unexplained: the whole hit, the hours after the last day, or null for none.</summary>
    public PatternHit? UnexplainedPart(PatternHit hit)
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
    /// <summary>The decisions that have not been ended and reach beyond an instant, by the key of their matter, the latest first.</summary>
    public static async Task<ILookup<string, NormalSpell>> LoadSpells(this MonitoringDb db, string? outletId, DateTimeOffset since, CancellationToken ct)
    {
        var day = BeijingTime.DayOf(since);
        var spells = db.Set<NormalSpell>().AsNoTracking().Where(s => s.EndedAt == null && s.LastDay >= day && (outletId == null || s.OutletId == outletId));
        return (await spells.ToListAsync(ct)).OrderByDescending(s => s.DecidedAt).ToLookup(s => GatheredMatter.KeyOf(s.OutletId, s.Code));
    }

    /// <summary>The ids of the decisions whose outlet exceeded a limit while they were in force.</summary>
    public static async Task<HashSet<string>> FindExceededSpells(this MonitoringDb db, List<NormalSpell> spells, CancellationToken ct)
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
        var ordersByOutlet = orders.ToLookup(o => o.OutletId);
        return [.. spells.Where(s => ordersByOutlet[s.OutletId].Any(o => o.ToAt > s.DecidedAt && o.FromAt < s.Until())).Select(s => s.Id)];
    }
}
