using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Cases.Guide;

internal enum OpeningState
{
    [Label("已完成", Tone.Good)]
    Done,

    [Label("无法办案", Tone.Bad)]
    Blocks,

    [Label("有缺项", Tone.Near)]
    Incomplete,

    [Label("可以后补")]
    Optional,

    [Label("未开始")]
    NotBegun,
}

internal enum TrialState
{
    [Label("可以办理", Tone.Good)]
    Passes,

    [Label("在此受阻", Tone.Bad)]
    Stops,

    [Label("同样受阻", Tone.Bad)]
    StopsToo,

    /// <summary>Nothing is missing at this stage, but an earlier stage would block the case.</summary>
    [Label("已具备")]
    Ready,

    [Label("较大案件缺人", Tone.Near)]
    StopsLarge,
}

/// <summary>The opening guide. Every state is derived from the data; nothing is ticked off by hand.</summary>
internal static class ReadGuide
{
    private const int MaxNames = 3;

    /// <param name="Day">Which day of the opening it is, from 1; null where the first administrator was not made on the page, or the opening is over.</param>
    /// <param name="At">When the guide was calculated.</param>
    /// <param name="Rehearsed">A rehearsal has reached its end.</param>
    internal sealed record Guide(int? Day, DateTimeOffset At, bool Rehearsed, IReadOnlyList<StageView> Trial, IReadOnlyList<StepLine> Steps);

    /// <param name="Who">The people who would handle the stage, from the unit in the reader's area that lacks the fewest people.</param>
    internal sealed record StageView(TrialStage Stage, TrialState State, IReadOnlyList<string> Who);

    /// <param name="Who">Some of the people who may do the step; empty while nobody holds such a post.</param>
    /// <param name="Mine">Whether the reader may do the step in their current post.</param>
    internal sealed record StepLine(
        OpeningStep Step,
        OpeningState State,
        int Ready,
        int Of,
        string Unit,
        string Summary,
        string Path,
        IReadOnlyList<string> Who,
        bool Mine,
        IReadOnlyList<LackLine> Lacks,
        Permission Duty
    );

    /// <param name="StopsLarge">Whether this gap would block only a large case.</param>
    internal sealed record LackLine(
        string Title,
        string Detail,
        string Action,
        string Path,
        TrialStage? Stops,
        IReadOnlyList<string> Who,
        bool Mine,
        Permission Duty,
        bool StopsLarge
    );

    public static async Task<Ok<Guide>> Handle(OpeningParts opening, MattersDb db, IPostHolders holders, ICaseTeams teams, CancellationToken ct)
    {
        var parts = await opening.LoadAll(ct);
        var names = new Dictionary<Permission, IReadOnlyList<string>>();
        foreach (var permission in parts.SelectMany(part => part.Lacks.Select(lack => lack.Duty).Append(part.Duty)).Distinct())
            names[permission] = [.. (await holders.ListHolderNames(permission, ct)).Take(MaxNames)];
        List<StepLine> steps = [.. parts.GroupBy(part => part.Step).OrderBy(stepParts => stepParts.Key).Select(stepParts => BuildStepLine([.. stepParts]))];
        var openedAt = await OpeningInbox.FindOpeningStart(db, ct);
        return TypedResults.Ok(
            new Guide(
                openedAt is { } at ? db.Today.DayNumber - BeijingTime.DayOf(at).DayNumber + 1 : null,
                db.Now,
                await db.Set<Rehearsal>().IgnoreQueryFilters().AnyAsync(each => each.State == RehearsalState.Finished, ct),
                BuildStageViews(
                    [.. parts.SelectMany(part => part.Lacks).SelectMany(lack => lack.Stops is { } first ? [first, .. lack.AlsoStops] : lack.AlsoStops)],
                    [.. parts.SelectMany(part => part.Lacks).Select(lack => lack.StopsLarge).OfType<TrialStage>()],
                    await teams.FindBest(ct)
                ),
                steps
            )
        );

        StepLine BuildStepLine(List<OpeningPart> stepParts)
        {
            var (first, ready, total) = (stepParts[0], stepParts.Sum(part => part.Ready), stepParts.Sum(part => part.Of));
            var lacks = stepParts.SelectMany(part => part.Lacks).OrderBy(lack => lack.Stops is null).ToList();
            return new(
                first.Step,
                StateOf(first.Step, ready, total, lacks),
                ready,
                total,
                first.Unit,
                string.Join('；', stepParts.Select(part => part.Summary).Where(said => said.Length > 0)),
                first.Path,
                names[first.Duty],
                db.Caller.May(first.Duty),
                lacks.ConvertAll(lack => new LackLine(
                    lack.Title,
                    lack.Detail,
                    lack.Action,
                    lack.Path,
                    lack.Stops,
                    names[lack.Duty],
                    db.Caller.May(lack.Duty),
                    lack.Duty,
                    lack.StopsLarge is not null
                )),
                first.Duty
            );
        }
    }

    private static OpeningState StateOf(OpeningStep step, int ready, int total, List<OpeningLack> lacks) =>
        lacks.Exists(lack => lack.Stops is not null) ? OpeningState.Blocks
        : lacks.Count == 0 && total > 0 && ready >= total ? OpeningState.Done
        : step == OpeningStep.Past ? OpeningState.Optional
        : ready == 0 && (total == 0 || step == OpeningStep.Rehearsal) ? OpeningState.NotBegun
        : OpeningState.Incomplete;

    private static List<StageView> BuildStageViews(HashSet<TrialStage> blockedStages, HashSet<TrialStage> stoppedIfLarge, CaseTeam? team) =>
        [
            .. from stage in Enum.GetValues<TrialStage>()
            let reached = !blockedStages.Any(earlier => earlier < stage)
            select new StageView(
                stage,
                blockedStages.Contains(stage) ? (reached ? TrialState.Stops : TrialState.StopsToo)
                    : stoppedIfLarge.Contains(stage) ? TrialState.StopsLarge
                    : reached ? TrialState.Passes
                    : TrialState.Ready,
                team?.People[stage] ?? []
            ),
        ];
}
