namespace Qingjian.Matters.Complaints;

/// <summary>异议退回 of a complaint that another body handed over and that is outside the bureau's remit. After the time limit it counts as accepted (信访工作条例 art
/// 23).</summary>
internal sealed class ReturnComplaint(ReceiveComplaint receive) : EntityAction<Complaint, ReturnComplaint.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<Complaint>("转来的机关", Property = nameof(Complaint.ForwardedTo), Hint = "经其核实同意后退回")] string To,
        [FormField<Complaint>("异议的理由", Property = nameof(Complaint.Reply), Hint = "不属于本机关职权范围的理由。举报人凭查询码可查看全文")] string Reason
    ) : IRequest, IHasReason;

    public override Task<bool> IsOffered(Complaint entity, UnitOfWork work) => Task.FromResult(IsHandedOver(entity));

    private Rule<(Complaint Complaint, UnitOfWork Work)>[] Rules =>
        [
            new("complaint-own", "是其他机关转来的举报", "", it =>
                IsHandedOver(it.Complaint) ? null : "该举报不是其他机关转来的。如不属于本机关职责，请转其他部门。"
            ),
            new("complaint-return-late", "在期限内提出异议", "信访工作条例第二十三条", it =>
                receive.DeadlineEnd("petition_return", BeijingTime.DayOf(it.Complaint.ReceivedAt)) is { } last && it.Work.Now > last
                    ? $"提出异议的期限到{BeijingTime.InChinese(BeijingTime.DayOf(last))}为止（《信访工作条例》第二十三条），请受理。"
                    : null
            ),
        ];

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check((entity, work));

    public override Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        (entity.ForwardedTo, entity.Reply, entity.RepliedAt) = (request.To.Trim(), request.Reason.Trim(), work.Now);
        work.AddHistory($"提出异议，退回{entity.ForwardedTo}");
        return Task.FromResult<Refusal?>(null);
    }

    private static bool IsHandedOver(Complaint entity) => entity.Channel is Channel.Superior or Channel.CityLine;
}
