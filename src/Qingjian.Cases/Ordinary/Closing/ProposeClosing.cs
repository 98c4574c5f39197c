namespace Qingjian.Cases.Ordinary;

/// <summary>提请结案: by an officer, once everything owed is done, on a ground that fits the file.</summary>
internal sealed class ProposeClosing(CaseOffice office, Debts debts, Mandates mandates) : ActOnCase<ProposeClosing.Request>(office)
{
    /// <param name="Ground">One of <see cref="Grounds"/>.</param>
    /// <param name="Strict">Refuses while a step that the law orders is neither taken nor forgone. Without it the file shows that as missing.</param>
    [AsksSinceRelease]
    internal sealed record Request(
        [Asks("结案理由", Code = "closing-ground")] string Ground,
        [Asks("处理结果和说明", Most = AsksAttribute.Paragraphs)] string Result,
        long Version,
        bool Strict = false
    ) : IAsk, IStrictAsk;

    /// <summary>Grounds of 办法30 art 77.</summary>
    public static IReadOnlyList<string> Grounds => ClosingGrounds.All;

    // A proposal whose ground has stopped fitting is made anew.
    protected override async Task<bool> Useful(CaseWork work) =>
        work.Case.Closing is not { } closing || (await work.Check(Rules) ?? await work.Check([ClosingGrounds.Fits(debts)], (work, closing.Ground))) is not null;

    protected override Rule<CaseWork>[] Rules => [.. ClosingGrounds.Rules(debts)];

    protected override Rule<Sent<Request>>[] RequestRules =>
        [
            ClosingGrounds.Fits(debts).For<Sent<Request>>(it => (it.Work, it.Ask.Ground)),
            new("ordered-by-law", AddedLater, "依法应当限产停产、移送拘留的，已经办理或者写明理由", "", async it =>
                (await Open(it.Work)).FirstOrDefault(each => each.BoundByField)?.Why
            )
            {
                BoundByField = true,
            },
            new("ordered-by-law", AddedLater, "条文规定应当办理的其他处罚和移送，已经办理或者写明理由", "", async it =>
                (await Open(it.Work)).FirstOrDefault(each => !each.BoundByField)?.Why
            ),
        ];

    private async Task<IReadOnlyList<Mandate>> Open(CaseWork work) => mandates.Open(work.Case, await work.Tracks(), work.Today);

    protected override Task<Refusal?> Do(CaseWork work, Request request)
    {
        work.Case.Closing = new Closing(request.Ground, request.Result.Trim(), work.Caller.PersonId, work.Caller.Name, work.Now);
        work.Say("提请结案", request.Ground);
        return Task.FromResult<Refusal?>(null);
    }
}
