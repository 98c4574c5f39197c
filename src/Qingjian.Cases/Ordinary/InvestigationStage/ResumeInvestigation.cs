namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>恢复调查: the time to decide runs on from the day on which the ground of the suspension fell away.</summary>
internal sealed class ResumeInvestigation(CaseServices services) : CaseAction<ResumeInvestigation.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason,
        [FormField("中止情形消除的日期", Optional = true, NotFuture = true, Hint = EventDay.Hint)] DateOnly? On = null
    ) : IRequest, IHasReason;

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (suspension, on) = (work.Case.Suspension!, request.On ?? work.Today);
        if (EventDay.CheckNotBefore(on, suspension.From, "中止调查的日期") is { } why)
            return why;
        work.Case.Suspension = suspension with { Until = on };
        return await work.Clocks.Resume(work.Case.Id, "decision", on, "suspension", work.Cancellation);
    }
}
