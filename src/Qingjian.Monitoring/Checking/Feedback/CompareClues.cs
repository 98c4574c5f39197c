using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Judging.Rules.Drafts;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Checking.Feedback;

/// <summary>Weighs the hits of past days twice, by the rule in force and by a draft. Models whose own thresholds differ run twice, over every outlet.</summary>
internal sealed class CompareClues(ModelHits hits, LookTwice twice, ISources sources, TrialProgress progress) : IClueTrial
{
    public async Task<(int Count, List<DraftDifference> Differing)> Compare(DraftTrial trial, PatternRule present, PatternRule drafted, CancellationToken ct)
    {
        List<DraftDifference?> compared = [.. await CompareRaisedClues(trial, present, drafted, ct), .. await CompareHits(trial, present, drafted, ct)];
        return (compared.Count, [.. compared.OfType<DraftDifference>()]);
    }

    // The list contains null for each clue that both rules raise.
    private async Task<List<DraftDifference?>> CompareRaisedClues(DraftTrial trial, PatternRule present, PatternRule drafted, CancellationToken ct)
    {
        var compared = new List<DraftDifference?>();
        foreach (var (outlet, replay) in await hits.LoadWholePast(trial.Division, trial.From, trial.To, present, ct))
        {
            var (presentClues, draftClues) = (ReplayRaisedClues(replay, present), ReplayRaisedClues(replay, drafted));
            foreach (var at in presentClues.Keys.Union(draftClues.Keys))
            {
                var (before, after) = (presentClues.GetValueOrDefault(at), draftClues.GetValueOrDefault(at));
                var models = string.Join('、', (before ?? after)!.Codes.Select(code => present.Find(code)?.Name ?? code));
                var sides = (DescribeSide(before, present), DescribeSide(after, drafted));
                compared.Add(before is null || after is null ? BuildDifference(trial, outlet, models, at, before is null, sides) : null);
            }
        }
        return compared;
    }

    private async Task<List<DraftDifference?>> CompareHits(DraftTrial trial, PatternRule present, PatternRule drafted, CancellationToken ct)
    {
        var codes = OwnThresholds.ListChanged(present, drafted).Select(change => change.Check.Code).ToHashSet();
        var (first, last) = twice.LastCompletedDays(trial.From, trial.To, RecomputeFinding.MaxDays);
        var (compared, days) = (new List<DraftDifference?>(), trial.To.DayNumber - trial.From.DayNumber + 1);
        var outlets = codes.Count == 0 || first > last ? [] : await LookTwice.ListOutlets(sources, trial.Division, last, ct);
        foreach (var (at, duties) in outlets.Index())
        {
            await progress.Set(trial.Id, days * at / outlets.Count, ct);
            foreach (var (hit, fate) in await twice.CompareHits(duties, first, last, present, drafted, codes, ct) ?? [])
            {
                var (found, missed) = ((IClueTrial.Hit, $"{GatherSeries.NameOf(hit.Factor)}：{hit.Say}。"), ("不命中", "没有达到模型的阈值。"));
                var (newly, model) = (fate is ClueFate.Added, present.Patterns[hit.Code].Name);
                var sides = newly ? (missed, found) : (found, missed);
                compared.Add(fate is ClueFate.Kept ? null : BuildDifference(trial, duties.Outlet, model, BeijingTime.InstantOf(hit.From), newly, sides));
            }
        }
        return compared;
    }

    private static Dictionary<DateTimeOffset, ReplayedClue> ReplayRaisedClues(ClueReplay replay, PatternRule rule) =>
        replay.BuildReplay(rule)(rule.ClueFrom).Where(clue => clue.Fate != ClueFate.Lost).ToDictionary(clue => clue.At);

    private static (string Word, string Sentence) DescribeSide(ReplayedClue? clue, PatternRule rule) =>
        clue is null
            ? ("不提示", $"综合得分不到{rule.ClueFrom:0.##}，或前后已有线索。")
            : (IClueTrial.Raised, $"综合得分{clue.Score:0.##}，达到{rule.ClueFrom:0.##}。");

    private static DraftDifference BuildDifference(
        DraftTrial trial,
        SourceOutlet outlet,
        string models,
        DateTimeOffset at,
        bool newly,
        ((string Word, string Sentence) Before, (string Word, string Sentence) After) sides
    ) =>
        new()
        {
            TrialId = trial.Id,
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            Division = outlet.Division,
            OutletId = outlet.Id,
            OutletName = $"{outlet.Code} {outlet.Name}",
            FactorName = models,
            Period = LimitPeriod.Day,
            StartAt = at,
            Change = newly ? "newly" : "no-longer",
            Before = sides.Before.Word,
            After = sides.After.Word,
            BeforeSentence = sides.Before.Sentence,
            AfterSentence = sides.After.Sentence,
        };
}
