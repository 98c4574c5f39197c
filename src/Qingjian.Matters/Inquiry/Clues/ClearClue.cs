namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>查无: the inspection found no violation.</summary>
internal sealed class ClearClue : EntityAction<Clue, Findings>
{
    public override Task<Refusal?> Execute(Clue entity, Findings request, UnitOfWork work)
    {
        request.ApplyTo(entity, found: false, work);
        work.AddHistory("线索经现场检查未发现违法行为");
        return Task.FromResult<Refusal?>(null);
    }
}
