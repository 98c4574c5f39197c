namespace Qingjian.Cases.Ordinary;

/// <summary>A rule that a case breaks although the step that demands it was taken.</summary>
/// <param name="Step">Word of the step.</param>
/// <param name="Sentence">What is wrong, with the article and without the remedy.</param>
internal sealed record BrokenRule(string Step, RuleHeading Rule, string Sentence);

/// <summary>A step that stands outside the state machine of cases, because a case or a penalty begins with it.</summary>
internal sealed record FirstStep(string Kind, string Word, Type Class);

/// <summary>The steps of a case with their rules, for the page 办案条件 and for the check of the file.</summary>
internal sealed class CaseSteps(Life<Case> life, IEnumerable<FirstStep> openings, Desk<Case> desk, CaseOffice office, IServiceProvider services)
{
    /// <param name="Kind">As the history names it.</param>
    /// <param name="Word">As its button says.</param>
    /// <param name="By">The permission that it needs.</param>
    /// <param name="From">The states that allow it; empty for a step that is taken on a clue.</param>
    internal sealed record StepConditions(
        string Kind,
        string Word,
        IReadOnlyList<string> By,
        IReadOnlyList<CaseState> From,
        IReadOnlyList<Condition> Conditions
    );

    /// <param name="Code">Of its refusal.</param>
    /// <param name="Text">What has to be true.</param>
    /// <param name="Article">Empty for a rule of this program.</param>
    /// <param name="Rechecked">The check of the file tests it again.</param>
    /// <param name="Defect">The item of 评查细则 that a decided case breaks with it.</param>
    internal sealed record Condition(string Code, string Text, string Article, RuleClass Class, bool Rechecked, int? Defect);

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGet("/api/case-conditions", (CaseSteps steps) => TypedResults.Ok(steps.All()))
            .Requires(Duty.ReadCases)
            .WithTags("cases")
            .WithSummary("办案各步骤的条件和依据");

    /// <summary>Every step that people take.</summary>
    public List<StepConditions> All() =>
        [
            .. from opening in openings select Described(opening.Kind, opening.Word, opening.Class, [Duty.InvestigateCases], []),
            .. from act in life.Declared
            where act.Duty is not null
            group act by (act.Kind, act.Class) into same
            select Described(same.Key.Kind, same.First().Word, same.Key.Class, same.Select(each => each.Duty!.Value), same.SelectMany(each => each.From)),
        ];

    /// <summary>The lasting rules of the steps in a history that the case breaks now, and the other rules that were skipped when a step was last taken.</summary>
    public async Task<List<BrokenRule>> Broken(Case file, IEnumerable<Step> history, CancellationToken stop)
    {
        var work = new CaseWork(office, file, desk.Happens(file, "check", "案卷核查", stop));
        var taken = history.Where(step => step.ObjectId == file.Id).OrderByDescending(step => step.Position).DistinctBy(step => step.Kind);
        var acts = life
            .Declared.Select(act => (act.Kind, act.Word, act.Class))
            .Concat(openings.Select(each => (each.Kind, each.Word, each.Class)))
            .Distinct()
            .ToLookup(act => act.Kind);
        var (broken, seen) = (new List<BrokenRule>(), new HashSet<string>());
        foreach (var (line, (_, word, type)) in taken.SelectMany(line => acts[line.Kind], (line, act) => (line, act)))
        {
            if (services.GetRequiredService(type) is not ICaseStep step || !step.Stands(file))
                continue;
            foreach (var rule in step.Conditions)
                if (rule is not Rule<CaseWork> { Lasts: true } lasting)
                {
                    if (rule.Class == AddedLater && line.Title.Contains(rule.SkippedNote, StringComparison.Ordinal) && seen.Add(word + rule.Condition))
                        broken.Add(new(word, rule, $"办理时未满足“{rule.Condition}”"));
                }
                else if (seen.Add(rule.Condition) && await lasting.Why(work) is { } why)
                    broken.Add(new(word, rule, why.Message.Split('。')[0]));
        }
        return broken;
    }

    private StepConditions Described(string kind, string word, Type act, IEnumerable<Duty> duties, IEnumerable<Enum> states) =>
        new(
            kind,
            word,
            [.. duties.Distinct().Select(duty => DutyWords.All.First(each => each.Duty == duty).Words)],
            [.. states.Cast<CaseState>().Distinct().Order()],
            [
                .. from rule in (services.GetRequiredService(act) as ICaseStep)?.Conditions.DistinctBy(rule => rule.Condition) ?? []
                select new Condition(rule.Code, rule.Condition, rule.Article, rule.Class, rule is Rule<CaseWork> { Lasts: true }, rule.Defect),
            ]
        );
}
