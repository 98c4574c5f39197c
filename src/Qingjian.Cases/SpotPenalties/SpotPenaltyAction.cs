using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>One action that only a penalty on the spot has; for those that it shares with cases see <see cref="AsOnCase{TRequest, TCaseRequest}"/>.</summary>
internal abstract class SpotPenaltyAction<TRequest>(Clocks clocks) : EntityAction<SpotPenalty, TRequest>
{
    protected Clocks Clocks => clocks;

    public sealed override async Task<Refusal?> Execute(SpotPenalty entity, TRequest request, UnitOfWork work)
    {
        if (await Change(entity, request, work) is { } why)
            return why;
        if (clocks.DescribeLateSteps(entity.Id) is { } late)
            work.AddHistory($"{work.Audit.Title}（{late}）");
        entity.RecordActivity(work.Now, await clocks.FindRunning(entity.Id, work.Cancellation));
        return null;
    }

    /// <summary>Performs the action, or returns a refusal.</summary>
    protected abstract Task<Refusal?> Change(SpotPenalty spot, TRequest request, UnitOfWork work);

    protected static bool IsDecidingOfficer(SpotPenalty spot, UnitOfWork work) => spot.Officers.Any(each => work.Caller.Is(each.PersonId));
}
