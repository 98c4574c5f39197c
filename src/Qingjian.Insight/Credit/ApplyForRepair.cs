using Qingjian.Insight.Disclosure;

namespace Qingjian.Insight.Credit;

/// <summary>申请信用修复: submitted by the enterprise from its own account, or entered by the bureau from a written application.</summary>
internal sealed class ApplyForRepair(
    InsightDb db,
    Workflow<CreditRepair> workflow,
    RepairConditions conditions,
    ShowingTerms terms,
    Rulebook book,
    FileStore files
)
{
    internal sealed record Request(
        [FormField("履行和改正情况", MaxLength = 1000)] string Statement,
        [FormField("守信承诺", Hint = "申请人承诺所述属实，今后依法履行生态环境保护义务。")] bool Promised,
        [FormField("证明材料", Optional = true, Hint = "缴款和复查的情况案卷中已有，无需重复提交。")] IReadOnlyList<string>? FileIds = null
    );

    internal sealed record Applied(string Id);

    public static Task<Outcome<Applied>> Handle(string id, Request request, ApplyForRepair act, CancellationToken ct) => act.Apply(id, request, ct);

    /// <summary>Why repair cannot be applied for now; null if it can.</summary>
    public async Task<Refusal?> Guard(Publication publication, CancellationToken ct) =>
        await db.Set<CreditRepair>().AnyAsync(r => r.Id == publication.RepairId && r.State == CreditRepairState.Asked, ct)
            ? Refusal.Of("repair-pending", "该决定已有一份修复申请在审核，请等待答复。")
            : await conditions.CheckConditions(publication, ct);

    public void SetDue(CreditRepair repair) =>
        repair.DueAt = book.Calendar.DueAfter(repair.AskedAt, terms.On(BeijingTime.DayOf(repair.AskedAt)).Body.AnswerWorkingDays);

    private async Task<Outcome<Applied>> Apply(string id, Request request, CancellationToken ct)
    {
        if (await db.Publications.VisibleTo(db.Caller).SingleOrDefaultAsync(p => p.Id == id, ct) is not { } publication)
            return Refusal.NotFound;
        if ((await Guard(publication, ct) ?? FormFields.Validate(request)) is { } why)
            return why;
        if (!request.Promised)
            return Refusal.OfField("repair-promise", "promised", "申请信用修复须作出守信承诺。");
        IReadOnlyList<string> proofs = [.. (request.FileIds ?? []).Distinct()];
        if ((await files.Find(proofs, ct)).Count < proofs.Count)
            return Refusal.OfField("file-unknown", "fileIds", "部分附件未上传完成，请重新上传。");
        var repair = new CreditRepair
        {
            Id = NewId.Make(),
            PublicationId = publication.Id,
            Division = publication.Division,
            EnterpriseId = publication.PartyId,
            Party = publication.Fields.GetPublicText("party"),
            Number = publication.Number,
            Statement = request.Statement.Trim(),
            FileIds = proofs,
            AskedAt = db.Now,
        };
        SetDue(repair);
        // Changing the publication makes the second of two concurrent applications fail.
        publication.RepairId = repair.Id;
        await workflow.Commit(repair, workflow.BeginCreate(repair, "apply", db.Caller.EnterpriseId is null ? "登记书面申请" : "申请信用修复", ct));
        return new Applied(repair.Id);
    }
}
