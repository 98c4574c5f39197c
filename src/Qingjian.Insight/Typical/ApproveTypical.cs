using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Typical;

/// <summary>审定发布: by somebody who did not work on the text. Its digest enters the evidence log.</summary>
internal sealed class ApproveTypical(InsightDb db, TypicalSource source) : ActOnTypical<Plain>(source)
{
    public override async Task<Refusal?> Not(TypicalCase thing, Work work) =>
        work.Caller.IsAmong(thing.Editors) ? Refusal.OfCaller("same-person", "参与编写的人员不得审定，请由其他负责人审定。") : await base.Not(thing, work);

    protected override async Task<Refusal?> Do(TypicalCase thing, Plain ask, DecisionText text, Work work)
    {
        thing.PublishedAt = work.Now;
        var shown = new PublicTypicalCase
        {
            Id = thing.Id,
            Title = thing.Title,
            Cause = text.CauseName,
            Facts = thing.Fields.Said("facts"),
            Handling = thing.Fields.Said("handling"),
            Lesson = thing.Fields.Said("lesson"),
            Agency = text.Agency,
            AreaCode = thing.Division,
            PublishedAt = work.Now,
            Sha256 = work.Publishes(thing.Fields),
        };
        if (await db.Set<PublicTypicalCase>().SingleOrDefaultAsync(each => each.Id == thing.Id, work.Cancellation) is { } withdrawn)
            db.Entry(withdrawn).CurrentValues.SetValues(shown);
        else
            db.Add(shown);
        return null;
    }
}
