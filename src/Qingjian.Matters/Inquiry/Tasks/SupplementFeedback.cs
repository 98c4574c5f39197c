using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>补充反馈 after a rework that needs no second visit: measures or an explanation; the sealed record stands as it is.</summary>
internal sealed class SupplementFeedback(MattersDb db, CarryFindings findings) : EntityAction<FieldTask, SupplementFeedback.Request>
{
    /// <param name="Measures">Measures; null leaves those of the record.</param>
    internal sealed record Request(
        long Version,
        [FormField<FieldTask>("补充情况", Code = "findings-missing")] string Findings,
        [FormField<FieldTask>("措施", Optional = true)] string? Measures
    ) : IRequest;

    public override Refusal? StateRefusal(FieldTask entity) =>
        entity.State == TaskState.OnSite ? Refusal.Of("feedback-by-record", "现场检查的反馈随笔录封存一并提交，请先完成并封存笔录。") : null;

    private Rule<(FieldTask Task, UnitOfWork Work)>[] Rules =>
        [
            TaskRules.OfCrew,
            new("no-sealed-record", "有封存的笔录", "", async it =>
                await Record(it.Task, it.Work) is null ? "该项任务尚未封存的笔录，不能只补充文字，请先到现场检查。" : null
            ),
        ];

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        var found = (await Record(entity, work))!.GetFinding() == true;
        var measures = string.IsNullOrWhiteSpace(request.Measures) ? entity.Measures ?? "" : request.Measures.Trim();
        work.WithReason(request.Findings).AddHistory("补充反馈");
        entity.FeedbackAt = work.Now;
        return await findings.UpdateTaskAndClues(entity, new(found, request.Findings.Trim(), measures), work);
    }

    private Task<Inspection?> Record(FieldTask task, UnitOfWork work) =>
        db
            .Inspections.AsNoTracking()
            .Where(record => record.TaskId == task.Id && record.State == InspectionState.Sealed)
            .OrderByDescending(record => record.SealedAt)
            .FirstOrDefaultAsync(work.Cancellation);
}
