namespace Qingjian.Staff.Careers.Mentors;

/// <summary>延长带教.</summary>
internal sealed class ProlongMentoring : EntityAction<Mentoring, ProlongMentoring.Request>
{
    internal sealed record Request(long Version, [FormField("带教至")] DateOnly Until, [FormField("理由", MaxLength = 500)] string Reason)
        : IRequest,
            IHasReason;

    public override Task<Refusal?> Guard(Mentoring entity, UnitOfWork work) => Task.FromResult(entity.CheckNotInPair(work.Caller));

    public override Task<Refusal?> Execute(Mentoring entity, Request request, UnitOfWork work)
    {
        if (request.Until <= work.Today || BeijingTime.EndOf(request.Until) < entity.DueAt)
            return Task.FromResult<Refusal?>(Refusal.OfField("mentoring-until", "until", "请选择今天以后、不早于原定期限的日期。"));
        entity.DueAt = BeijingTime.EndOf(request.Until);
        work.AddHistory($"延长带教至{BeijingTime.InChinese(request.Until)}");
        return Task.FromResult<Refusal?>(null);
    }
}
