namespace Qingjian.Insight.Typical;

/// <summary>编为典型案例: the first draft is the decision's own words; the lesson is for a person to write.</summary>
internal static class PromoteCase
{
    internal sealed record Request([FormField("入选理由", Example = "例如：本市首例以自动监测数据定案")] string Reason);

    internal sealed record Promoted(string Id);

    public static async Task<Outcome<Promoted>> Handle(
        string id,
        Request request,
        InsightDb db,
        TypicalSource source,
        Workflow<TypicalCase> workflow,
        CancellationToken ct
    )
    {
        if (await db.Publications.AsNoTracking().SingleOrDefaultAsync(p => p.Id == id, ct) is not { } publication)
            return Refusal.NotFound;
        if (!(await source.LoadDecision(id, ct)).Try(out var decision, out var why))
            return why;
        if (await db.Set<TypicalCase>().AnyAsync(t => t.PublicationId == id, ct))
            return Refusal.Of("typical-exists", "该决定已经编为典型案例，请在典型案例中修改。");
        if (FormFields.Validate(request) is { } fault)
            return fault;
        var typical = new TypicalCase
        {
            Id = NewId.Make(),
            PublicationId = id,
            CaseId = publication.CaseId,
            Division = publication.Division,
            Number = publication.Number,
            Title = "",
            Fields = [],
            Decided = publication.Decided,
            BegunAt = db.Now,
        };
        // Prefer the reworded facts: whoever reworded them for the publication may have removed a trade secret.
        var facts = publication.Fields.Find(field => field.Key == "facts")?.GetUnmaskedText() ?? decision.Facts;
        var handling = $"{(decision.Basis.Length > 0 ? $"该行为{decision.Basis}，" : "")}{decision.Agency}决定：{decision.Result}。";
        typical.SetMaskedText(EditTypical.CreateFields(decision.Title, facts, handling, ""), decision, db.Caller.PersonId);
        await workflow.Commit(typical, workflow.BeginCreate(typical, "promote", "编为典型案例", ct).WithReason(request.Reason));
        return new Promoted(typical.Id);
    }
}
