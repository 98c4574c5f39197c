using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>Stores the progress of the trials, so that it can be watched from any program. A trial interrupted by a shutdown begins again.</summary>
internal sealed class TrialProgress(MonitoringDb db)
{
    private const string Prefix = "trial-";

    private (string Trial, int Done) lastSaved;

    /// <summary>The number of days done for each running trial.</summary>
    public async Task<IReadOnlyDictionary<string, int>> LoadDaysDone(CancellationToken ct) =>
        await db
            .States.AsNoTracking()
            .Where(state => state.Key.StartsWith(Prefix))
            .ToDictionaryAsync(state => state.Key[Prefix.Length..], state => (int)state.Value, ct);

    public async Task Set(string trial, int done, CancellationToken ct)
    {
        if ((trial, done) != lastSaved)
            await db.SavePosition(Prefix + trial, done, ct);
        lastSaved = (trial, done);
    }

    public Task Clear(string trial, CancellationToken ct) => db.States.Where(state => state.Key == Prefix + trial).ExecuteDeleteAsync(ct);
}

/// <summary>Carries out the trials that were asked for, one after the other, oldest first.</summary>
[Job("规则草案试算")]
internal sealed class RunTrials(
    MonitoringDb db,
    ILawInForce law,
    CompareDraft compare,
    CompareSpans spans,
    IClueTrial clues,
    TrialProgress progress,
    Workflow<RuleDraft> workflow
) : IRecurringJob
{
    /// <summary>Differences listed one by one; beyond it they are only counted.</summary>
    internal const int MaxListed = 50_000;

    public async Task Run(CancellationToken ct)
    {
        while (await db.Set<DraftTrial>().Where(trial => trial.DoneAt == null).OrderBy(trial => trial.AskedAt).FirstOrDefaultAsync(ct) is { } trial)
        {
            var draft = await db.Set<RuleDraft>().FirstAsync(each => each.Id == trial.DraftId, ct);
            await RunTrial(trial, draft, ct);
            await progress.Clear(trial.Id, ct);
        }
    }

    private async Task RunTrial(DraftTrial trial, RuleDraft draft, CancellationToken ct)
    {
        var present = law.Book;
        var drafted = law.TryWithFiles(draft.File).Try(out var book, out var why) ? book : throw new InvalidDataException(why.Message);
        if (draft.Kind == IClueTrial.Kind)
            Count(trial, await clues.Compare(trial, present.PatternsOn(draft.InForceFrom)!, drafted.PatternsOn(draft.InForceFrom)!, ct));
        else
            await CompareVerdicts(trial, draft, present, drafted, ct);
        (trial.DoneAt, trial.Book) = (db.Now, present.Digest);
        await workflow.Commit(
            draft,
            workflow
                .BeginChange(draft, "tried", $"试算完成：{trial.Compared}项判定中{trial.Differing}项不同", ct)
                .AttachDigest(draft.Sha256)
                .AddEvidenceDetail(
                    new
                    {
                        trial.From,
                        trial.To,
                        trial.Division,
                        trial.Book,
                        trial.Compared,
                        trial.Differing,
                        trial.Newly,
                        trial.NoLonger,
                    }
                )
        );
    }

    private async Task CompareVerdicts(DraftTrial trial, RuleDraft draft, Rulebook present, Rulebook drafted, CancellationToken ct)
    {
        // Days before the stretch are judged too, as far as spans that end in it look back; they are not listed.
        var first = CompareSpans.FindFirstDayNeeded(present, drafted, draft.InForceFrom, trial.From);
        var judged = new List<CompareDraft.DayComparison>();
        for (var day = first; day <= trial.To; day = day.AddDays(1))
        {
            await progress.Set(trial.Id, day.DayNumber - first.DayNumber, ct);
            var each = await compare.CompareDay(trial, present, drafted, draft.InForceFrom, day, ct);
            judged.Add(each with { Differing = [] });
            if (day >= trial.From)
                Count(trial, (each.Count, each.Differing));
        }
        Count(trial, await spans.Compare(trial, present, drafted, draft.InForceFrom, judged, ct));
    }

    private void Count(DraftTrial trial, (int Compared, List<DraftDifference> Differing) more)
    {
        db.AddRange(more.Differing.Take(Math.Max(0, MaxListed - trial.Differing)));
        trial.Compared += more.Compared;
        trial.Differing += more.Differing.Count;
        trial.Newly += more.Differing.Count(each => each.Change == "newly");
        trial.NoLonger += more.Differing.Count(each => each.Change == "no-longer");
    }
}
