namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>The drafts, newest first, and one of them with its trials and the text it would take the place of.</summary>
internal static class ListDrafts
{
    internal sealed record Row(
        string Id,
        string Kind,
        string KindWord,
        string Title,
        string Document,
        DateOnly InForceFrom,
        DraftState State,
        string DraftedByName,
        DateTimeOffset DraftedAt,
        string Reason,
        string? EndedByName,
        DateTimeOffset? EndedAt,
        string? EndReason,
        long Version
    );

    internal sealed record Trial(
        string Id,
        DateOnly From,
        DateOnly To,
        string AskedByName,
        DateTimeOffset AskedAt,
        DateTimeOffset? DoneAt,
        int DaysDone,
        int Days,
        int Compared,
        int Differing,
        int Newly,
        int NoLonger
    );

    internal sealed record File(Row Draft, string Text, IReadOnlyList<Trial> Trials, bool Mine, IReadOnlyList<StepView> Steps, IReadOnlyList<NextAction> Next)
    {
        /// <summary>Whether the draft was uploaded as a sheet, and so is checked against its source instead of being tried.</summary>
        public bool Uploaded { get; init; }
    }

    private static readonly ListDefinition<RuleDraft, Row> Definition = new("规则草案", Permission.ReadDrafts, d => d.DraftedAt, d => View(d))
    {
        ["title"] = new("规则", 37),
        ["state"] = new("状态"),
        ["kindWord"] = new("种类", 15),
        ["document"] = new("文号、标准号", 23),
        ["inForceFrom"] = new("施行日期"),
        ["draftedByName"] = new("起草人", 14),
        ["draftedAt"] = new("起草时间"),
        ["reason"] = new("理由", 29),
        ["endedByName"] = new("施行或撤回人", 17) { EmptyText = "尚未" },
        ["endReason"] = new("依据", 40) { Hidden = true },
    };

    public static void Map(RouteGroupBuilder drafts)
    {
        drafts.MapList(DraftStateMachine.Table, Definition);
        drafts.MapGet("/{id}", Read).Requires(Permission.ReadDrafts).WithSummary("规则草案详情");
    }

    private static async Task<Outcome<File>> Read(
        [ById<MonitoringDb>] RuleDraft draft,
        MonitoringDb db,
        TrialProgress progress,
        Workflow<RuleDraft> workflow,
        CancellationToken ct
    )
    {
        var trials = await db.Set<DraftTrial>()
            .AsNoTracking()
            .Where(trial => trial.DraftId == draft.Id)
            .OrderByDescending(trial => trial.AskedAt)
            .ToListAsync(ct);
        var running = await progress.LoadDaysDone(ct);
        return new File(
            View(draft),
            draft.Text,
            [.. trials.Select(trial => View(trial, running.GetValueOrDefault(trial.Id)))],
            db.Caller.Is(draft.DraftedBy),
            await db.Steps.AsNoTracking().ToHistory([draft.Id]).ToListAsync(ct),
            await workflow.NextActions(draft, ct)
        )
        {
            Uploaded = draft.Uploaded,
        };
    }

    private static Trial View(DraftTrial trial, int daysDone)
    {
        var days = trial.To.DayNumber - trial.From.DayNumber + 1;
        var done = trial.DoneAt is not null ? days : daysDone;
        return new(
            trial.Id,
            trial.From,
            trial.To,
            trial.AskedByName,
            trial.AskedAt,
            trial.DoneAt,
            done,
            days,
            trial.Compared,
            trial.Differing,
            trial.Newly,
            trial.NoLonger
        );
    }

    private static Row View(RuleDraft d) =>
        new(
            d.Id,
            d.Kind,
            RuleEndpoints.KindWord(d.Kind),
            d.Title,
            d.Document,
            d.InForceFrom,
            d.State,
            d.DraftedByName,
            d.DraftedAt,
            d.Reason,
            d.EndedByName,
            d.EndedAt,
            d.EndReason,
            d.Version
        );
}
