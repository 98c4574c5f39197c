namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>提出立案: a case takes the clue over, and from now on the case's state machine decides.</summary>
internal sealed class OpenCase : EntityAction<Clue, OpenCase.Into>
{
    /// <param name="Begin">Creates the case within this action and returns its id, or why there is none.</param>
    internal sealed record Into(Func<Clue, UnitOfWork, Task<Outcome<string>>> Begin);

    public override Refusal? StateRefusal(Clue entity) =>
        ClueRules.NotInCase.CheckNow(entity)
        ?? Refusal.Of(
            "clue-state",
            entity.State == ClueState.Registered
                ? "线索尚未核实，不能提请立案。请先完成初核或现场检查。"
                : $"线索现在是“{entity.State.InChinese()}”，不能提请立案。"
        );

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => ClueRules.NotInCase.Check(entity);

    public override async Task<Refusal?> Execute(Clue entity, Into request, UnitOfWork work)
    {
        if (!(await request.Begin(entity, work)).Try(out var id, out var why))
            return why;
        entity.CaseId = id;
        work.AddHistory("转入案件办理").LinkTo($"/cases/{id}");
        return null;
    }
}
