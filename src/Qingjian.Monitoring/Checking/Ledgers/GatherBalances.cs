using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>A calculated balance with the hits that it produced.</summary>
internal sealed record BalanceResult(SourceOutlet Outlet, BalanceDay Day, IReadOnlyList<PatternHit> Hits, PatternRule Rule);

/// <summary>Makes the balances of a day from the ledger, the inlet and the amounts as they stand now.</summary>
internal sealed class GatherBalances(MonitoringDb db, ISources sources, IReadings readings, Rulebook book)
{
    // Converts a mean flow in L/s into m³ per hour.
    private const decimal WaterHourFactor = 3.6m;
    public static readonly string[] Factors = [Balances.SulfurDioxide, Balances.ChemicalOxygenDemand, Balances.WaterFlow];

    /// <summary>The settings of a day; null before balances were made.</summary>
    public PatternRule? RuleOn(DateOnly day) => book.PatternsOn(day) is { } rule && rule.Find(RunBalances.Code) is not null ? rule : null;

    /// <summary>Outlets that have neither a ledger of the day nor an inlet are left out: there is nothing to balance.</summary>
    public async Task<List<BalanceResult>> CalculateDay(DateOnly day, IReadOnlyCollection<string> ids, CancellationToken ct)
    {
        if (RuleOn(day) is not { } rule)
            return [];
        var ledgers = await db.Set<LedgerDay>()
            .AsNoTracking()
            .Where(row => row.Day == day && row.SupersededAt == null && ids.Contains(row.OutletId))
            .ToDictionaryAsync(row => row.OutletId, ct);
        var inlets = (
            await db.Set<Inlet>().AsNoTracking().Where(each => each.SupersededAt == null && each.FromOn <= day && ids.Contains(each.OutletId)).ToListAsync(ct)
        )
            .GroupBy(each => each.OutletId)
            .ToDictionary(same => same.Key, same => same.MaxBy(each => each.FromOn)!.Mn);
        var outletsWithData = ids.Where(id => ledgers.ContainsKey(id) || inlets.GetValueOrDefault(id) is not null).Order(StringComparer.Ordinal).ToList();
        if (outletsWithData.Count == 0)
            return [];
        var outlets = await sources.LoadOutlets(outletsWithData, ct);
        var amounts = (
            await db
                .DayAmounts.AsNoTracking()
                .Where(row => row.Day == day && row.SupersededAt == null && outletsWithData.Contains(row.OutletId) && Factors.Contains(row.Factor))
                .ToListAsync(ct)
        ).ToLookup(row => row.OutletId);
        var results = new List<BalanceResult>();
        foreach (var outlet in outletsWithData.Where(outlets.ContainsKey).Select(id => outlets[id]))
        {
            if (book.MeansOn(outlet.Medium, day) is not { } means)
                continue;
            var ledger = ledgers.GetValueOrDefault(outlet.Id);
            var inlet = inlets.GetValueOrDefault(outlet.Id) is { } mn ? ReadInletDay(mn, day) : null;
            // An inlet that sends nothing all day is a connection problem, not a matter for the balance.
            if (ledger is null && inlet is { Demand.Count: 0, Water.Count: 0 })
                continue;
            var (balance, missing) = WeighDay.BuildBalance(new(day, outlet.Medium, amounts[outlet.Id].ToDictionary(row => row.Factor), ledger, inlet), means);
            var hits = Balances.FindHits(balance, rule);
            results.Add(new(outlet, Row(outlet, day, balance, hits, missing, ledger, rule), hits, rule));
        }
        return results;
    }

    /// <summary>The hits of the balances of one outlet over some days. Nothing is stored.</summary>
    public async Task<IReadOnlyList<PatternHit>> FindHits(string outletId, DateOnly from, DateOnly to, CancellationToken ct)
    {
        var hits = new List<PatternHit>();
        for (var day = from; day <= to; day = day.AddDays(1))
            foreach (var weighed in await CalculateDay(day, [outletId], ct))
                hits.AddRange(weighed.Hits);
        return hits;
    }

    private InletDay ReadInletDay(string mn, DateOnly day)
    {
        var (demand, water) = (new Dictionary<int, decimal>(), new Dictionary<int, decimal>());
        foreach (var reading in readings.Of(mn, PeriodKind.Hour, BeijingTime.StartOf(day), BeijingTime.StartOf(day.AddDays(1))))
        {
            var hour = BeijingTime.ClockOf(reading.Time).Hour;
            if (reading.Find(Balances.ChemicalOxygenDemand) is { Flag: 'N', Suspect: false, Value: { } value })
                demand[hour] = value;
            if (reading.Find(Balances.WaterFlow) is { Flag: 'N', Suspect: false } flow && (flow.Total ?? flow.Value * WaterHourFactor) is { } volume)
                water[hour] = volume;
        }
        return new(mn, demand, water);
    }

    private BalanceDay Row(
        SourceOutlet outlet,
        DateOnly day,
        PlantBalance balance,
        IReadOnlyList<PatternHit> hits,
        string missing,
        LedgerDay? ledger,
        PatternRule rule
    )
    {
        var working = Balances.DescribeCalculation(balance, rule);
        return new BalanceDay
        {
            Id = NewId.Make(),
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            Division = outlet.Division,
            OutletId = outlet.Id,
            OutletName = $"{outlet.Code} {outlet.Name}",
            Medium = outlet.Medium,
            Day = day,
            State =
                !balance.Compares ? BalanceState.Unknown
                : hits.Count > 0 ? BalanceState.Differs
                : BalanceState.Agrees,
            Expected = RoundFigure(balance.ExpectedSulfurDioxide),
            Emitted = RoundFigure(balance.SulfurDioxide),
            DemandIn = RoundFigure(balance.DemandIn),
            DemandOut = RoundFigure(balance.DemandOut),
            WaterIn = RoundFigure(balance.WaterIn),
            WaterOut = RoundFigure(balance.WaterOut),
            Ratio = RoundFigure(balance.SulfurRatio ?? balance.WaterRatio),
            Say =
                working
                + (
                    missing.Length == 0 ? ""
                    : working.Length == 0 ? $"未能衡算：{missing}"
                    : $"。另有未能衡算的：{missing}"
                ),
            LedgerId = ledger?.Id,
            Rule = rule.Rule.Digest,
            CountedAt = db.Now,
        };
    }

    private static decimal? RoundFigure(decimal? value) => value is { } known ? Math.Round(known, 4, MidpointRounding.ToEven) / 1.0000m : null;
}
