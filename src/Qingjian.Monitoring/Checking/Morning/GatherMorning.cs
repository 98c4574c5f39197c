using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Checking.SelfTests;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>Gathers findings into one matter for each outlet and cause. Only what people did is stored, so a matter follows late data, findings
/// that are set aside and new weights at once.</summary>
internal sealed class GatherMorning(MonitoringDb db, Rulebook book, IAnomalyClues clues, CompareStop stops)
{
    /// <summary>The number of days for which a question keeps its matter open, and for which recurrences are shown.</summary>
    public const int RecurrenceDays = 30;

    /// <summary>The matters, the most pressing first; of one outlet only, where it is named.</summary>
    public async Task<List<GatheredMatter>> ListMatters(string? outletId, CancellationToken ct)
    {
        if (book.PatternsOn(db.Today) is not { } rule)
            return [];
        var (monthAgo, scoreSince) = (db.Now.AddDays(-RecurrenceDays), db.Now.AddDays(-rule.ScoreDays));
        var answers = await PlantAnswers.Read(db, outletId, monthAgo, ct);
        var spells = await db.LoadSpells(outletId, monthAgo, ct);
        var latest = spells.Select(same => same.First()).ToList();
        var raised = await LoadRaisedClues((await LoadSuspicions(outletId, rule, ct))[false], ct);
        var (exceeded, visitTimes) = (await db.FindExceededSpells(latest, ct), await LoadVisitTimes(raised, rule, ct));
        var (askedOutlets, decidedFindingIds) = (answers.Outlets, latest.ConvertAll(spell => spell.FindingId));
        var standing = db.Findings.AsNoTracking().Where(f => f.GoneAt == null && f.SetAsideAt == null && (outletId == null || f.OutletId == outletId));
        var findings = await standing.Where(f => f.ToAt > monthAgo && (f.ToAt > scoreSince || EF.Parameter(askedOutlets).Contains(f.OutletId))).ToListAsync(ct);
        findings.AddRange(await db.Findings.AsNoTracking().Where(f => EF.Parameter(decidedFindingIds).Contains(f.Id)).ToListAsync(ct));
        var (matters, usualPeaks) = (new List<GatheredMatter>(), await FactorTest.LoadUsualPeaks(db, outletId, ct));
        foreach (var same in findings.DistinctBy(f => f.Id).OrderBy(f => f.FromAt).ThenBy(f => f.Id, StringComparer.Ordinal).GroupBy(f => KeyOf(f, rule)))
        {
            var spell = spells[same.Key].FirstOrDefault();
            var ownRule = rule with { UsualPeaks = usualPeaks(same.First().OutletId) };
            if (BuildMatter(same, spell, spell is not null && exceeded.Contains(spell.Id), answers, ownRule) is not { } matter)
                continue;
            var (earlier, now) = (raised[matter.Leading.OutletId].Select(each => each.Clue).ToList(), BeijingTime.ClockOf(db.Now));
            var pauseEndReason = CluePause.DescribeException(earlier, matter.Scored, now, rule);
            var hasOpenClue =
                pauseEndReason is null
                && visitTimes[same.Key].Any(visit => visit is not { } over || !same.Any(f => f.Counts && PlantAnswers.GoesOnAfter(f, over)));
            if ((pauseEndReason ?? (!hasOpenClue && visitTimes.Contains(same.Key) ? "现场检查之后仍在出现" : null)) is { } reason)
                matter = matter with { Scored = matter.Scored with { Reasons = [.. matter.Scored.Reasons, reason] } };
            matter = matter with { Paused = CluePause.IsPaused(earlier, matter.Scored, now, rule) };
            matter = matter with { Checks = [.. await stops.CheckAnswer(matter, ct), .. matter.Checks] };
            matters.Add(matter with { Stage = hasOpenClue ? MorningStage.Clue : StageOf(matter, answers) });
        }
        return [.. matters.OrderByDescending(m => DailyList.Priority(m.Scored.Score, m.Scored.MayBeClue, m.Stage))];
    }

    public static string KeyOf(CheckFinding finding, PatternRule rule) => GatheredMatter.KeyOf(finding.OutletId, rule.CauseOf(finding.Code).Code);

    /// <summary>The suspicions reported to enforcement within the days for which a clue stands, grouped by whether the clue was withdrawn as a
    /// mistake.</summary>
    public async Task<ILookup<bool, Suspicion>> LoadSuspicions(string? outletId, PatternRule rule, CancellationToken ct)
    {
        var since = db.Now.AddDays(-rule.ClueAgainDays);
        var told = await db.Suspicions.AsNoTracking().Where(s => s.ToldAt > since && (outletId == null || s.OutletId == outletId)).ToListAsync(ct);
        var withdrawn = told.Count == 0 ? [] : await clues.ListWithdrawn(since, ct);
        return told.ToLookup(s =>
            withdrawn.Any(clue => (clue.OutletId, clue.From, clue.To) == (s.OutletId, s.FromAt, s.ToAt) && clue.RegisteredAt >= s.ToldAt)
        );
    }

    // The raised clues by outlet, each with the hits on which it was based.
    private async Task<ILookup<string, (Suspicion Told, RaisedClue Clue)>> LoadRaisedClues(IEnumerable<Suspicion> standing, CancellationToken ct)
    {
        var ids = standing.SelectMany(s => s.FindingIds).ToList();
        var hits =
            ids.Count == 0
                ? []
                : await db.Findings.AsNoTracking().Where(f => EF.Parameter(ids).Contains(f.Id)).ToDictionaryAsync(f => f.Id, f => f.AsHit(), ct);
        return standing.ToLookup(
            s => s.OutletId,
            s => (s, new RaisedClue(BeijingTime.ClockOf(s.ToldAt), [.. s.FindingIds.Select(hits.GetValueOrDefault).OfType<PatternHit>()]))
        );
    }

    // For the clues of each matter, when the visit was reported; null while it is not.
    private async Task<ILookup<string, DateTimeOffset?>> LoadVisitTimes(
        ILookup<string, (Suspicion Told, RaisedClue Clue)> raised,
        PatternRule rule,
        CancellationToken ct
    )
    {
        var since = db.Now.AddDays(-rule.ClueAgainDays);
        var visited = await clues.ListVisited(since, ct);
        var singleHits = (await clues.ListHitsMadeClues(since, ct)).Select(id => (Id: id, At: visited.FirstOrDefault(clue => clue.HitId == id)?.ReportedAt));
        var clueHits = raised
            .SelectMany(same => same)
            .SelectMany(each => each.Told.FindingIds.Select(id => (Id: id, At: FindVisitTime(each.Told))))
            .Concat(singleHits)
            .ToList();
        var ids = clueHits.ConvertAll(each => each.Id);
        var checks = await db
            .Findings.Where(f => EF.Parameter(ids).Contains(f.Id))
            .Select(f => new
            {
                f.Id,
                f.OutletId,
                f.Code,
            })
            .ToListAsync(ct);
        return checks
            .Join(clueHits, f => f.Id, each => each.Id, (f, each) => (Key: GatheredMatter.KeyOf(f.OutletId, rule.CauseOf(f.Code).Code), each.At))
            .ToLookup(each => each.Key, each => each.At);

        DateTimeOffset? FindVisitTime(Suspicion s) =>
            visited.FirstOrDefault(clue => (clue.OutletId, clue.From, clue.To) == (s.OutletId, s.FromAt, s.ToAt) && clue.ReportedAt >= s.ToldAt)?.ReportedAt;
    }

    private GatheredMatter? BuildMatter(IGrouping<string, CheckFinding> same, NormalSpell? spell, bool exceeded, PlantAnswers answers, PatternRule rule)
    {
        // After its last day a decision still explains the hits and the questions of its time; the matter opens again with what is new.
        var expiredSpell = spell?.LastDay < db.Today && !exceeded ? spell : null;
        var runningSpell = spell?.LastDay >= db.Today ? spell : null;
        var questions = answers.ListQuestions(same.Key).Where(q => expiredSpell is null || q.AskedAt > expiredSpell.DecidedAt).ToList();
        var since = questions.Select(q => q.AskedAt).Append(db.Now).Min().AddDays(-rule.ScoreDays);
        PatternHit? UnexplainedPart(CheckFinding f) => expiredSpell is null ? f.AsHit() : expiredSpell.UnexplainedPart(f.AsHit());
        var found = same.Where(f => f.Counts && f.ToAt > since && UnexplainedPart(f) is not null).ToList();
        var outlasts = expiredSpell is not null && found.Count > 0;
        if (found.Count == 0 && !exceeded)
            found = [.. same.Where(f => f.Id == spell?.FindingId)];
        if (found.Count == 0)
            return null;
        // A matter that only a question or a decision keeps listed shows the score of its last hit's day.
        var last = found.Max(f => f.ToAt);
        var clock = BeijingTime.ClockOf(last > db.Now.AddDays(-rule.ScoreDays) ? db.Now : last);
        var scored = ScoreMatters.Of(found.Select(f => UnexplainedPart(f) ?? f.AsHit()), clock, rule)[0];
        var question = questions.Concat(answers.ListOrderQuestions(found)).MaxBy(q => q.AskedAt);
        var worse = exceeded ? "该排放口出现了超标" : runningSpell?.Usual.DescribeWorsening(scored, clock, rule);
        return new(scored, found, FindLeading(found, rule))
        {
            Question = question,
            Checks = answers.CheckAnswer(question, found, db.Today),
            Normal = (runningSpell ?? expiredSpell) is { } shown ? new(shown.LastDay, shown.Reason, shown.DecidedBy, worse) : null,
            OutlastsNormal = outlasts,
        };
    }

    /// <summary>The gravest finding of the check and factor that score highest by themselves.</summary>
    public static CheckFinding FindLeading(IReadOnlyCollection<CheckFinding> found, PatternRule rule)
    {
        var last = BeijingTime.ClockOf(found.Max(f => f.ToAt));
        return found
            .GroupBy(f => (f.Code, f.Factor))
            .MaxBy(same => ScoreMatters.Of(same.Select(f => f.AsHit()), last, rule).Sum(matter => matter.Score))!
            .MaxBy(f => (f.Score, f.ToAt))!;
    }

    private MorningStage StageOf(GatheredMatter matter, PlantAnswers answers) =>
        matter switch
        {
            { Normal: { Worse: null }, OutlastsNormal: false } => MorningStage.Normal,
            { Question: { AnsweredAt: null } open } => open.DueAt < db.Now ? MorningStage.Unanswered : MorningStage.Asked,
            { Scored.MayBeClue: false, Question: null or { Stated: null } } when matter.Findings.TrueForAll(answers.IsSettled) => MorningStage.Settled,
            { Question: null } => MorningStage.Unasked,
            _ => matter.Checks.All(check => check.Holds) ? MorningStage.Answered : MorningStage.Contradicted,
        };
}
