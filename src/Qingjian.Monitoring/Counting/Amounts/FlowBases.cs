using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>Reads the recorded bases of gas flows.</summary>
internal sealed class FlowBases(MonitoringDb db, ISources sources) : IFlowBases
{
    /// <summary>The caller's monitored outlets that have a gas flow, each with the basis that holds today.</summary>
    public async Task<List<(SourceOutlet Outlet, FlowBasis? Basis)>> ListToday(CancellationToken ct)
    {
        var today = db.Today;
        var bases = (await CurrentBases.Where(basis => basis.FromOn <= today).ToListAsync(ct)).ToLookup(basis => basis.OutletId);
        return
        [
            .. from duties in (await sources.MonitoredDuties(today, ct)).Values
            where duties.Outlet.Medium == Medium.Air && duties.Factors.Any(factor => factor.Code == MeasureAmounts.GasFlow)
            select (duties.Outlet, bases[duties.Outlet.Id].MaxBy(basis => basis.FromOn)),
        ];
    }

    public async Task<Func<Reading, decimal, decimal?>> LoadConversion(string outletId, CancellationToken ct)
    {
        var bases = await CurrentBases.Where(basis => basis.OutletId == outletId).ToListAsync(ct);
        var duties = await sources.DutiesOf(outletId, db.Today, ct);
        var units = duties?.Factors.ToDictionary(factor => factor.Code, factor => factor.Unit) ?? [];
        return (hour, volume) =>
            new FlowVolumes(bases.Where(basis => basis.FromOn <= BeijingTime.DayOf(hour.Time)).MaxBy(basis => basis.FromOn), units).ToDryStandard(
                volume,
                hour.Find
            );
    }

    private IQueryable<FlowBasis> CurrentBases => db.Set<FlowBasis>().AsNoTracking().Where(basis => basis.SupersededAt == null);
}
