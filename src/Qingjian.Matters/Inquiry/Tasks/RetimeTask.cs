namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>重算期限: a step that was stored with too early a deadline gets the right deadline, and the escalation caused by the wrong one is reset.</summary>
internal sealed class RetimeTask(TaskClock clock) : EntityAction<FieldTask, EmptyRequest>
{
    public override Task<Refusal?> Execute(FieldTask entity, EmptyRequest request, UnitOfWork work)
    {
        var form = entity.StepForm;
        clock.Start(entity, entity.StepSince);
        entity.StepForm = form;
        var basis = entity.WaitsWithItsDraw() ? "抽查的公开期限" : "批准的检查日期";
        work.AddHistory($"按{basis}，“{entity.State.InChinese()}”环节的期限重算为{BeijingTime.InChinese(BeijingTime.DayOf(entity.StepDue!.Value))}");
        return Task.FromResult<Refusal?>(null);
    }
}
