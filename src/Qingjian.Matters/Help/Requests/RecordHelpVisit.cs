namespace Qingjian.Matters.Help.Requests;

/// <summary>登记帮扶: records what was seen and advised. The visit is help, not an inspection, so it leads to no penalty.</summary>
internal sealed class RecordHelpVisit : EntityAction<HelpRequest, RecordHelpVisit.Request>
{
    internal sealed record Request(long Version, [FormField<HelpRequest>("所提建议", Hint = "查看的内容和整改建议，企业可查看全文")] string Advice) : IRequest;

    public override Task<Refusal?> Execute(HelpRequest entity, Request request, UnitOfWork work)
    {
        if (entity.Day > work.Today)
            return Task.FromResult<Refusal?>(Refusal.Of("help-early", $"约定的日期是{entity.Day:yyyy-MM-dd}，请于当日登记；如提前上门，请先修改约定日期。"));
        entity.Advice = request.Advice.Trim();
        return Task.FromResult<Refusal?>(null);
    }
}
