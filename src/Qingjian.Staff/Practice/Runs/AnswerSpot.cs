namespace Qingjian.Staff.Practice.Runs;

/// <summary>Answers the question of a spot. The answer may be changed until the run ends, and nothing reveals before then whether it is right.</summary>
internal sealed class AnswerSpot : EntityAction<SceneRun, AnswerSpot.Request>
{
    internal sealed record Request(long Version, int Place, int Option) : IRequest;

    public override Task<Refusal?> Guard(SceneRun entity, UnitOfWork work) => Task.FromResult(entity.CheckMayPlay(work));

    public override Task<Refusal?> Execute(SceneRun entity, Request request, UnitOfWork work)
    {
        if (entity.Spots.ElementAtOrDefault(request.Place) is not { Found: true } played || request.Option < 0 || request.Option >= played.Spot.Options.Count)
            return Task.FromResult<Refusal?>(Refusal.Of("run-answer", "未找到该题或该选项，请刷新后重新作答。"));
        entity.ReplaceSpot(request.Place, played with { Given = request.Option });
        return Task.FromResult<Refusal?>(null);
    }
}
