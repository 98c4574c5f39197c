namespace Qingjian.Cases.Quality.Scoring;

/// <summary>答复异议, by somebody who neither handled the case nor scored it. An objection that is upheld has the file scored anew.</summary>
internal sealed class AnswerObjection : EntityAction<FileReview, AnswerObjection.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Upheld">The officers are right.</param>
    /// <param name="Answer">Why, or why not.</param>
    internal sealed record Request(
        long Version,
        [FormField("异议成立", Hint = "如异议成立，原评分作废，案卷重新评查；如不成立，原评分确定")] bool Upheld,
        [FormField("答复", MaxLength = 2000)] string Answer
    ) : IRequest;

    public override Task<Refusal?> Guard(FileReview entity, UnitOfWork work) =>
        Task.FromResult(
            entity.CheckImpartial(work.Caller)
                ?? (work.Caller.Is(entity.Scoring?.ById) ? Refusal.OfCaller("review-own-score", "该案卷由您评分，异议请由其他人员答复。") : null)
        );

    public override Task<Refusal?> Execute(FileReview entity, Request request, UnitOfWork work)
    {
        var answered = entity.Objections[^1] with { Upheld = request.Upheld, Answer = request.Answer.Trim(), AnsweredByName = work.Caller.Name };
        entity.Objections = [.. entity.Objections.SkipLast(1), answered];
        entity.ActedAt = work.Now;
        if (request.Upheld)
        {
            entity.SetScoring(null);
            entity.State = FileReviewState.Waiting;
        }
        work.AddHistory(request.Upheld ? "异议成立，重新评查" : "异议不成立，维持评分").WithReason(request.Answer);
        return Task.FromResult<Refusal?>(null);
    }
}
