namespace Qingjian.Monitoring.Checking.SelfTests;

/// <summary>Whether the models would notice that a factor was halved.</summary>
internal enum Sight
{
    [Label("可识别", Tone.Good)]
    Watched,

    [Label("减半也无法识别", Tone.Bad)]
    Blind,

    [Label("数据不足，未测试", Tone.Paused)]
    Untested,
}

/// <summary>The last self-test of one factor of an outlet. Each test replaces it. The enterprise must never read it.</summary>
internal sealed class FactorTest : IDivisionScoped
{
    public required string Id { get; init; }
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }
    public required string OutletId { get; init; }
    public required string OutletName { get; init; }
    public required string Factor { get; init; }
    public required string FactorName { get; init; }
    public DateTimeOffset At { get; init; }
    public Sight Sight { get; init; }

    /// <summary>The days with values that were replayed.</summary>
    public int Days { get; init; }

    /// <summary>In percent; null if no fall that was tried raises a clue.</summary>
    public int? SmallestFall { get; init; }

    /// <summary>The highest score of the untouched values, if it reached the threshold of a clue.</summary>
    public decimal? UsualPeak { get; init; }

    /// <summary>The threshold that results for this factor.</summary>
    public decimal ClueFrom { get; init; }
    public required string RuleDigest { get; init; }

    /// <summary>The raised thresholds by outlet and factor; of one outlet only, where it is named.</summary>
    public static async Task<Func<string, IReadOnlyDictionary<string, decimal>>> LoadUsualPeaks(MonitoringDb db, string? outletId, CancellationToken ct)
    {
        var rows = await db.Set<FactorTest>()
            .AsNoTracking()
            .Where(test => test.UsualPeak != null && (outletId == null || test.OutletId == outletId))
            .ToListAsync(ct);
        var byOutlet = rows.ToLookup(test => test.OutletId);
        return outlet => byOutlet[outlet].ToDictionary(test => test.Factor, test => test.UsualPeak!.Value);
    }
}
