namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>随案办结: the visit behind a closed case is over, whether or not somebody still had to verify it.</summary>
internal sealed class EndTaskWithCase(MattersDb db) : EntityAction<FieldTask, EndTaskWithCase.CaseClosed>
{
    /// <param name="Number">Number of the case.</param>
    internal sealed record CaseClosed(string Number);

    public override Task<Refusal?> Execute(FieldTask entity, CaseClosed request, UnitOfWork work)
    {
        work.AddHistory($"案件{request.Number}结案，任务随之办结");
        return CloseTask.End(db, entity, work);
    }
}
