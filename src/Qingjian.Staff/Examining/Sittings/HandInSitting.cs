namespace Qingjian.Staff.Examining.Sittings;

/// <summary>交卷, by the examinee.</summary>
internal sealed class HandInSitting(Grading grading) : EntityAction<Sitting, EmptyRequest>
{
    public override Task<Refusal?> Guard(Sitting entity, UnitOfWork work) =>
        Task.FromResult(work.Caller.Is(entity.PersonId) ? null : Refusal.OfCaller("sitting-own", "答卷由考生本人交卷。"));

    public override async Task<Refusal?> Execute(Sitting entity, EmptyRequest request, UnitOfWork work)
    {
        await grading.CollectAnswers(entity, work.WithoutInboxSignal());
        return null;
    }
}
