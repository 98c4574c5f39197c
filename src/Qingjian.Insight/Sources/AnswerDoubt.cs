namespace Qingjian.Insight.Sources;

/// <summary>答复: the answer is shown on the enterprise's public page from then on.</summary>
internal sealed class AnswerDoubt : EntityAction<FigureDoubt, AnswerDoubt.Request>
{
    internal sealed record Request(long Version, [FormField<FigureDoubt>(Hint = "公开显示在企业页面上；请说明数据是否更正，请勿填写个人信息")] string Answer)
        : IRequest;

    public override Task<Refusal?> Execute(FigureDoubt entity, Request request, UnitOfWork work)
    {
        (entity.Answer, entity.AnsweredAt, entity.AnsweredBy) = (request.Answer.Trim(), work.Now, work.Caller.PostTitle);
        return Task.FromResult<Refusal?>(null);
    }
}
