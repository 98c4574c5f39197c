using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Complaints;

/// <summary>登记热线延期: the platform that sent the order has granted more time. The limit of the law stays as it is.</summary>
internal sealed class ExtendOuterDue : EntityAction<Complaint, ExtendOuterDue.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("延期后的期限", Hint = "先在热线平台申请，获准后在此处登记；线索和任务的期限随之顺延")] DateTimeOffset Until,
        [FormField("延期的理由", MaxLength = 500)] string Reason
    ) : IRequest, IHasReason;

    public override Task<bool> IsOffered(Complaint entity, UnitOfWork work) => Task.FromResult(entity.OuterDueAt is not null);

    private static readonly Rule<Complaint>[] Rules =
    [
        new("complaint-outer-none", "有来源平台的期限", "", it => it.OuterDueAt is null, "该举报没有来源平台的期限，如需延期，请使用“延长办理期限”。"),
    ];

    private static readonly Rule<(DateTimeOffset Was, DateTimeOffset Until, DateTimeOffset Now)>[] RequestRules =
    [
        new("extension-backwards", "延期后的期限应晚于原期限，并在一年以内", "", it =>
            it.Until <= it.Was || it.Until > it.Now.AddYears(1)
                ? $"延期后的期限应晚于原期限（{OuterLimit.FormatMoment(it.Was)}），并在一年以内，请核对。"
                : null
        )
        {
            Field = "until",
        },
    ];

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        var (was, day) = (entity.OuterDueAt!.Value, BeijingTime.DayOf(request.Until));
        // A day without a time lasts to its end.
        if (request.Until == BeijingTime.StartOf(day) && request.Until <= work.Now.AddYears(1))
            request = request with { Until = BeijingTime.EndOf(day) };
        if (RequestRules.FindFirstRefusal((was, request.Until, work.Now)) is { } why)
            return Task.FromResult<Refusal?>(why);
        entity.OuterDueAt = request.Until;
        entity.DueAt = ReceiveComplaint.EarlierOf(entity.State == ComplaintState.Received ? entity.AcceptBy : entity.CloseBy, request.Until);
        work.AddHistory($"{entity.Channel.InChinese()}的期限由{OuterLimit.FormatMoment(was)}延至{OuterLimit.FormatMoment(request.Until)}");
        return Task.FromResult<Refusal?>(null);
    }
}
