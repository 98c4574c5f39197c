using Qingjian.Platform.Edge;
using Qingjian.Platform.Lives;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>登记普法 (谁执法谁普法): what was explained on the visit, with what, to how many.</summary>
internal sealed class RecordOutreach : ActOn<FieldTask, RecordOutreach.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("讲了什么、发了什么材料", Most = 500, Example = "例如：排污许可管理条例，发宣传册2份")] string Matter,
        [Asks("人次", From = 1, To = 10_000, Code = "outreach-people")] int People
    ) : IAsk;

    public override Task<Refusal?> Not(FieldTask thing, Work work) => Task.FromResult(thing.NotOfCrew(work.Caller));

    public override Task<Refusal?> Do(FieldTask thing, Request ask, Work work)
    {
        (thing.Outreach, thing.OutreachPeople) = (ask.Matter.Trim(), ask.People);
        work.Say($"普法{ask.People}人次：{thing.Outreach}");
        return Task.FromResult<Refusal?>(null);
    }
}
