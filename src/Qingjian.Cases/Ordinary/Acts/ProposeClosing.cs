namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>提请结案: by an officer, once everything owed is done, on a ground that fits the file.</summary>
internal sealed class ProposeClosing(CaseOffice office, Debts debts, Mandates mandates) : ActOnCase<ProposeClosing.Request>(office)
{
    /// <param name="Ground">One of <see cref="Grounds"/>.</param>
    /// <param name="Result">处理结果和说明.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Strict">Refuses while a step that the law orders is neither taken nor forgone. Without it the file shows that as missing.</param>
    internal sealed record Request(string Ground, string Result, long Version, bool Strict = false) : IAsk;

    /// <summary>Grounds of 办法30 art 77.</summary>
    public static IReadOnlyList<string> Grounds => ClosingGrounds.All;

    // A proposal whose ground has stopped fitting is made anew.
    protected override async Task<bool> Useful(CaseWork work) =>
        work.Case.Closing is not { } closing || await ClosingGrounds.Unfit(work, debts, closing.Ground) is not null;

    protected override Task<Refusal?> Not(CaseWork work) => ClosingGrounds.Unfit(work, debts, null);

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        if (!Grounds.Contains(request.Ground))
            return Refusal.OfField("closing-ground", "ground", "请从列表中选择结案理由。");
        if ((await ClosingGrounds.Unfit(work, debts, request.Ground) ?? CaseGuards.Blank(request.Result, "result", "处理结果和说明")) is { } why)
            return why;
        if ((request.Strict || work.Strict) && await mandates.Unmet(work) is { } ordered)
            return ordered;
        work.Case.Closing = new Closing(request.Ground, request.Result.Trim(), work.Caller.PersonId, work.Caller.Name, work.Now);
        work.Say("提请结案", request.Ground);
        return null;
    }
}
