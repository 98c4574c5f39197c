using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Typical;

/// <summary>编写: whatever a person writes is masked like the decision's own words.</summary>
internal sealed class EditTypical(TypicalSource source) : TypicalAction<EditTypical.Request>(source)
{
    internal sealed record Request(
        long Version,
        [FormField("标题", MaxLength = 100)] string Title,
        [FormField("基本案情", MaxLength = 4000)] string Facts,
        [FormField("查处情况", MaxLength = 4000)] string Handling,
        [FormField("案件启示", MaxLength = 4000)] string Lesson
    ) : IRequest;

    public static IEnumerable<PublicField> CreateFields(string title, string facts, string handling, string lesson) =>
        new[] { ("title", "标题", title), ("facts", "基本案情", facts), ("handling", "查处情况", handling), ("lesson", "案件启示", lesson) }.Select(
            each => new PublicField(each.Item1, each.Item2, each.Item3.Trim(), "", [])
        );

    protected override Task<Refusal?> Execute(TypicalCase entity, Request request, DecisionText text, UnitOfWork work)
    {
        entity.SetMaskedText(CreateFields(request.Title, request.Facts, request.Handling, request.Lesson), text, work.Caller.PersonId);
        return Task.FromResult<Refusal?>(null);
    }
}
