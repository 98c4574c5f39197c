namespace Qingjian.Matters.Help.Requests;

/// <summary>约定日期: sets the day of the visit and who will come. The same action changes the day.</summary>
internal sealed class AgreeOnDay : EntityAction<HelpRequest, AgreeOnDay.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("日期", DaysAhead = 365, Code = "help-day")] DateOnly Day,
        [FormField<HelpRequest>("前往人员", Hint = "姓名和单位，企业凭此接待")] string Visitors
    ) : IRequest;

    public override Task<Refusal?> Execute(HelpRequest entity, Request request, UnitOfWork work)
    {
        (entity.Day, entity.Visitors) = (request.Day, request.Visitors.Trim());
        work.AddHistory($"约定{request.Day:yyyy-MM-dd}上门，{entity.Visitors}");
        return Task.FromResult<Refusal?>(null);
    }
}
