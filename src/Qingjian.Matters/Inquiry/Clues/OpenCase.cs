namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>提出立案: a case takes the clue over, and from now on its life decides.</summary>
internal sealed class OpenCase : ActOn<Clue, OpenCase.Into>
{
    /// <param name="Begin">Lets the case begin with this act and says its id, or why there is none.</param>
    internal sealed record Into(Func<Clue, Work, Task<Outcome<string>>> Begin);

    public override Refusal? Closed(Clue thing) =>
        ClueRules.NotInCase.WhyNow(thing)
        ?? Refusal.Of(
            "clue-state",
            thing.State == ClueState.Registered
                ? "线索尚未核实，不能提请立案。请先完成初核或者现场检查。"
                : $"线索现在是“{thing.State.InChinese()}”，不能提请立案。"
        );

    public override Task<Refusal?> Not(Clue thing, Work work) => work.Check([ClueRules.NotInCase], thing);

    public override async Task<Refusal?> Do(Clue thing, Into ask, Work work)
    {
        if (!(await ask.Begin(thing, work)).Try(out var id, out var why))
            return why;
        thing.CaseId = id;
        work.Say("转入案件办理").At($"/cases/{id}");
        return null;
    }
}
