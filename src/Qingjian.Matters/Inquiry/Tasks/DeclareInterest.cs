namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>申报回避 (办法30 art 6): an officer says which enterprises he has an interest in; dispatch then leaves him out.</summary>
internal static class DeclareInterest
{
    internal sealed record Request(
        [FormField("企业", Code = "enterprise-unknown")] string EnterpriseId,
        [FormField("利害关系", MaxLength = FormFieldAttribute.Paragraphs, Example = "例如：近亲属在该单位任职", Code = "reason-missing")] string Reason
    );

    internal sealed record EndRequest(long Version, [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs, Code = "reason-missing")] string Reason)
        : IRequest;

    public static void Map(RouteGroupBuilder recusals)
    {
        recusals.MapPost("/", Declare).Requires(Permission.HandleTasks).WithSummary("申报回避");
        recusals.MapPost("/{id}/end", End).Requires(Permission.HandleTasks).WithSummary("结束回避");
    }

    private static async Task<Outcome<Created<ListRecusals.Row>>> Declare([Validated] Request request, MattersDb db, ISources sources, CancellationToken ct)
    {
        if (await sources.FindEnterprise(request.EnterpriseId, ct) is not { } firm)
            return Refusal.OfField("enterprise-unknown", "enterpriseId", "未找到该企业，请重新选择。");
        await db.ClaimUnique(["recusal", db.Caller.PersonId, firm.Id], ct);
        if (db.Caller.IsAmong((await db.LoadRecusalReasons(firm.Id, ct)).Keys))
            return Refusal.Of("recusal-twice", $"您已经申报过对{firm.Name}回避，无需重复申报。");
        var row = new Recusal
        {
            Id = NewId.Make(),
            PersonId = db.Caller.PersonId,
            PersonName = db.Caller.Name,
            EnterpriseId = firm.Id,
            Target = firm.Name,
            Division = firm.Division,
            Reason = request.Reason.Trim(),
            DeclaredAt = db.Now,
        };
        db.Recusals.Add(row);
        var audit = new AuditRecord("recusal.declare", "recusal", row.Id, $"{row.PersonName}申报对{firm.Name}回避") { Reason = row.Reason };
        db.Note(audit);
        await db.Commit(audit, ct);
        return TypedResults.Created(
            $"/api/recusals/{row.Id}",
            new ListRecusals.Row(
                row.Id,
                row.PersonId,
                row.PersonName,
                row.EnterpriseId,
                row.Target,
                row.Reason,
                row.DeclaredAt,
                EndedAt: null,
                EndReason: null,
                row.Version,
                Mine: true
            )
        );
    }

    private static async Task<Refusal?> End(
        [ById<MattersDb>(ChecksVersion = true)] Recusal row,
        [Validated] EndRequest request,
        MattersDb db,
        CancellationToken ct
    )
    {
        if (!db.Caller.Is(row.PersonId))
            return Refusal.NotFound;
        if (row.EndedAt is not null)
            return Refusal.Of("recusal-ended", "该项回避已经解除。");
        (row.EndedAt, row.EndReason) = (db.Now, request.Reason.Trim());
        var audit = new AuditRecord("recusal.end", "recusal", row.Id, $"{row.PersonName}解除对{row.Target}的回避") { Reason = row.EndReason };
        db.Note(audit);
        await db.Commit(audit, ct);
        return null;
    }
}
