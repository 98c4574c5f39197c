using System.Collections.Concurrent;

namespace Qingjian.Judgement.Limits;

/// <summary>Why a limit was left out or changed while choosing.</summary>
public sealed record LimitNote(string Code, string Text);

/// <summary>The limits that apply to one outlet on one day.</summary>
/// <param name="Day">The day of the data.</param>
/// <param name="Medium">Waste water or waste gas.</param>
/// <param name="Limits">All of them, policy commitments included.</param>
/// <param name="Notes">Standards not in force, conditions not met, permit limits that cannot be read.</param>
public sealed record LimitSet(DateOnly Day, Medium Medium, IReadOnlyList<Limit> Limits, IReadOnlyList<LimitNote> Notes)
{
    // Caches the applicable limits of each factor, because years of data are judged with one set.
    private readonly ConcurrentDictionary<(string Pollutant, LimitPeriod Period), ApplicableLimits> applicableCache = new();

    /// <summary>The limits automatic data of a factor are compared with: for an hour those of hours and single values, for a day those of days.</summary>
    internal ApplicableLimits GetApplicable(string pollutant, LimitPeriod period) => applicableCache.GetOrAdd((pollutant, period), key =>
        {
            var limits =
                key.Period == LimitPeriod.Hour
                    ? ListFor(key.Pollutant, LimitPeriod.Hour).Concat(ListFor(key.Pollutant, LimitPeriod.Instant))
                    : ListFor(key.Pollutant, key.Period);
            return new(limits.Where(limit => !limit.ManualOnly).ToArray());
        });

    /// <summary>The binding limit that automatic data of a factor are compared with, and that a violation cites; null if there is none.</summary>
    public Limit? FindBinding(string pollutant, LimitPeriod period) => GetApplicable(pollutant, period).Chosen.Binding;

    /// <summary>The limits of one factor and period.</summary>
    public IEnumerable<Limit> ListFor(string pollutant, LimitPeriod period) => Limits.Where(limit => limit.Pollutant == pollutant && limit.Period == period);

    /// <summary>True when any limit names the factor.</summary>
    public bool HasLimitFor(string pollutant) => Limits.Any(limit => limit.Pollutant == pollutant);
}
