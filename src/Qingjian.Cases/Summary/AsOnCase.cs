using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Summary;

/// <summary>An act of cases, taken on a penalty on the spot: its guards, papers and clocks are those of the act, asked of the stand-in.</summary>
/// <typeparam name="TAsk">What is asked here.</typeparam>
/// <typeparam name="TCaseAsk">What the act of cases asks.</typeparam>
internal abstract class AsOnCase<TAsk, TCaseAsk>(SpotCases cases, ActOnCase<TCaseAsk> act) : ActOn<SpotPenalty, TAsk>
{
    public override async Task<bool> Useful(SpotPenalty entity, Work work) => await cases.Of(entity, work.Cancellation) is { } file && await act.Useful(file, work);

    public override async Task<Refusal?> Not(SpotPenalty entity, Work work) =>
        await cases.Of(entity, work.Cancellation) is { } file ? await act.Not(file, work) : SpotCases.NoAgency;

    public override async Task<Refusal?> Do(SpotPenalty entity, TAsk ask, Work work)
    {
        var file = (await cases.Of(entity, work.Cancellation))!;
        if (await act.Do(file, Asked(ask), work) is { } why)
            return why;
        await cases.Keep(file, work.Cancellation);
        return null;
    }

    protected abstract TCaseAsk Asked(TAsk ask);
}

/// <summary>The same where both ask alike.</summary>
internal abstract class AsOnCase<TAsk>(SpotCases cases, ActOnCase<TAsk> act) : AsOnCase<TAsk, TAsk>(cases, act)
{
    protected sealed override TAsk Asked(TAsk ask) => ask;
}
