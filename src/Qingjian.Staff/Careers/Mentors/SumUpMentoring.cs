namespace Qingjian.Staff.Careers.Mentors;

/// <summary>提交总结, whether all goals were reached or not.</summary>
internal sealed class SumUpMentoring : EntityAction<Mentoring, SumUpMentoring.Request>
{
    internal sealed record Request(long Version, [FormField("带教总结", MaxLength = 2000)] string Summary) : IRequest;

    public override Task<Refusal?> Guard(Mentoring entity, UnitOfWork work) => Task.FromResult(entity.CheckIsMentor(work.Caller));

    public override Task<Refusal?> Execute(Mentoring entity, Request request, UnitOfWork work)
    {
        (entity.Summary, entity.SummedAt) = (UserInput.Text(request.Summary), work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
