namespace Qingjian.Staff.Examining.Sittings;

/// <summary>Time is up: the system hands in the saved answers.</summary>
internal sealed class CollectSitting(Grading grading) : EntityAction<Sitting, EmptyRequest>
{
    public override async Task<Refusal?> Execute(Sitting entity, EmptyRequest request, UnitOfWork work)
    {
        await grading.CollectAnswers(entity, work);
        return null;
    }
}
