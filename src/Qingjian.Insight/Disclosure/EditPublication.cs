using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Disclosure;

/// <summary>修改公开文本: a person rewords a passage before publication. Personal data in the new text are masked like those in the decision.</summary>
internal sealed class EditPublication(IDecisions decisions) : EntityAction<Publication, EditPublication.Request>
{
    /// <param name="Key">Field.</param>
    /// <param name="Text">Its public text.</param>
    /// <param name="Version">Version the page was shown.</param>
    internal sealed record Request(string Key, string Text, long Version) : IRequest;

    internal sealed record Edited(long Version);

    // Fields taken whole from the decision are never reworded.
    private static readonly string[] FixedFields = ["number", "creditCode", "agency", "decidedOn", "result"];

    public override Task<bool> IsOffered(Publication entity, UnitOfWork work) => Task.FromResult(entity.FellOn is null);

    public override Task<Refusal?> Guard(Publication entity, UnitOfWork work) => Task.FromResult(entity.CheckStillInForce());

    public override async Task<Refusal?> Execute(Publication entity, Request request, UnitOfWork work)
    {
        if (entity.Fields.Find(field => field.Key == request.Key) is not { } field)
            return Refusal.OfField("no-field", "key", "未找到该公开项目，请刷新后再试。");
        if (FixedFields.Contains(request.Key))
            return Refusal.OfField("fixed-field", "key", "文号、代码、机关、日期和处罚结果取自决定书，不能改写。");
        if (string.IsNullOrWhiteSpace(request.Text))
            return Refusal.OfField("required", "text", "公开内容不能为空。");
        if (await decisions.Find(entity.CaseId, work.Cancellation) is not { } decision)
            return PublishDecision.CaseOutOfScope;
        var editedFields = entity.Fields.Select(each => each == field ? each with { Worded = request.Text.Trim(), Edited = true } : each);
        entity.Fields = PublicText.MaskFields(editedFields, decision, entity.Decided);
        work.AddHistory($"修改公开文本：{field.Label}");
        return null;
    }

    public static Task<Edited> Answer(Publication entity, UnitOfWork work) => Task.FromResult(new Edited(entity.Version));
}
