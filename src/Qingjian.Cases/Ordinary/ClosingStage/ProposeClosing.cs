using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>提请结案: by an officer, once everything owed is done, on a ground that fits the file.</summary>
internal sealed class ProposeClosing(CaseServices services, Debts debts, Mandates mandates, ICrimeHints hints) : CaseAction<ProposeClosing.Request>(services)
{
    /// <param name="Ground">One of <see cref="Grounds"/>.</param>
    internal sealed record Request(
        [FormField("结案理由", Code = "closing-ground", From = CaseFact.ClosingGround)] string Ground,
        [FormField("处理结果和说明", MaxLength = FormFieldAttribute.Paragraphs, Hint = "包括违法行为的改正情况")] string Result,
        long Version
    ) : IRequest;

    /// <summary>Grounds of 办法30 art 77.</summary>
    public static IReadOnlyList<string> Grounds => ClosingGrounds.All;

    // Offered again after a proposal if its ground no longer fits the file.
    protected override async Task<bool> IsOffered(CaseWork work) =>
        work.Case.Closing is not { } closing
        || (await work.Check(Rules) ?? await ClosingGrounds.RequireFittingGround(debts).Check((work, closing.Ground))) is not null;

    protected override Rule<CaseWork>[] Rules => [.. ClosingGrounds.Rules(debts), CaseRules.RequireNoOpenHint(hints)];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            ClosingGrounds.RequireFittingGround(debts).For<CaseRequest<Request>>(it => (it.Work, it.Request.Ground)),
            new("ordered-by-law", "条文规定应当办理的限产停产、其他处罚和移送，已经办理或写明理由", "", async it =>
                await ListOpenMandates(it.Work) is [var first, ..] ? first.Why : null
            ),
        ];

    private async Task<IReadOnlyList<Mandate>> ListOpenMandates(CaseWork work) => mandates.ListOpen(work.Case, await work.SubProcedures(), work.Today);

    protected override Task<Refusal?> Execute(CaseWork work, Request request)
    {
        work.Case.Closing = new Closing(request.Ground, request.Result.Trim(), work.Caller.PersonId, work.Caller.Name, work.Now);
        work.AddHistory("提请结案", request.Ground);
        return Task.FromResult<Refusal?>(null);
    }
}
