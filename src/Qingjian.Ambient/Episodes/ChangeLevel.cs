namespace Qingjian.Ambient.Episodes;

/// <summary>Changes an episode's level from now on: the orders of the previous level end, and those of the new level begin.</summary>
/// <param name="direction">1 upward, -1 downward.</param>
internal abstract class ChangeLevel(Staging staging, int direction, string actionName) : EntityAction<Episode, ChangeLevel.Request>
{
    internal sealed record Request(long Version, [FormField("调整为")] ControlLevel Level, [FormField("理由", MaxLength = 1000)] string Reason)
        : IRequest,
            IHasReason;

    public override Task<bool> IsOffered(Episode entity, UnitOfWork work) => Task.FromResult(Enum.IsDefined(entity.Level + direction));

    public override async Task<Refusal?> Execute(Episode entity, Request request, UnitOfWork work)
    {
        if (!Enum.IsDefined(request.Level) || Math.Sign(request.Level - entity.Level) != direction)
            return Refusal.OfField("episode-direction", "level", $"现在是{entity.Level.InChinese()}预警，不能{actionName}为该级别，请重新选择。");
        var (at, until) = (entity.ClampToStage(work.Now), entity.UntilAt);
        entity.EndStageAt(at);
        var boundSummary = await staging.BeginStage(entity, request.Level, at, until, work.Cancellation);
        work.AddHistory($"{actionName}为{request.Level.InChinese()}预警，{boundSummary}").Publish(entity.ToChangedEvent(work));
        entity.NotifyEnterprises(work);
        return null;
    }
}

internal sealed class RaiseEpisode(Staging staging) : ChangeLevel(staging, 1, "升级");

internal sealed class LowerEpisode(Staging staging) : ChangeLevel(staging, -1, "降级");
