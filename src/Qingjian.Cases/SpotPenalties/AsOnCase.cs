using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>An act of cases, taken on a penalty on the spot: its guards, papers and clocks are those of the act, asked of the stand-in.</summary>
/// <typeparam name="TRequest">What is asked here.</typeparam>
/// <typeparam name="TCaseRequest">What the act of cases asks.</typeparam>
internal abstract class AsOnCase<TRequest, TCaseRequest>(SpotCases cases, CaseAction<TCaseRequest> act) : EntityAction<SpotPenalty, TRequest>
{
    public override async Task<bool> IsOffered(SpotPenalty entity, UnitOfWork work) => await cases.Of(entity, work.Cancellation) is { } caseFile && await act.IsOffered(caseFile, work);

    public override async Task<Refusal?> Guard(SpotPenalty entity, UnitOfWork work) =>
        await cases.Of(entity, work.Cancellation) is { } caseFile ? await act.Guard(caseFile, work) : SpotCases.NoAgency;

    public override async Task<Refusal?> Execute(SpotPenalty entity, TRequest request, UnitOfWork work)
    {
        var caseFile = (await cases.Of(entity, work.Cancellation))!;
        if (await act.Execute(caseFile, Asked(request), work) is { } why)
            return why;
        await cases.Keep(caseFile, work.Cancellation);
        return null;
    }

    protected abstract TCaseRequest Asked(TRequest request);
}

/// <summary>The same where both ask alike.</summary>
internal abstract class AsOnCase<TRequest>(SpotCases cases, CaseAction<TRequest> act) : AsOnCase<TRequest, TRequest>(cases, act)
{
    protected sealed override TRequest Asked(TRequest request) => request;
}
