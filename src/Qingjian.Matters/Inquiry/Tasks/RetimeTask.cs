namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>重算期限: a step that was stored with too early a deadline gets the right one, and is no longer escalated for the wrong one.</summary>
internal sealed class RetimeTask(TaskClock clock) : ActOn<FieldTask, Plain>
{
    public override Task<Refusal?> Do(FieldTask thing, Plain ask, Work work)
    {
        var form = thing.StepForm;
        clock.Start(thing, thing.StepSince);
        thing.StepForm = form;
        var by = thing.WaitsWithItsDraw() ? "抽查的公开期限" : "批准的检查日期";
        work.Say($"按{by}，“{thing.State.InChinese()}”环节的期限重算为{BeijingTime.InChinese(BeijingTime.DayOf(thing.StepDue!.Value))}");
        return Task.FromResult<Refusal?>(null);
    }
}
