namespace Qingjian.Insight.Credit;

/// <summary>登记报送: records that a person has uploaded the file to the platform, which is on another network.</summary>
internal sealed class RecordSending : EntityAction<CreditBatch, RecordSending.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("报送日期", NotFuture = true, Code = "sent-day")] DateOnly SentOn,
        [FormField<CreditBatch>("平台回执", Example = "例如：批次号、入库条数")] string Receipt
    ) : IRequest;

    public override Task<Refusal?> Execute(CreditBatch entity, Request request, UnitOfWork work)
    {
        if (request.SentOn < entity.SealedOn)
            return Task.FromResult<Refusal?>(Refusal.OfField("sent-day", "sentOn", "报送日期不能早于定稿之日，也不能晚于今天。"));
        (entity.SentOn, entity.Receipt) = (request.SentOn, request.Receipt.Trim());
        work.AddHistory(entity.DueOn is { } due && request.SentOn > due ? $"登记报送，逾期{request.SentOn.DayNumber - due.DayNumber}日" : "登记报送");
        return Task.FromResult<Refusal?>(null);
    }
}
