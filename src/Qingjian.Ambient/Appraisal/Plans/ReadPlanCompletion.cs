using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Appraisal.Plans;

/// <summary>Reads a plan's completion and the sites that can be added to the plan.</summary>
internal static class ReadPlanCompletion
{
    internal sealed record Choice(string Id, string Name, IReadOnlyList<PlannedFactor> Factors);

    /// <param name="Sites">The county's sites that are in use.</param>
    internal sealed record View(long Version, IReadOnlyList<MonitoringTaskTally> Lines, IReadOnlyList<Choice> Sites);

    public static async Task<Outcome<View>> Handle([ById<AmbientDb>] MonitoringPlan plan, PlanCompletion completion, ISites sites, CancellationToken ct)
    {
        var countySites =
            from site in await sites.All(ct)
            where !site.Closed && site.Division.StartsWith(plan.Division, StringComparison.Ordinal)
            select new Choice(site.Id, site.Name, [.. sites.FactorsOf(site.Kind).Select(factor => new PlannedFactor(factor.Code, factor.Name))]);
        return new View(plan.Version, await completion.TallyPlan(plan, ct), [.. countySites]);
    }
}
