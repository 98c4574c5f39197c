using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Ordinary.RecordedSteps;

/// <summary>A step as its rules see it. Without answers, only what does not depend on them is tested.</summary>
internal sealed record StepOnCase(CaseWork Work, RecordedStep Step)
{
    public StepKind Kind => Step.Kind;

    /// <summary>Beijing day of the act.</summary>
    public DateOnly Day => Step.FindAnswer(Kind.Day)?.ReadDay() ?? Work.Today;
}

/// <summary>The rules that hold a step against its kind and the file. They are tested when it is proposed, and again when it is approved.</summary>
internal sealed class StepRules(StepLaw law, StepNeeds needs, StepAnswerRules answers, Debts debts, Rulebook book)
{
    private Rule<StepOnCase>[] Rules =>
        [
            new("step-state", "案件所处的阶段可以办理该事项", "", CheckState),
            new("step-need", "案卷具备该事项的法定条件", "", it => needs.FindLack(it.Work, it.Kind.Needs)),
            new("step-need", "所选的情形与案卷相符", "", CheckChoices),
            new("step-procedure", "该事项针对的查封扣押等程序正在进行", "", CheckProcedure),
            new("step-order", "应当在先的事项已经办理和送达，其期限已经届满", "", CheckOrder),
            new("step-twice", "同一事项没有正在办理", "", CheckNotTwice),
            new("step-late", "在该事项的法定期限以内", "", CheckInTime),
            new("step-hours", "强制执行不在夜间或节假日实施，情况紧急的除外", "行政强制法第四十三条", CheckHours),
            new("step-amount", "数额与尚欠的款项相符", "", CheckAmount),
            .. answers.Rules,
        ];

    public IEnumerable<RuleHeading> Conditions => Rules;

    /// <summary>The refusal of the first broken rule, citing the article of the kind; null if all hold.</summary>
    public Task<Refusal?> Check(CaseWork work, RecordedStep step) =>
        Rules.Select(rule => rule.Article.Length > 0 ? rule : rule with { Article = step.Kind.Article }).Check(new StepOnCase(work, step));

    /// <summary>The steps that a step of this kind follows, and then the step that it ends.</summary>
    public static async Task<List<RecordedStep>> ListEarlierSteps(CaseWork work, StepKind kind)
    {
        List<RecordedStep?> steps = [];
        foreach (var earlier in kind.Follows)
            steps.Add((await work.ListSteps(earlier.AnyOf)).LastOrDefault());
        return [.. steps.Append(await work.FindStepToEnd(kind)).OfType<RecordedStep>().Distinct()];
    }

    private static string? CheckState(StepOnCase it) =>
        it.Kind.IsPossibleIn(it.Work.Case) ? null
        : it.Work.Case.Closing?.Archived is not null ? $"案卷已经归档，不能办理“{it.Kind.Name}”。"
        : $"案件现在是“{it.Work.Case.State.InChinese()}”，不能办理“{it.Kind.Name}”。";

    private Task<string?> CheckChoices(StepOnCase it) =>
        needs.FindLack(
            it.Work,
            it.Kind.Questions.SelectMany(question => question.ChoiceNeeds.GetValueOrDefault(it.Step.FindAnswer(question.Label)?.Value ?? "") ?? [])
        );

    private static async Task<string?> CheckProcedure(StepOnCase it)
    {
        if (it.Kind.Procedure is not { } needed)
            return null;
        var states =
            from procedure in await it.Work.SubProcedures()
            where it.Work.Office.Tracks.TypeOf(procedure) == needed.Type
            select $"{it.Work.Db.Entry(procedure).Property(nameof(RecordedStep.State)).CurrentValue}";
        return states.Any(needed.States.Contains) ? null : needed.Lack;
    }

    private async Task<string?> CheckOrder(StepOnCase it)
    {
        foreach (var earlier in it.Kind.Follows)
        {
            if ((await it.Work.ListSteps(earlier.AnyOf)).LastOrDefault() is not { } step)
                return $"须先办理{NameKinds(earlier.AnyOf, it.Work.Today)}。";
            if (step.State == StepState.Unserved)
                return $"“{step.Name}”的文书尚未送达。请先登记送达。";
            if (earlier.AfterTerm && await CheckTermOver(it, step) is { } running)
                return running;
        }
        if (it.Kind.Ends.Count > 0 && await it.Work.FindStepToEnd(it.Kind) is null)
            return $"本案没有已经生效、尚未办结的{NameKinds(it.Kind.Ends, it.Work.Today)}。请先办理该事项，并送达其文书。";
        return (await ListEarlierSteps(it.Work, it.Kind)).Find(step => step.ActOn > it.Day) is { ActOn: { } on } later
            ? $"{it.Kind.Day}不得早于“{later.Name}”的日期（{BeijingTime.InChinese(on)}）。"
            : null;
    }

    private static async Task<string?> CheckTermOver(StepOnCase it, RecordedStep step)
    {
        var clock = step.Kind.Clock is { } its ? await it.Work.Clocks.FindLatest(step.Id, its.Key, it.Work.Cancellation) : null;
        var last = new[] { clock?.DueOn ?? clock?.NotBefore, step.FindAnswer(step.Kind.Term)?.ReadDay() }.Max();
        return last is { } day && it.Day <= day ? $"“{step.Name}”的期限至{BeijingTime.InChinese(day)}，期满后才能办理“{it.Kind.Name}”。" : null;
    }

    private string NameKinds(IEnumerable<string> codes, DateOnly today) =>
        string.Join("或", codes.Select(code => $"“{law.FindKind(code, today)?.Name ?? code}”"));

    private static async Task<string?> CheckNotTwice(StepOnCase it) =>
        (await it.Work.ListAllSteps()).Find(other =>
            other.Id != it.Step.Id
            && other.Kind.Code == it.Kind.Code
            && other.Stands(it.Work.Case)
            && (other.State == StepState.Proposed || (it.Kind.Once && other.State is StepState.Unserved or StepState.Open))
        )
            is { } pending
            ? $"本案已有一项“{pending.Name}”，现为“{pending.State.InChinese()}”。请先办结或撤销该事项。"
            : null;

    private static async Task<string?> CheckInTime(StepOnCase it) =>
        it.Kind.Within is not { } key ? null
        : await it.Work.Clocks.FindRunning(it.Work.Case.Id, key, it.Work.Cancellation) is not { } clock
            ? $"本案没有正在计算的“{it.Work.Limits[key].Name}”期限。该期限自{it.Work.Limits[key].EventFrom}起算，请先登记。"
        : clock.DueOn < it.Day ? $"“{clock.Name}”的期限已于{clock.Shown}届满。"
        : null;

    private string? CheckHours(StepOnCase it)
    {
        if (it.Kind.Hours is not { } hours || it.Step.FindAnswer(hours.Question) is not { } answer || it.Step.FindAnswer(hours.Unless) is not null)
            return null;
        var hour = BeijingTime.ClockOf(answer.ReadInstant()).Hour;
        var forbidden =
            hour < hours.From || hour >= hours.Until ? "夜间"
            : book.Calendar.FindDay(answer.ReadDay()) is { IsWorkday: false } ? "节假日"
            : null;
        return forbidden is null ? null : $"{answer.Words}是{forbidden}，不得实施强制执行。请另定时间；如情况紧急，请填写“{hours.Unless}”。";
    }

    private async Task<string?> CheckAmount(StepOnCase it)
    {
        if (it.Step.FindAnswer(it.Kind.Amount)?.ReadAmount() is not { } amount)
            return null;
        var debt = await debts.LoadDebt(it.Work.Case, it.Work.Today, it.Work.Cancellation);
        var (fee, total) = (debt?.LateFee ?? Money.Zero, debt?.Total ?? Money.Zero);
        return it.Kind.Effects.Contains(StepEffect.WaiveLateFee) && amount >= fee ? $"{it.Kind.Amount}应少于尚欠的加处罚款 {fee} 元。"
            : it.Kind.Effects.Contains(StepEffect.CollectOnSite) && (amount <= Money.Zero || amount > total)
                ? $"{it.Kind.Amount}须大于零，不超过尚欠的 {total} 元。"
            : null;
    }
}
