namespace Qingjian.Staff.Careers.Mentors;

/// <summary>考核合格.</summary>
internal sealed class PassMentoring : EntityAction<Mentoring, PassMentoring.Request>
{
    internal sealed record Request(long Version, [FormField("考核意见", MaxLength = 1000)] string Review) : IRequest;

    public override Task<Refusal?> Guard(Mentoring entity, UnitOfWork work) =>
        Task.FromResult(
            entity.CheckNotInPair(work.Caller)
                ?? (
                    entity.Goals.Count(goal => goal.ReachedOn is null) is > 0 and var open
                        ? Refusal.Of("goals-open", $"还有{open}个目标未达成，请延长带教或解除结对。")
                        : null
                )
        );

    public override Task<Refusal?> Execute(Mentoring entity, Request request, UnitOfWork work)
    {
        entity.Review = UserInput.Text(request.Review);
        return Task.FromResult<Refusal?>(null);
    }
}
