using Qingjian.Matters.Contract;

namespace Qingjian.Matters.Plans;

/// <summary>Supplies the approved plans to the public site.</summary>
internal sealed class ApprovedPlans(MattersDb db) : IVisitPlans
{
    public async Task<IReadOnlyList<VisitsOfCounty>> ListForYear(int year, CancellationToken ct)
    {
        var plans = await db.Set<YearPlan>()
            .AsNoTracking()
            .Where(p => p.Year == year && p.State == PlanState.Approved)
            .OrderBy(p => p.Division)
            .ToListAsync(ct);
        return [.. plans.SelectMany(plan => plan.Lines.Select(line => new VisitsOfCounty(plan.Division, line.Name, line.Enterprises, line.Quarters)))];
    }
}
