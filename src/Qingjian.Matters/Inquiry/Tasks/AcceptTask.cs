using Qingjian.Platform.Lives;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>接受 by one of the two officers.</summary>
internal sealed class AcceptTask : ActOn<FieldTask, Plain>
{
    public override Task<Refusal?> Not(FieldTask thing, Work work) => Task.FromResult(thing.NotOfCrew(work.Caller) ?? thing.StepFault(work.Caller));

    public override Task<Refusal?> Do(FieldTask thing, Plain ask, Work work)
    {
        work.Say("接受任务");
        return Task.FromResult<Refusal?>(null);
    }
}
