using Qingjian.Judgement;
using Qingjian.Judgement.Electricity;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Devices.Meters;
using Qingjian.Registry.Contract;
using FactorSeries = Qingjian.Judgement.Patterns.FactorSeries;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>The power of linked production and treatment facilities at the same moments.</summary>
/// <param name="Powers">In order of time.</param>
/// <param name="ProductionRated">kW.</param>
/// <param name="TreatmentRated">kW.</param>
internal sealed record LinkedPower(IReadOnlyList<PlantPower> Powers, decimal ProductionRated, decimal TreatmentRated);

/// <summary>The electricity data that accompany the hour values of an outlet.</summary>
/// <param name="Treatment">kWh of fans, pumps and treatment of the outlet by hour, Beijing clock.</param>
/// <param name="Linked">Production against treatment, from the first hour looked at.</param>
internal sealed record OutletPower(IReadOnlyDictionary<DateTime, decimal> Treatment, IReadOnlyList<LinkedPower> Linked)
{
    private const string WaterFlow = "w00000",
        GasFlow = "a00000";

    // Convert a mean flow (L/s of water, m³/s of gas) into m³ per hour.
    private const decimal WaterHourFactor = 3.6m,
        GasHourFactor = 3600m;

    public static OutletPower None { get; } = new(new Dictionary<DateTime, decimal>(), []);

    /// <summary>The series with the electricity of treatment beside each hour (P23).</summary>
    public FactorSeries WithPower(FactorSeries series) =>
        Treatment.Count == 0
            ? series
            : series with
            {
                Hours = [.. series.Hours.Select(hour => Treatment.TryGetValue(hour.Start, out var kwh) ? hour with { Power = kwh } : hour)],
            };

    /// <summary>P08 and P09.</summary>
    public IEnumerable<PatternHit> FindHits(GatheredOutlet gathered, DateTime from, PatternRule rule)
    {
        var flow = gathered.Factors.FirstOrDefault(series => series.Factor is WaterFlow or GasFlow);
        var hits =
            flow is null || Treatment.Count == 0
                ? []
                : Electricity
                    .FindFlowPowerMismatch([.. flow.Hours.Select(hour => new PowerHour(hour.Start, HourVolume(flow, hour), hour.Power))], from, rule)
                    .Select(hit => hit with { Factor = flow.Factor });
        return hits.Concat(
            Linked.SelectMany(linked => Electricity.FindUntreatedProduction(linked.Powers, linked.ProductionRated, linked.TreatmentRated, rule))
        );
    }

    private static decimal? HourVolume(FactorSeries flow, SeriesHour hour) =>
        hour is not { Received: true, Flag: 'N' } ? null : hour.Total ?? hour.Measured * (flow.Factor == WaterFlow ? WaterHourFactor : GasHourFactor);
}

/// <summary>Reads the meters that apply to an outlet: those registered for it, and all meters of an enterprise that has only one outlet.</summary>
internal sealed class GatherPower(MonitoringDb db, MeterPower power, ISources sources, Rulebook book)
{
    private const int MaxDays = 31,
        BaselineDays = 31;

    public async Task<OutletPower> LoadPower(SourceOutlet outlet, DateTime from, DateTime until, CancellationToken ct)
    {
        if (book.ElectricityOn(DateOnly.FromDateTime(until)) is not { } rule)
            return OutletPower.None;
        var (groups, treatment) = await LoadMeters(outlet, ct);
        if (treatment.Count == 0)
            return OutletPower.None;

        var first = from > until.AddDays(-MaxDays) ? from : until.AddDays(-MaxDays);
        var history = power.ReadPower(treatment, BeijingTime.InstantOf(first.AddDays(-BaselineDays)), BeijingTime.InstantOf(until), rule);
        return new(
            CombinedPower.SumHourlyEnergy([.. treatment.Select(meter => history[meter.Id])], BeijingTime.ClockOf, rule),
            BuildLinkedPower(groups, first, until, rule)
        );
    }

    /// <summary>kWh by hour of the production that belongs to an outlet; empty without such meters.</summary>
    public async Task<IReadOnlyDictionary<DateTime, decimal>> Production(SourceOutlet outlet, DateTime from, DateTime until, CancellationToken ct)
    {
        var meters = (await LoadMeters(outlet, ct)).Groups.SelectMany(group => group.Production).Distinct().ToList();
        if (meters.Count == 0 || book.ElectricityOn(DateOnly.FromDateTime(until)) is not { } rule)
            return new Dictionary<DateTime, decimal>();
        var readingsByMeter = power.ReadPower(meters, BeijingTime.InstantOf(from), BeijingTime.InstantOf(until), rule);
        return CombinedPower.SumHourlyEnergy([.. meters.Select(meter => readingsByMeter[meter.Id])], BeijingTime.ClockOf, rule);
    }

    /// <summary>The treatment meters that apply to an outlet, and the groups that link them with production meters.</summary>
    public async Task<(List<(List<MeterPoint> Production, List<MeterPoint> Treatment)> Groups, List<MeterPoint> Treatment)> LoadMeters(
        SourceOutlet outlet,
        CancellationToken ct
    )
    {
        var meters = await db.Set<MeterPoint>()
            .AsNoTracking()
            .Where(meter => meter.EnterpriseId == outlet.EnterpriseId && meter.RetiredAt == null)
            .OrderBy(meter => meter.Name)
            .ToListAsync(ct);
        if (meters.Count == 0)
            return ([], []);
        var isOnlyOutlet = (await sources.OutletsOf(outlet.EnterpriseId, ct)).Count(each => !each.Closed) == 1;
        var treatment = meters
            .Where(meter => meter.Kind == MeterKind.Treatment && (meter.OutletId == outlet.Id || (meter.OutletId is null && isOnlyOutlet)))
            .ToList();
        return (treatment.Count == 0 ? [] : await LoadMeterGroups(outlet, meters, treatment, ct), treatment);
    }

    // Groups follow the registered linkages; a plant with one outlet and no registered linkage is treated as one group.
    private async Task<List<(List<MeterPoint> Production, List<MeterPoint> Treatment)>> LoadMeterGroups(
        SourceOutlet outlet,
        List<MeterPoint> meters,
        List<MeterPoint> treatment,
        CancellationToken ct
    )
    {
        var linkages = await db.Set<MeterLinkage>()
            .AsNoTracking()
            .Where(linkage => linkage.EnterpriseId == outlet.EnterpriseId && linkage.RetiredAt == null)
            .ToListAsync(ct);
        var groups = linkages
            .Where(linkage => linkage.Treatment.Any(id => treatment.Exists(meter => meter.Id == id)))
            .Select(linkage => (Production: FindMeters(linkage.Production), Treatment: FindMeters(linkage.Treatment)))
            .ToList();
        if (linkages.Count == 0)
            groups.Add((meters.FindAll(meter => meter.Kind == MeterKind.Production), treatment));
        return groups.FindAll(group => group.Production.Count > 0 && group.Treatment.Count > 0);

        List<MeterPoint> FindMeters(IReadOnlyList<string> ids) => meters.FindAll(meter => ids.Contains(meter.Id));
    }

    private List<LinkedPower> BuildLinkedPower(
        List<(List<MeterPoint> Production, List<MeterPoint> Treatment)> groups,
        DateTime from,
        DateTime until,
        ElectricityRule rule
    )
    {
        var (start, end) = (BeijingTime.InstantOf(from), BeijingTime.InstantOf(until));
        return groups.ConvertAll(group =>
        {
            var readingsByMeter = power.ReadPower([.. group.Production, .. group.Treatment], start, end, rule);
            var together = CombinedPower.PairReadings(
                [.. group.Production.Select(meter => readingsByMeter[meter.Id])],
                [.. group.Treatment.Select(meter => readingsByMeter[meter.Id])],
                BeijingTime.ClockOf,
                rule
            );
            return new LinkedPower(
                [.. together.Where(moment => moment.At >= from)],
                group.Production.Sum(meter => meter.RatedKw),
                group.Treatment.Sum(meter => meter.RatedKw)
            );
        });
    }
}
