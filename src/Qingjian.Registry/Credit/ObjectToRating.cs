namespace Qingjian.Registry.Credit;

/// <summary>What an enterprise says of its rating, and what proves it.</summary>
internal sealed record Plea(
    long Version,
    [FormField("理由", MaxLength = 500)] string Reason,
    [FormField("证明材料", Optional = true, Hint = "如校准记录、整改报告、复测报告。")] IReadOnlyList<string>? FileIds = null
) : IRequest, IHasReason
{
    /// <summary>Enters the plea into the rating; refuses files whose upload has not finished.</summary>
    public async Task<Refusal?> ApplyTo(CreditRating rating, FileStore files, UnitOfWork work)
    {
        IReadOnlyList<string> proofs = [.. (FileIds ?? []).Distinct()];
        if ((await files.Find(proofs, work.Cancellation)).Count < proofs.Count)
            return Refusal.OfField("file-unknown", "fileIds", "部分附件未上传完成，请重新上传。");
        (rating.Objection, rating.FileIds, rating.Answer, rating.AskedAt) = (Reason.Trim(), proofs, "", work.Now);
        return null;
    }
}

/// <summary>提出异议, while the time for it runs.</summary>
internal sealed class ObjectToRating(FileStore files) : EntityAction<CreditRating, Plea>
{
    public override Task<Refusal?> Guard(CreditRating entity, UnitOfWork work) => Task.FromResult(entity.CheckNotLate(work.Today));

    public override Task<Refusal?> Execute(CreditRating entity, Plea request, UnitOfWork work) => request.ApplyTo(entity, files, work);
}
