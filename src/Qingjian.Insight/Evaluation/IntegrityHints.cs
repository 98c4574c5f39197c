using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Evaluation;

/// <summary>Patterns in an officer's work that a leader should ask about. They prove nothing, and are not stored.</summary>
internal sealed class IntegrityHints(Reckoner reckoner, EvaluationLaw law)
{
    /// <param name="Pattern">What the records show.</param>
    /// <param name="Advice">What may explain it, and what could be done.</param>
    /// <param name="Rows">The records.</param>
    internal sealed record Hint(string Kind, string Officer, string Pattern, string Advice, CountedCell Rows);

    /// <param name="Conditions">The thresholds for a hint, in words.</param>
    internal sealed record Found(string Conditions, IReadOnlyList<Hint> Hints);

    // Nobody chose the crew of a draw, and a case or a problem is rightly followed up by those who know it.
    private static readonly string[] Unchosen = ["double_random", "recheck", "case"];

    public async Task<Outcome<Found>> Of(Extent extent, CancellationToken ct)
    {
        reckoner.Expect("inspections.count", extent, "officer,enterprise,trigger");
        reckoner.Expect("discretion.count", extent, "officer,place");
        if (await reckoner.Read(["inspections.count", "discretion.count"], extent, ct) is { } why)
            return why;
        var rule = law.Thresholds.On(extent.To).Body;
        return new Found(
            $"一人检查同一企业{rule.RepeatVisits}次以上，且占该企业检查的{rule.RepeatPercent}%以上（双随机、回头看和案件调查不计）；"
                + $"一人承办的罚款决定有{rule.OneEndDecisions}件以上，且{rule.OneEndPercent}%以上在法定幅度的同一端。",
            [
                .. (await Repeated(extent, rule, ct))
                    .Concat(await AtOneEnd(extent, rule, ct))
                    .OrderByDescending(hint => hint.Rows.Rows)
                    .ThenBy(hint => hint.Rows.Path, StringComparer.Ordinal),
            ]
        );
    }

    private async Task<IEnumerable<Hint>> Repeated(Extent extent, Thresholds rule, CancellationToken ct)
    {
        var triggers = (await reckoner.Of("inspections.count", extent, "trigger", null, ct)).Members.Select(member => member.Key).Except(Unchosen);
        var chosen = $"trigger:{string.Join('|', triggers.Order(StringComparer.Ordinal))}";
        var all = await reckoner.Of("inspections.count", extent, "enterprise", chosen, ct);
        var pairs = await reckoner.Select("inspections", extent.Question("count", "officer,enterprise", chosen), ct);
        return from pair in pairs.Parts()
            let his = pair.Rows.Sum(row => row.Times)
            where his >= rule.RepeatVisits && pair.Members.All(member => member.Key.Length > 0)
            let visits = all.Of(pair.Members[1]).Rows
            where 100 * his >= rule.RepeatPercent * visits
            select new Hint(
                "多次检查同一企业",
                pair.Members[0].Name,
                $"{pair.Members[1].Name}的{visits}次检查中参加了{his}次",
                "可能是分工固定或者人手有限，可以考虑轮换检查人员。",
                pairs.Cells(pair)[0]
            );
    }

    private async Task<IEnumerable<Hint>> AtOneEnd(Extent extent, Thresholds rule, CancellationToken ct)
    {
        var all = await reckoner.Of("discretion.count", extent, "officer", null, ct);
        var pairs = await reckoner.Select("discretion", extent.Question("count", "officer,place", "place:lowest|highest"), ct);
        return from pair in pairs.Parts()
            let atEnd = pair.Rows.Sum(row => row.Times)
            let fines = all.Of(pair.Members[0]).Rows
            where pair.Members[0].Key.Length > 0 && fines >= rule.OneEndDecisions && 100 * atEnd >= rule.OneEndPercent * fines
            select new Hint(
                "裁量集中在一端",
                pair.Members[0].Name,
                $"承办的{fines}件罚款决定中有{atEnd}件在{pair.Members[1].Name}",
                "可能是案情相近，可以抽看几份案卷的裁量理由。",
                pairs.Cells(pair)[0]
            );
    }
}
