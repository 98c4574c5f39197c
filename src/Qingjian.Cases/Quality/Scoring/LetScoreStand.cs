namespace Qingjian.Cases.Quality.Scoring;

/// <summary>异议期满: the system settles a scoring that nobody objected to.</summary>
internal sealed class LetScoreStand : EntityAction<FileReview, EmptyRequest>
{
    public override Task<Refusal?> Execute(FileReview entity, EmptyRequest request, UnitOfWork work) =>
        Task.FromResult(work.Now > entity.ObjectBy ? null : Refusal.Of("objection-open", "异议期尚未届满。"));
}
