using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Typical;

/// <summary>决定存疑处, as in a publication.</summary>
internal sealed class DecideTypicalDoubt(TypicalSource source) : ActOnTypical<DecideDoubt.Request>(source)
{
    protected override Task<Refusal?> Do(TypicalCase thing, DecideDoubt.Request ask, DecisionText text, Work work)
    {
        if (ask.NoDoubt(thing.Fields) is { } why)
            return Task.FromResult<Refusal?>(why);
        thing.Decided = ask.Enter(thing.Decided, work);
        thing.Word(thing.Fields, text, work.Caller.PersonId);
        return Task.FromResult<Refusal?>(null);
    }
}
