using Qingjian.Judgement;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>The month before and after a finding, for its outlet and cause. The morning list uses it to show whether a matter recurs, and a clue uses it to
/// show its curve and the answers, including those given after the clue was created.</summary>
internal static class ReadMatterHistory
{
    internal sealed record Decision(DateTimeOffset At, string By, DateOnly LastDay, string Reason, DateTimeOffset? EndedAt);

    /// <param name="Questions">The latest first.</param>
    /// <param name="Decisions">Those of 属正常, the latest first.</param>
    internal sealed record Answer(
        string OutletId,
        int Days,
        IReadOnlyList<MorningHit> Hits,
        IReadOnlyList<MorningQuestion> Questions,
        IReadOnlyList<Decision> Decisions
    );

    public static async Task<Outcome<Answer>> Handle(string id, MonitoringDb db, Rulebook book, CancellationToken ct)
    {
        if (await db.Findings.AsNoTracking().FirstOrDefaultAsync(f => f.Id == id, ct) is not { } finding || book.PatternsOn(db.Today) is not { } rule)
            return Refusal.NotFound;
        var (since, until) = (finding.FromAt.AddDays(-GatherMorning.RecurrenceDays), finding.ToAt.AddDays(GatherMorning.RecurrenceDays));
        var (outlet, cause) = (finding.OutletId, rule.CauseOf(finding.Code).Code);
        var nearbyFindings = await db.Findings.AsNoTracking().Where(f => f.OutletId == outlet && f.ToAt > since && f.FromAt < until).ToListAsync(ct);
        var matterFindings = nearbyFindings.FindAll(f => (f.Counts || f.Id == id) && rule.CauseOf(f.Code).Code == cause);
        var answers = await PlantAnswers.Read(db, outlet, since, ct);
        var questions = answers.ListQuestions(GatheredMatter.KeyOf(outlet, cause)).Concat(answers.ListOrderQuestions(matterFindings));
        var decisions = await db.Set<NormalSpell>()
            .Where(s => s.OutletId == outlet && s.Code == cause && s.DecidedAt < until)
            .OrderByDescending(s => s.DecidedAt)
            .Select(s => new Decision(s.DecidedAt, s.DecidedBy, s.LastDay, s.Reason, s.EndedAt))
            .ToListAsync(ct);
        return new Answer(
            outlet,
            GatherMorning.RecurrenceDays,
            [.. matterFindings.OrderBy(f => f.FromAt).Select(f => new MorningHit(f.Id, f.Factor, f.FromAt, f.ToAt))],
            [.. questions.Where(q => q.AskedAt < until).OrderByDescending(q => q.AskedAt)],
            decisions
        );
    }
}
