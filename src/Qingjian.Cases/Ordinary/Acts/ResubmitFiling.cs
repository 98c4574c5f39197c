using Qingjian.Cases.Ordinary.Choosing;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>重新提请立案: an officer mends a proposal that the head of the unit sent back.</summary>
internal sealed class ResubmitFiling(CaseOffice office, CausePicks picks, CaseLaw law, UnitHeads heads) : ActOnCase<ResubmitFiling.Request>(office)
{
    /// <summary>What is left out stays as it is.</summary>
    /// <param name="Reason">立案理由.</param>
    internal sealed record Request(string Reason, long Version) : IAsk, IReasoned, IPicksCause
    {
        public string? Facts { get; init; }
        public string? Place { get; init; }
        public DateOnly? ActFrom { get; init; }
        public DateOnly? ActTo { get; init; }
        public HarmDone? Harm { get; init; }
        public string? CauseCode { get; init; }
        public string? CauseKey { get; init; }
        public TypedBasis? TypedBasis { get; init; }
    }

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.Filing.Unit?.Standing == UnitStanding.SentBack);

    protected override async Task<Refusal?> Not(CaseWork work) =>
        await Useful(work) ? await work.Uncertified() : Refusal.Of("unit-opinion", "本案没有被退回，不必重新提请。");

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (file, was) = (work.Case, work.Case.Violations()[0]);
        var mended = was with
        {
            CauseCode = request.CauseCode ?? was.CauseCode,
            Facts = request.Facts ?? was.Facts,
            Place = request.Place ?? was.Place,
            ActFrom = request.ActFrom ?? was.ActFrom,
            ActTo = request.ActTo ?? was.ActTo,
            Harm = request.Harm ?? was.Harm,
        };
        // The facts of a daily fine are counted, not typed.
        if (file.Daily is null && (law.Lapsed(mended) ?? await work.Find(picks, mended, request)) is { } why)
            return why;
        if (file.Daily is null && !law.Stands(file.Violations()[0], work.Today))
            file.Law = null;
        file.Filing = file.Filing with
        {
            Reason = request.Reason.Trim(),
            ProposedBy = work.Caller.PersonId,
            ProposedByName = work.Caller.Name,
            ProposedAt = work.Now,
        };
        await heads.Ask(file, work.Caller, work.Strict, work.Stop);
        return null;
    }
}
