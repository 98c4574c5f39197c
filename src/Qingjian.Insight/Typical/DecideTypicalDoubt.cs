using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Typical;

/// <summary>决定存疑处, as in a publication.</summary>
internal sealed class DecideTypicalDoubt(TypicalSource source) : TypicalAction<DecideDoubt.Request>(source)
{
    protected override Task<Refusal?> Execute(TypicalCase entity, DecideDoubt.Request request, DecisionText text, UnitOfWork work)
    {
        if (request.CheckWords(entity.Fields) is { } why)
            return Task.FromResult<Refusal?>(why);
        entity.Decided = request.RecordDecision(entity.Decided, work);
        entity.SetMaskedText(entity.Fields, text, work.Caller.PersonId);
        return Task.FromResult<Refusal?>(null);
    }
}
