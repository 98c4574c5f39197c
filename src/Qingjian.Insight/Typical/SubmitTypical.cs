using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Typical;

/// <summary>提交审定: a person has compared the original with the masked text. The submitted text is published word for word.</summary>
internal sealed class SubmitTypical(TypicalSource source) : TypicalAction<SubmitTypical.Request>(source)
{
    internal sealed record Request(long Version, [FormField("已逐项核对脱敏前后的文本", Hint = "简称、商标等仍可识别当事人的文字，请先改写。")] bool Compared)
        : IRequest;

    public override async Task<Refusal?> Guard(TypicalCase entity, UnitOfWork work) =>
        await base.Guard(entity, work) ?? (entity.Fields.GetPublicText("lesson").Length == 0 ? Refusal.Of("typical-no-lesson", "请先编写案件启示。") : null);

    protected override Task<Refusal?> Execute(TypicalCase entity, Request request, DecisionText text, UnitOfWork work)
    {
        if (!request.Compared)
            return Task.FromResult<Refusal?>(Refusal.OfField("not-compared", "compared", "请逐项核对脱敏前后的文本，确认后再提交。"));
        entity.SetMaskedText(entity.Fields, text, work.Caller.PersonId);
        return Task.FromResult<Refusal?>(null);
    }
}
