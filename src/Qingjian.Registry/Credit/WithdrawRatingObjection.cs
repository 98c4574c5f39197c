namespace Qingjian.Registry.Credit;

/// <summary>撤回异议登记, where a paper was entered for the wrong enterprise. What an enterprise sent itself has to be reviewed.</summary>
internal sealed class WithdrawRatingObjection(RegistryDb db) : ActOn<CreditRating, Reasoned>
{
    public override async Task<bool> Useful(CreditRating thing, Work work) => await Not(thing, work) is null;

    public override async Task<Refusal?> Not(CreditRating thing, Work work)
    {
        var own = $"{CreditLife.Table.Trail}.object";
        return await db.Set<Step>().AnyAsync(step => step.ObjectId == thing.Id && step.Kind == own, work.Cancellation)
            ? Refusal.Of("rating-objection-own", "这是企业自己在网上提出的异议，不能撤回，请复核后答复。")
            : null;
    }

    public override Task<Refusal?> Do(CreditRating thing, Reasoned ask, Work work)
    {
        thing.Objection = "";
        thing.FileIds = [];
        thing.AskedAt = null;
        return Task.FromResult<Refusal?>(null);
    }
}
