namespace Qingjian.Staff.Examining.Sittings;

/// <summary>Time is up: the house hands in what was saved.</summary>
internal sealed class CollectSitting(Grading grading) : ActOn<Sitting, Plain>
{
    public override async Task<Refusal?> Do(Sitting entity, Plain ask, Work work)
    {
        await grading.Collect(entity, work);
        return null;
    }
}
