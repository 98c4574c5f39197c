namespace Qingjian.Insight.Evaluation.Improving;

/// <summary>Ends an item and stores the figure reached. A missed target does not prevent acceptance, since the person who accepts gives a reason.</summary>
internal sealed class AcceptImprovement(ImprovementFigures figures) : EntityAction<Improvement, ReasonRequest>
{
    public override Task<Refusal?> Guard(Improvement entity, UnitOfWork work) => Task.FromResult(entity.CheckMayJudge(work.Caller));

    public override async Task<Refusal?> Execute(Improvement entity, ReasonRequest request, UnitOfWork work)
    {
        if (!(await figures.CountSinceEvaluation(entity, work.Today, work.Cancellation)).Try(out var reached, out var why))
            return why;
        entity.Reached = reached;
        work.AddEvidenceDetail(new { before = entity.Evaluated.Cell.Value, reached = reached.Cell.Value });
        return null;
    }
}
