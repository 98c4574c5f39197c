namespace Qingjian.Insight.Disclosure;

/// <summary>Ends publications whose term is over, and withdraws an undone decision that nobody has withdrawn, just before its deadline ends.</summary>
[Job("处罚公示到期撤下")]
internal sealed class TakeDownInTime(InsightDb db, Workflow<Publication> workflow) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);

    public async Task Run(CancellationToken ct)
    {
        var (today, dayInAnHour) = (db.Today, BeijingTime.DayOf(db.Now.AddHours(1)));
        var toWithdraw = await db.Publications.Where(p => p.State == PublicationState.Fallen && p.WithdrawBy < dayInAnHour).Select(p => p.Id).ToListAsync(ct);
        await workflow.RunOnEach<WithdrawDecision, ReasonRequest>(toWithdraw, p => new(p.Version, p.FallReason!), ct);
        var expired = await db.Publications.Where(p => p.State == PublicationState.Published && p.ShownUntil < today).Select(p => p.Id).ToListAsync(ct);
        await workflow.RunOnEach<EndShowing, EndShowing.Why>(expired, _ => new(Repaired: false), ct);
    }
}
