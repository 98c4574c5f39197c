namespace Qingjian.Staff.Examining.Sittings;

/// <summary>交卷, by the examinee.</summary>
internal sealed class HandInSitting(Grading grading) : ActOn<Sitting, Plain>
{
    public override Task<Refusal?> Not(Sitting thing, Work work) =>
        Task.FromResult(work.Caller.Is(thing.PersonId) ? null : Refusal.OfCaller("sitting-own", "答卷由考生本人交卷。"));

    public override async Task<Refusal?> Do(Sitting thing, Plain ask, Work work)
    {
        await grading.Collect(thing, work.Quietly());
        return null;
    }
}
