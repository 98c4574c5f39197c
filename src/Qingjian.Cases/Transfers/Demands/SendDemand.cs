using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Demands;

/// <summary>提出检察意见. A prosecutor cannot search cases, so he identifies one by both its party and a number. Guessing only one of them reveals nothing.</summary>
internal static class SendDemand
{
    internal sealed record Request(
        [FormField("当事人", Hint = "与文书上的名称一致")] string PartyName,
        [FormField("立案文号或处罚决定书文号", MaxLength = 60)] string CaseNumber,
        [FormField<TransferDemand>] string Procuratorate,
        [FormField<TransferDemand>] string Number,
        [FormField("应当移送的理由", MaxLength = 2000)] string Text,
        [FormField("检察意见书", Optional = true)] IReadOnlyList<string>? FileIds = null
    );

    internal sealed record Sent(string Id);

    public static void Map(RouteGroupBuilder demands) => demands.MapPost("/", Handle).Requires(Permission.SuperviseTransfers).WithSummary("提出检察意见");

    private static async Task<Outcome<Created<Sent>>> Handle([Validated] Request request, MattersDb db, Workflow<Case> workflow, CancellationToken ct)
    {
        var number = DocumentNumber.Read(request.CaseNumber);
        var owners = await db.Set<Paper>().Where(paper => paper.Number == number).Select(paper => paper.OwnerId).ToListAsync(ct);
        var caseFile = await db.Set<Case>().AsNoTracking().FirstOrDefaultAsync(each => owners.Contains(each.Id), ct);
        if (caseFile is null || CodeText.Normalise(caseFile.Party.Name, out _) != CodeText.Normalise(request.PartyName, out _))
            return Refusal.OfField("case-unknown", "caseNumber", "本辖区没有当事人和文号都相符的案件，请核对，或向生态环境部门查询。");
        var input = new EnterDemand.Request(caseFile.Version, request.Procuratorate, request.Number, request.Text, FileIds: request.FileIds);
        if (!(await workflow.RunForUser<EnterDemand, EnterDemand.Request>(caseFile.Id, input, ct)).Try(out var done, out var problem))
            return problem;
        var id = done.Work.Created.OfType<TransferDemand>().Single().Id;
        return TypedResults.Created($"/api/transfer-demands/{id}", new Sent(id));
    }
}
