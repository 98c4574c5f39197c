using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Help.Audits;

/// <summary>提交自查. Each question answered with no becomes a problem to be rectified.</summary>
internal static class MakeAudit
{
    /// <param name="FormId">Form in <c>law/checklists</c>.</param>
    /// <param name="Answers">At most one for each question.</param>
    /// <param name="MendBy">Needed where a problem was found.</param>
    /// <param name="EnterpriseId">Needed only if the caller has access to several enterprises.</param>
    internal sealed record Request(
        string FormId,
        IReadOnlyList<FormAnswer> Answers,
        [SignerLabel("整改期限")] DateOnly? MendBy = null,
        string? EnterpriseId = null
    );

    internal sealed record CreatedAudit(string Id, AuditState State, int Problems);

    public static void Map(RouteGroupBuilder audits)
    {
        audits.MapGet("/forms", ListForms).Requires(Permission.AnswerOrders).WithSummary("企业自查表");
        audits.MapPost("/own", Handle).Requires(Permission.AnswerOrders).WithSummary("企业提交自查");
    }

    private static async Task<Outcome<IReadOnlyList<FormDefinition>>> ListForms(
        MattersDb db,
        ISources sources,
        Rulebook book,
        CancellationToken ct,
        string? enterpriseId = null
    ) => await FindEnterprise(db, sources, enterpriseId, ct) is { } firm ? book.SelfChecksFor(firm.Industry, db.Today) : RefuseNoEnterprise();

    private static async Task<Outcome<CreatedAudit>> Handle(
        Request request,
        MattersDb db,
        Workflow<SelfAudit> workflow,
        ISources sources,
        Rulebook book,
        CancellationToken ct
    )
    {
        if (await FindEnterprise(db, sources, request.EnterpriseId, ct) is not { } firm)
            return RefuseNoEnterprise();
        var today = db.Today;
        if (book.SelfChecksFor(firm.Industry, today).FirstOrDefault(each => each.Id == request.FormId) is not { } form)
            return Refusal.OfField("audit-form", "formId", "请从列表中选择自查表。");
        var answers = request.Answers.DistinctBy(answer => answer.ItemId).ToList();
        // Photos are evidence for officers, so a self-check may leave them out.
        var exemptFromPhotos = form.Items.Select(item => item.Id).ToHashSet();
        if (form.ListFaults(answers, exemptFromPhotos).ToLookup(fault => fault.ItemId, fault => fault.Message) is { Count: > 0 } faults)
            return new Refusal("audit-answers", faults.First().First(), faults.ToDictionary(fault => fault.Key, fault => fault.ToArray()));
        var problems = form.ListAsked(answers)
            .Where(each => each.Answer is { Answer: "no" })
            .Select(each => new FoundProblem(each.Question.Id, each.Question.Question, each.Answer!.Note.Trim()))
            .ToList();
        if (problems.Count > 0 && (request.MendBy is not { } until || until < today))
            return Refusal.OfField("audit-mend-by", "mendBy", $"自查发现{problems.Count}个问题，请填写今天或以后的整改期限。");
        var audit = new SelfAudit
        {
            Id = NewId.Make(),
            Division = firm.Division,
            EnterpriseId = firm.Id,
            EnterpriseName = firm.Name,
            Title = form.Title,
            Form = form,
            Answers = answers,
            Problems = problems,
            MendBy = problems.Count > 0 ? request.MendBy : null,
            MadeBy = db.Caller.Name,
            MadeAt = db.Now,
            State = problems.Count > 0 ? AuditState.Open : AuditState.Clean,
        };
        await workflow.Commit(
            audit,
            workflow.BeginCreate(audit, "make", problems.Count > 0 ? $"提交自查，发现{problems.Count}个问题" : "提交自查，未发现问题", ct)
        );
        return new CreatedAudit(audit.Id, audit.State, problems.Count);
    }

    private static async Task<SourceEnterprise?> FindEnterprise(MattersDb db, ISources sources, string? requestedId, CancellationToken ct) =>
        db.Caller.ResolveEnterprise(requestedId) is { } id ? await sources.FindEnterprise(id, ct) : null;

    private static Refusal RefuseNoEnterprise() => Refusal.OfField("audit-enterprise", "enterpriseId", "请先在页面上方选定一家企业，再填自查表。");
}
