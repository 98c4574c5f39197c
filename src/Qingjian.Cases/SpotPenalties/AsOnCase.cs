using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>A case action run on a penalty on the spot: guards, papers and deadlines are those of the case action, applied to the stand-in case.</summary>
/// <typeparam name="TRequest">The request of the on-the-spot action.</typeparam>
/// <typeparam name="TCaseRequest">The request of the case action.</typeparam>
internal abstract class AsOnCase<TRequest, TCaseRequest>(SpotCases cases, CaseAction<TCaseRequest> caseAction) : EntityAction<SpotPenalty, TRequest>
{
    public override async Task<bool> IsOffered(SpotPenalty entity, UnitOfWork work) =>
        await cases.BuildStandIn(entity, work.Cancellation) is { } caseFile && await caseAction.IsOffered(caseFile, work);

    public override async Task<Refusal?> Guard(SpotPenalty entity, UnitOfWork work) =>
        await cases.BuildStandIn(entity, work.Cancellation) is { } caseFile ? await caseAction.Guard(caseFile, work) : SpotCases.NoAgency;

    public override async Task<Refusal?> Execute(SpotPenalty entity, TRequest request, UnitOfWork work)
    {
        var caseFile = (await cases.BuildStandIn(entity, work.Cancellation))!;
        if (await caseAction.Execute(caseFile, ToCaseRequest(request), work) is { } why)
            return why;
        await cases.CopyToPenalty(caseFile, work.Cancellation);
        return null;
    }

    protected abstract TCaseRequest ToCaseRequest(TRequest request);
}

/// <summary>The variant for actions whose request is that of the case action.</summary>
internal abstract class AsOnCase<TRequest>(SpotCases cases, CaseAction<TRequest> caseAction) : AsOnCase<TRequest, TRequest>(cases, caseAction)
{
    protected sealed override TRequest ToCaseRequest(TRequest request) => request;
}
