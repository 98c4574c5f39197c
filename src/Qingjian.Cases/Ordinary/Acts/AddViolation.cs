using Qingjian.Cases.Ordinary.Choosing;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>增列违法行为 (办法30 art 55): a further violation of the same party, to be told and decided together with the others.</summary>
internal sealed class AddViolation(CaseOffice office, CaseLaw law, CausePicks picks) : ActOnCase<AddViolation.Request>(office)
{
    private const int Most = 10;

    /// <param name="CauseCode">V-code of the catalogue.</param>
    /// <param name="ActFrom">First Beijing day of the act.</param>
    /// <param name="ActTo">Its last; the law is chosen by it.</param>
    /// <param name="FoundOn">Beijing day on which it was discovered.</param>
    internal sealed record Request(
        string CauseCode,
        string Facts,
        string Place,
        DateOnly ActFrom,
        DateOnly ActTo,
        DateOnly FoundOn,
        HarmDone Harm,
        long Version
    ) : IAsk, IPicksCause
    {
        /// <inheritdoc/>
        public string? CauseKey { get; init; }

        /// <inheritdoc/>
        public TypedBasis? TypedBasis { get; init; }
    }

    protected override async Task<Refusal?> Not(CaseWork work) =>
        await work.Uncertified()
        ?? (work.Case.Violations().Count < Most ? null : Refusal.Of("too-many", $"一个案件最多列{Most}项违法行为，其余的请另行立案。"));

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        if (request.FoundOn < request.ActFrom || request.FoundOn > work.Today)
            return Refusal.OfField("found-day", "foundOn", "发现日期不能早于违法行为的起始日，也不能晚于今天。");
        var number = work.Case.Violations().Count + 1;
        var added = new Violation(number, request.CauseCode, "", request.Facts, request.Place, request.ActFrom, request.ActTo, request.FoundOn, request.Harm);
        if ((law.Lapsed(added) ?? await work.Find(picks, added, request)) is { } why)
            return why;
        work.Say($"增列{work.Case.About(number, work.Case.Further[^1].Marked())}");
        return null;
    }
}
