namespace Qingjian.Matters.Rectification;

/// <summary>销号 by somebody else than whoever mended it. Some are chosen to be looked at again.</summary>
internal sealed class CloseProblem(ProblemLaw law) : ActOn<Problem, CloseProblem.Request>
{
    internal sealed record Request(long Version, [Asks("验收意见", Most = 1000, Hint = "怎样核实的：到现场、看照片、查台账")] string Opinion) : IAsk;

    private static readonly Rule<(Problem Problem, Work Work)>[] Rules =
    [
        new("problem-own", "不由提交整改的人验收", "", it => it.Work.Caller.Is(it.Problem.MendedBy), "提交整改的人不能自己验收，请由另一人销号。"),
    ];

    public override Task<Refusal?> Not(Problem thing, Work work) => work.Check(Rules, (thing, work));

    public override Task<Refusal?> Do(Problem thing, Request ask, Work work)
    {
        Close(thing, law.On(work.Today), work.Because(ask.Opinion));
        return Task.FromResult<Refusal?>(null);
    }

    public static void Close(Problem thing, ProblemSteps steps, Work work)
    {
        (thing.ClosedBy, thing.ClosedAt) = (work.Caller.Name, work.Now);
        // What came back once is always looked at again.
        if (thing.EnterpriseId is not null && (thing.RecurrenceOf is not null || steps.IsSampled(thing.Id)))
            thing.RecheckOn = work.Today.AddDays(steps.LookBackAfter);
    }
}
