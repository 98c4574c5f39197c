using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>A case action run on a penalty on the spot: guards, papers and deadlines are those of the case action, applied to the stand-in case.</summary>
/// <typeparam name="TRequest">The request of the on-the-spot action.</typeparam>
/// <typeparam name="TCaseRequest">The request of the case action.</typeparam>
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

/// <summary>The variant for actions whose request is that of the case action.</summary>
internal abstract class AsOnCase<TRequest>(SpotCases cases, CaseAction<TRequest> act) : AsOnCase<TRequest, TRequest>(cases, act)
{
    protected sealed override TRequest Asked(TRequest request) => request;
}
