using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Typical;

/// <summary>审定发布: by somebody who did not work on the text. Its digest enters the evidence log.</summary>
internal sealed class ApproveTypical(InsightDb db, TypicalSource source) : TypicalAction<EmptyRequest>(source)
{
    public override async Task<Refusal?> Guard(TypicalCase entity, UnitOfWork work) =>
        work.Caller.IsAmong(entity.Editors) ? Refusal.OfCaller("same-person", "参与编写的人员不得审定，请由其他负责人审定。") : await base.Guard(entity, work);

    protected override async Task<Refusal?> Execute(TypicalCase entity, EmptyRequest request, DecisionText text, UnitOfWork work)
    {
        entity.PublishedAt = work.Now;
        var publicCopy = new PublicTypicalCase
        {
            Id = entity.Id,
            Title = entity.Title,
            Cause = text.CauseName,
            Facts = entity.Fields.GetPublicText("facts"),
            Handling = entity.Fields.GetPublicText("handling"),
            Lesson = entity.Fields.GetPublicText("lesson"),
            Agency = text.Agency,
            AreaCode = entity.Division,
            PublishedAt = work.Now,
            Sha256 = work.RecordPublicDigest(entity.Fields),
        };
        if (await db.Set<PublicTypicalCase>().SingleOrDefaultAsync(each => each.Id == entity.Id, work.Cancellation) is { } withdrawn)
            db.Entry(withdrawn).CurrentValues.SetValues(publicCopy);
        else
            db.Add(publicCopy);
        return null;
    }
}
