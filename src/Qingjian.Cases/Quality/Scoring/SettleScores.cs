namespace Qingjian.Cases.Quality.Scoring;

/// <summary>Finds the scorings whose time for objections is over.</summary>
[Job("案卷评查异议期满")]
internal sealed class SettleScores(MattersDb db, Workflow<FileReview> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var now = db.Now;
        var expiredIds = await db.Set<FileReview>()
            .Where(each => each.State == FileReviewState.Scored && each.ObjectBy < now)
            .Select(each => each.Id)
            .ToListAsync(ct);
        await workflow.RunOnEach<LetScoreStand, EmptyRequest>(expiredIds, review => new(review.Version), ct);
    }
}
