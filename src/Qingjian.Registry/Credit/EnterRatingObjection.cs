namespace Qingjian.Registry.Credit;

/// <summary>登记书面异议: the day on which the enterprise objected counts, however late the bureau enters it.</summary>
internal sealed class EnterRatingObjection(FileStore files) : EntityAction<CreditRating, EnterRatingObjection.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("提出日期", NotFuture = true, Hint = "企业交来或寄出异议的日期。")] DateOnly On,
        [FormField("企业的理由", MaxLength = 500)] string Reason,
        [FormField("异议书和证明材料", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    public override async Task<Refusal?> Execute(CreditRating entity, Request request, UnitOfWork work)
    {
        work.AddHistory($"登记企业{request.On:yyyy年M月d日}提出的书面异议");
        return entity.CheckNotEarly(request.On)
            ?? entity.CheckNotLate(request.On)
            ?? await new Plea(request.Version, request.Reason, request.FileIds).ApplyTo(entity, files, work);
    }
}
