namespace Qingjian.Cases.Quality.Scoring;

/// <summary>提出异议: an officer of the case says why the scoring is wrong.</summary>
internal sealed class ObjectToScore : EntityAction<FileReview, ReasonRequest>
{
    public override Task<Refusal?> Guard(FileReview entity, UnitOfWork work) =>
        Task.FromResult(
            entity.CheckIsHandler(work.Caller)
                ?? (work.Now > entity.ObjectBy ? Refusal.Of("objection-late", $"评分后{FileReview.ObjectionDays}日的异议期已满，不能再提出异议。") : null)
        );

    public override Task<Refusal?> Execute(FileReview entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Objections = [.. entity.Objections, new(entity.Scoring!, request.Reason.Trim(), work.Caller.Name, work.Now)];
        entity.ActedAt = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}
