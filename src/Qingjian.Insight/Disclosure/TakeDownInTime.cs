using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Disclosure;

/// <summary>Ends what has been shown for its term, and withdraws a fallen decision that nobody has withdrawn before its last day ends.</summary>
[Job("处罚公示到期撤下")]
internal sealed class TakeDownInTime(InsightDb db, Desk<Publication> desk, IDecisions decisions, ShowingTerms terms) : IRecurring
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);

    public async Task Run(CancellationToken stop)
    {
        await GiveTerms(stop);
        var (today, soon) = (db.Today, BeijingTime.DayOf(db.Now.AddHours(1)));
        var fallen = await db.Publications.Where(p => p.State == PublicationState.Fallen && p.WithdrawBy < soon).Select(p => p.Id).ToListAsync(stop);
        await desk.Each<WithdrawDecision, Reasoned>(fallen, p => new(p.Version, p.FallReason!), stop);
        var over = await db.Publications.Where(p => p.State == PublicationState.Published && p.ShownUntil < today).Select(p => p.Id).ToListAsync(stop);
        await desk.Each<EndShowing, EndShowing.Why>(over, _ => new(Repaired: false), stop);
    }

    // What was stored before decisions had a term; some at each run.
    private async Task GiveTerms(CancellationToken stop)
    {
        var without = await db.Publications.Where(p => p.ShownUntil == null).OrderBy(p => p.DecidedOn).Take(500).ToListAsync(stop);
        if (without.Count == 0)
            return;
        foreach (var publication in without)
        {
            terms.Set(publication, await decisions.Find(publication.CaseId, stop));
            if (await db.Decisions.SingleOrDefaultAsync(d => d.Id == publication.Id, stop) is { } shown)
                shown.ShownUntil = publication.ShownUntil;
        }
        await db.Commit(new Act("publication.term", "publication", "list", $"确定{without.Count}份决定的公示期"), stop);
    }
}
