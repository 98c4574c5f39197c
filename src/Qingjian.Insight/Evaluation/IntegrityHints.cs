using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Evaluation;

/// <summary>Patterns in an officer's work that a leader should ask about. They prove nothing, and are not stored.</summary>
internal sealed class IntegrityHints(MeasureCalculator calculator, EvaluationLaw law)
{
    /// <param name="Pattern">What the records show.</param>
    /// <param name="Advice">What may explain it, and what could be done.</param>
    /// <param name="Rows">The records.</param>
    internal sealed record Hint(string Kind, string Officer, string Pattern, string Advice, CountedCell Rows);

    /// <param name="Conditions">The thresholds for a hint, in words.</param>
    internal sealed record Found(string Conditions, IReadOnlyList<Hint> Hints);

    // Nobody chose the crew of a draw, and a case or a problem is rightly followed up by those who know it.
    private static readonly string[] ExemptTriggers = ["double_random", "recheck", "case"];

    public async Task<Outcome<Found>> FindHints(Extent extent, CancellationToken ct)
    {
        calculator.Expect("inspections.count", extent, "officer,enterprise,trigger");
        calculator.Expect("discretion.count", extent, "officer,place");
        if (await calculator.LoadDatasets(["inspections.count", "discretion.count"], extent, ct) is { } why)
            return why;
        var rule = law.Thresholds.On(extent.To).Body;
        return new Found(
            $"一人检查同一企业{rule.RepeatVisits}次以上，且占该企业检查的{rule.RepeatPercent}%以上（双随机、回头看和案件调查不计）；"
                + $"一人承办的罚款决定有{rule.OneEndDecisions}件以上，且{rule.OneEndPercent}%以上在法定幅度的同一端。",
            [
                .. (await FindRepeatedVisits(extent, rule, ct))
                    .Concat(await FindOneSidedFines(extent, rule, ct))
                    .OrderByDescending(hint => hint.Rows.Rows)
                    .ThenBy(hint => hint.Rows.Path, StringComparer.Ordinal),
            ]
        );
    }

    private async Task<IEnumerable<Hint>> FindRepeatedVisits(Extent extent, Thresholds rule, CancellationToken ct)
    {
        var triggers = (await calculator.Calculate("inspections.count", extent, "trigger", where: null, ct))
            .Members.Select(member => member.Key)
            .Except(ExemptTriggers);
        var triggerFilter = $"trigger:{string.Join('|', triggers.Order(StringComparer.Ordinal))}";
        var totals = await calculator.Calculate("inspections.count", extent, "enterprise", triggerFilter, ct);
        var pairs = await calculator.Select("inspections", extent.ToQuestion("count", "officer,enterprise", triggerFilter), ct);
        return from pair in pairs.GroupRows()
            let officerVisits = pair.Rows.Sum(row => row.Times)
            where officerVisits >= rule.RepeatVisits && pair.Members.All(member => member.Key.Length > 0)
            let visits = totals.Of(pair.Members[1]).Rows
            where 100 * officerVisits >= rule.RepeatPercent * visits
            select new Hint(
                "多次检查同一企业",
                pair.Members[0].Name,
                $"{pair.Members[1].Name}的{visits}次检查中参加了{officerVisits}次",
                "可能是分工固定或人手有限，可以考虑轮换检查人员。",
                pairs.CountCells(pair)[0]
            );
    }

    private async Task<IEnumerable<Hint>> FindOneSidedFines(Extent extent, Thresholds rule, CancellationToken ct)
    {
        var totals = await calculator.Calculate("discretion.count", extent, "officer", where: null, ct);
        var pairs = await calculator.Select("discretion", extent.ToQuestion("count", "officer,place", "place:lowest|highest"), ct);
        return from pair in pairs.GroupRows()
            let atEnd = pair.Rows.Sum(row => row.Times)
            let fines = totals.Of(pair.Members[0]).Rows
            where pair.Members[0].Key.Length > 0 && fines >= rule.OneEndDecisions && 100 * atEnd >= rule.OneEndPercent * fines
            select new Hint(
                "裁量集中在一端",
                pair.Members[0].Name,
                $"承办的{fines}件罚款决定中有{atEnd}件在{pair.Members[1].Name}",
                "可能是案情相近，可以抽查部分案卷的裁量理由。",
                pairs.CountCells(pair)[0]
            );
    }
}
