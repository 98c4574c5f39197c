namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>延期: the present step may last longer; never granted to oneself.</summary>
internal sealed class ExtendTask : EntityAction<FieldTask, ExtendTask.Request>
{
    /// <param name="Until">New end of the present step.</param>
    internal sealed record Request(
        long Version,
        [FormField("延期至")] DateTimeOffset Until,
        [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason
    ) : IRequest, IHasReason;

    private static readonly Rule<(FieldTask Task, DateTimeOffset Until, DateTimeOffset Now)>[] Rules =
    [
        new(
            "extension-backwards",
            "延期后的期限应晚于当前时间和原期限",
            "",
            it => it.Until <= it.Now || it.Until <= it.Task.StepDue,
            "延期后的期限须晚于当前时间和原期限。"
        )
        {
            Field = "until",
        },
        new("complaint-beyond-outer", "不晚于来源平台的期限", "", it =>
            it.Task is { OuterDueAt: { } last } entity && last > it.Now && it.Until > last
                ? $"不能晚于{entity.OuterChannel}的期限（{OuterLimit.FormatMoment(last)}）。请先在举报件上登记热线延期。"
                : null
        )
        {
            Field = "until",
        },
    ];

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => TaskRules.NotOwn.Check((entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        if (Rules.FindFirstRefusal((entity, request.Until, work.Now)) is { } why)
            return Task.FromResult<Refusal?>(why);
        (entity.StepDue, entity.UncappedDue) = (request.Until, null);
        if (entity.FeedbackBy < request.Until)
            entity.FeedbackBy = request.Until;
        if (entity.DueAt < request.Until)
            entity.DueAt = request.Until;
        entity.Extended++;
        entity.Escalated = 0;
        work.AddHistory($"“{entity.State.InChinese()}”环节延期至{BeijingTime.ClockOf(request.Until):M月d日HH:mm}");
        return Task.FromResult<Refusal?>(null);
    }
}
