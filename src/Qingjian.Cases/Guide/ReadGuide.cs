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
        var parts = await opening.All(ct);
        var names = new Dictionary<Permission, IReadOnlyList<string>>();
        foreach (var permission in parts.SelectMany(part => part.Lacks.Select(lack => lack.Duty).Append(part.Duty)).Distinct())
            names[permission] = [.. (await holders.Names(permission, ct)).Take(MaxNames)];
        List<StepLine> steps = [.. parts.GroupBy(part => part.Step).OrderBy(same => same.Key).Select(same => Line([.. same]))];
        var begun = await OpeningInbox.OpenSince(db, ct);
        return TypedResults.Ok(
            new Guide(
                begun is { } at ? db.Today.DayNumber - BeijingTime.DayOf(at).DayNumber + 1 : null,
                db.Now,
                await db.Set<Rehearsal>().IgnoreQueryFilters().AnyAsync(each => each.State == RehearsalState.Finished, ct),
                Trial(
                    [.. parts.SelectMany(part => part.Lacks).SelectMany(lack => lack.Stops is { } first ? [first, .. lack.AlsoStops] : lack.AlsoStops)],
                    [.. parts.SelectMany(part => part.Lacks).Select(lack => lack.StopsLarge).OfType<TrialStage>()],
                    await teams.Best(ct)
                ),
                steps
            )
        );

        StepLine Line(List<OpeningPart> same)
        {
            var (first, ready, of) = (same[0], same.Sum(part => part.Ready), same.Sum(part => part.Of));
            var lacks = same.SelectMany(part => part.Lacks).OrderBy(lack => lack.Stops is null).ToList();
            return new(
                first.Step,
                StateOf(first.Step, ready, of, lacks),
                ready,
                of,
                first.Unit,
                string.Join('；', same.Select(part => part.Summary).Where(said => said.Length > 0)),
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

    private static OpeningState StateOf(OpeningStep step, int ready, int of, List<OpeningLack> lacks) =>
        lacks.Exists(lack => lack.Stops is not null) ? OpeningState.Blocks
        : lacks.Count == 0 && of > 0 && ready >= of ? OpeningState.Done
        : step == OpeningStep.Past ? OpeningState.Optional
        : ready == 0 && (of == 0 || step == OpeningStep.Rehearsal) ? OpeningState.NotBegun
        : OpeningState.Incomplete;

    private static List<StageView> Trial(HashSet<TrialStage> stopped, HashSet<TrialStage> stoppedIfLarge, CaseTeam? team) =>
        [
            .. from stage in Enum.GetValues<TrialStage>()
            let reached = !stopped.Any(earlier => earlier < stage)
            select new StageView(
                stage,
                stopped.Contains(stage) ? (reached ? TrialState.Stops : TrialState.StopsToo)
                    : stoppedIfLarge.Contains(stage) ? TrialState.StopsLarge
                    : reached ? TrialState.Passes
                    : TrialState.Ready,
                team?.People[stage] ?? []
            ),
        ];
}
