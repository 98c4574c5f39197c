using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Monitoring.Checking.Morning;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>When the findings of one outlet and cause reach the rule's score threshold, notifies enforcement once, with the table of evidence. The result is a
/// clue for a person, never a violation by itself.</summary>
internal sealed class RaiseSuspicions(MonitoringDb db, GatherMorning gather, Rulebook book, FileStore files, IImportedReadings imported, LiveSignals live)
{
    private const long MaxFileBytes = 20L * 1024 * 1024;

    /// <summary>Scores by today's version, as the morning list does, whichever version found the hits.</summary>
    public async Task RaiseIfDue(SourceOutlet outlet, CancellationToken ct)
    {
        if (book.PatternsOn(db.Today) is not { } rule)
            return;
        var since = db.Now.AddDays(-rule.ScoreDays);
        var findings = await db
            .Findings.AsNoTracking()
            .Where(finding => finding.OutletId == outlet.Id && finding.ToAt > since && finding.GoneAt == null && finding.SetAsideAt == null)
            .ToListAsync(ct);
        var scored = ScoreMatters.Of(findings.Select(finding => finding.AsHit()), BeijingTime.ClockOf(db.Now), rule);
        var clueCauses = scored.Where(matter => matter.IsClue(rule)).Select(matter => matter.Cause.Code).ToList();
        if (clueCauses.Count == 0)
            return;
        // While a clue stands, a further cause goes to the morning list. Only once its own hits no longer count can new evidence end that.
        var byWithdrawn = await gather.LoadSuspicions(outlet.Id, rule, ct);
        if (byWithdrawn[false].Any(told => told.ToldAt > since))
            return;
        var withdrawnFindingIds = byWithdrawn[true].SelectMany(each => each.FindingIds).ToHashSet();
        var due = (await gather.ListMatters(outlet.Id, ct))
            .Where(matter =>
                clueCauses.Contains(matter.Scored.Cause.Code) && matter.Scored.IsClue(rule) && (rule.Scoring is null || HoldsByItsOwnVersion(matter))
            )
            .Where(matter =>
                matter is { Paused: false, Stage: not (MorningStage.Clue or MorningStage.Normal) }
                && !matter.Findings.TrueForAll(f => withdrawnFindingIds.Contains(f.Id))
            )
            .MaxBy(matter => matter.Scored.Score);
        // An import may add weeks of past data at once and may be withdrawn, so in that case a person creates the clue from the morning list.
        if (
            due is not null
            && (
                await imported.ListJudgedFiles(
                    outlet.Id,
                    BeijingTime.DayOf(due.Findings.Min(f => f.FromAt)),
                    BeijingTime.DayOf(due.Findings.Max(f => f.ToAt)),
                    ct
                )
            ).Count == 0
        )
            await RaiseClue(outlet, due, person: null, advice: null, ct);
    }

    /// <summary>Creates a clue from a matter, whatever its score.</summary>
    /// <param name="person">The person who decided; null where the score triggered the clue.</param>
    /// <param name="advice">What he advises the officers.</param>
    public async Task RaiseClue(SourceOutlet outlet, GatheredMatter matter, string? person, string? advice, CancellationToken ct)
    {
        var (now, score, found, rule) = (db.Now, matter.Scored.Score, matter.Findings, book.PatternsOn(db.Today)!);
        var title = person is null ? $"异常综合得分{score:0.##}，转为线索" : $"{matter.Subject}，核实后转为线索";
        var summary =
            DescribeMatter(outlet, matter, rule)
            + DescribeAnswer(matter)
            + (person is null ? "" : $"{person}核实后转来。")
            + (string.IsNullOrWhiteSpace(advice) ? "" : $"核查建议：{advice.Trim().TrimEnd('。')}。")
            + "这是线索，不是违法结论，请现场核实。";
        using var sheet = EvidenceSheet.Write(outlet, found, rule, matter.Scored, now);
        // The file is for the bureau only: the enterprise learns of a clue only when officers visit.
        var file = (
            await files.Save(
                sheet,
                $"异常线索证据-{outlet.EnterpriseName}-{outlet.Code}-{BeijingTime.DayOf(now):yyyyMMdd}.xlsx",
                outlet.Division,
                enterpriseId: null,
                MaxFileBytes,
                ct
            )
        ).Try(out var kept, out _)
            ? kept.Id
            : null;
        var suspicion = new Suspicion
        {
            Id = NewId.Make(),
            EnterpriseId = outlet.EnterpriseId,
            Division = outlet.Division,
            OutletId = outlet.Id,
            FromAt = found.Min(finding => finding.FromAt),
            ToAt = found.Max(finding => finding.ToAt),
            Score = score,
            FindingIds = [.. found.Select(finding => finding.Id)],
            FileId = file,
            ToldAt = now,
            ToldBy = person,
        };
        db.Suspicions.Add(suspicion);
        await db.Commit(
            new AuditRecord("check.suspect", "outlet", outlet.Id, $"{outlet.EnterpriseName} {outlet.Code} {title}")
                .AddEvidence(
                    "case.step",
                    new
                    {
                        suspicion.Id,
                        suspicion.OutletId,
                        suspicion.FromAt,
                        suspicion.ToAt,
                        suspicion.Score,
                        suspicion.FindingIds,
                        rule = rule.Rule.Digest,
                    }
                )
                .Publish(
                    new AnomalySuspected(
                        suspicion.Id,
                        outlet.Id,
                        outlet.EnterpriseId,
                        outlet.Division,
                        summary,
                        suspicion.FromAt,
                        suspicion.ToAt,
                        score,
                        [.. found.Select(finding => finding.Code).Distinct()],
                        file
                    )
                ),
            ct
        );
        db.ChangeTracker.Clear();
        live.Raise("findings");
    }

    // Rule versions without causes did not distinguish a rise from a fall. A matter found only by such versions must also reach the clue threshold under their
    // own scoring.
    private bool HoldsByItsOwnVersion(GatheredMatter matter) =>
        matter.Findings.Exists(f =>
            RecomputeFinding.FindRuleVersion(f, book) is not { Scoring: null } old || old.CombineHits(matter.Scored.Hits) >= old.ClueFrom
        );

    private static string DescribeMatter(SourceOutlet outlet, GatheredMatter matter, PatternRule rule)
    {
        var gravest = matter.Findings.OrderByDescending(f => f.Score * f.Weight).Prepend(matter.Leading).DistinctBy(f => f.Code).Take(3);
        return $"{outlet.EnterpriseName}{outlet.Name}{string.Join('，', matter.Scored.Reasons.Prepend(matter.Scored.Cause.Name))}。"
            + $"数据核查综合得分{matter.Scored.Score:0.##}（自动转为线索的阈值是{rule.ClueFrom:0.##}），有{matter.Findings.Count}项异常发现，主要为："
            + string.Join("；", gravest.Select(f => $"{FindingTitle.Format(f.FactorName, f.Name)}（{BeijingTime.ClockOf(f.FromAt):M月d日H时}起，{f.Say}）"))
            + (matter.Normal is { Worse: { } worse } normal ? $"。{normal.By}曾定为正常（{normal.Reason}），此后{worse}。" : "。");
    }

    private static string DescribeAnswer(GatheredMatter matter) =>
        matter.Question switch
        {
            null => "",
            { AnsweredAt: null } open => $"{BeijingTime.ClockOf(open.AskedAt):M月d日}已向企业核实，尚未答复。",
            var answered when matter.Checks.Count == 0 => $"企业答复（{answered.Cause}）：“{answered.Answer}”。",
            var answered =>
                $"企业答复（{answered.Cause}）：“{answered.Answer}”与数据对照：{string.Join("；", matter.Checks.Select(check => $"{check.Claim}，{check.Found}"))}。",
        };
}
