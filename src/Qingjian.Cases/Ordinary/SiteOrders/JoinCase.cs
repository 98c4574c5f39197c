namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>并入案件 by hand, for when the case names the party differently or arose from another visit, such as the re-inspection.</summary>
internal sealed class JoinCase(MattersDb db) : EntityAction<SiteOrder, JoinCase.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("理由", MaxLength = 500, Hint = "填写认定为同一当事人同一行为的理由")] string Reason,
        [FormField("立案文号", Optional = true, Hint = "该当事人有多个在办案件时填写")] string? CaseNumber = null
    ) : IRequest, IHasReason;

    public override async Task<bool> IsOffered(SiteOrder entity, UnitOfWork work) => await ListCandidateCases(entity, work.Cancellation) is [_, ..];

    public override async Task<Refusal?> Execute(SiteOrder entity, Request request, UnitOfWork work)
    {
        var (candidates, number) = (await ListCandidateCases(entity, work.Cancellation), UserInput.Text(request.CaseNumber));
        if (candidates.Count == 0)
            return Refusal.Of("no-case", "该当事人没有在办的案件。本次检查批准立案时会自动并入。");
        if (candidates.FindAll(each => number.Length == 0 || each.Number == number) is not [var caseFile])
            return Refusal.OfField("which-case", "caseNumber", $"请填写其中一个：{string.Join('、', candidates.Select(each => each.Number))}。");
        if (!work.Caller.May(Permission.DispatchTasks) && !caseFile.IsHandledBy(work.Caller.PersonId))
            return Refusal.OfCaller("not-handler", "由案件的承办人或执法机构负责人并入。");
        if (!caseFile.HasRoomFor(entity))
            return Refusal.Of("order-open", "案件中另有一份同期的责令改正决定。如已经复查，请先在案件中登记；如两份同时有效，本份在此处单独复查。");
        entity.CaseId = caseFile.Id;
        work.AddHistory($"并入案件 {caseFile.Number}").LinkTo($"/cases/{caseFile.Id}");
        return await work.RunAction<Case, TakeSiteOrder, SiteOrder>(caseFile, entity);
    }

    // The case of the order's own visit, or else the running cases against its party. The party is stored encrypted, so the search uses the title, which begins
    // with its name.
    private async Task<List<Case>> ListCandidateCases(SiteOrder order, CancellationToken ct) =>
        await db.FindCaseFor(order, ct) is { } visitCase
            ? [visitCase]
            : (
                await db.RunningCases().Where(caseFile => caseFile.Division == order.Division && caseFile.Title.StartsWith(order.PartyName)).ToListAsync(ct)
            ).FindAll(caseFile => caseFile.Party.Name == order.PartyName);
}
