using Qingjian.Judgement;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>复算: whether the version that found a finding finds it again. Changes nothing.</summary>
internal static class ReplayFinding
{
    /// <param name="Found">The check hits the same hours again.</param>
    /// <param name="Same">With the same statistic.</param>
    /// <param name="Sentence">Chinese.</param>
    internal sealed record Replayed(bool Found, bool Same, string Sentence);

    public static void Map(RouteGroupBuilder findings) =>
        findings.MapGet("/{id}/replay", Handle).Requires(Permission.ReadClues).WithSummary("按原始数据复算异常发现");

    private static async Task<Outcome<Replayed>> Handle(
        [ById<MonitoringDb>] CheckFinding kept,
        Rulebook book,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        if (!RecomputeFinding.CanReplay(kept, book))
            return Refusal.Of("no-replay", "只有按小时数据得出、规则版本仍在库中的发现可以复算；请直接查看其数据。");
        await using var system = scopes.AsSystem();
        var hits = await system.ServiceProvider.GetRequiredService<RecomputeFinding>().FindHits(kept, RecomputeFinding.FindRuleVersion(kept, book)!, ct);
        var identicalHit = hits.Find(hit => Math.Round(hit.Statistic, 4) == kept.Statistic);
        var sentence =
            identicalHit is not null ? $"复算结果一致：{identicalHit.Say}。"
            : hits.MaxBy(hit => hit.Score) is { } other
                ? $"复算仍有发现，数字不同：{other.Say}。数据其后有补传、更正，或发现由多次核查合并而成时，会出现此类差异。"
            : "按现有数据复算，未得出该项发现。请查看该时段的数据是否有过补传、更正或标记。";
        return new Replayed(hits.Count > 0, identicalHit is not null, sentence);
    }
}
