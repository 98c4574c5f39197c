namespace Qingjian.Staff.Careers.Mentors;

/// <summary>确认目标达成.</summary>
internal sealed class ReachGoal : EntityAction<Mentoring, ReachGoal.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("目标", MaxLength = 1000)] string Goal,
        [FormField("达成情况", MaxLength = 300, Example = "例如：独立完成的任务")] string Shown
    ) : IRequest;

    public override Task<bool> IsOffered(Mentoring entity, UnitOfWork work) => Task.FromResult(entity.Goals.Any(goal => goal.ReachedOn is null));

    public override Task<Refusal?> Guard(Mentoring entity, UnitOfWork work) => Task.FromResult(entity.CheckIsMentor(work.Caller));

    public override Task<Refusal?> Execute(Mentoring entity, Request request, UnitOfWork work)
    {
        if (!entity.Goals.Any(goal => goal.Text == request.Goal && goal.ReachedOn is null))
            return Task.FromResult<Refusal?>(Refusal.OfField("goal-unknown", "goal", "请选择一个尚未达成的目标。"));
        entity.Goals = [.. entity.Goals.Select(goal => goal.Text == request.Goal ? new(goal.Text, work.Today, UserInput.Text(request.Shown)) : goal)];
        work.AddHistory($"达成目标：{request.Goal}");
        return Task.FromResult<Refusal?>(null);
    }
}
