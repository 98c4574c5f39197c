using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>核实: the clue is worth a look. Makes a task, or joins the task that is already out for the same outlet.</summary>
internal sealed class VerifyClue(MattersDb db, MakeTask maker, ClueRegister register) : EntityAction<Clue, VerifyClue.Request>
{
    /// <param name="JoinTaskId">An open task of the same thread, or of a duplicate clue, to join; null creates a new task.</param>
    /// <param name="Along">Ids of duplicate clues that nobody has verified yet; they go into the same task.</param>
    internal sealed record Request(
        long Version,
        [FormField<Clue>("处理意见", Example = "例如：情况具体，建议现场核查", Code = "opinion-missing")] string Opinion,
        [FormField("并入任务", Optional = true, Hint = "同一对象已有任务在办，可以合并检查。", Example = "不并入，发起新任务")] string? JoinTaskId,
        [FormField("一并核实", Optional = true, Hint = "同一事项可并入同一项任务，一次完成检查。")] IReadOnlyList<string>? Along = null
    ) : IRequest;

    internal sealed record Answer(string TaskId, string TaskNumber);

    public static void Map(RouteGroupBuilder clues) =>
        clues.MapPost("/{id}/verify", Handle).Requires(Permission.TriageClues).WithSummary("核实线索，生成或并入任务");

    private static async Task<Outcome<Answer>> Handle(string id, Request request, MattersDb db, Workflow<Clue> workflow, CancellationToken ct)
    {
        if (!(await workflow.RunForUser<VerifyClue, Request>(id, request, ct)).Try(out var done, out var problem))
            return problem;
        var sent = db.Tasks.EvenWithheld().Where(task => task.Id == done.Entity.TaskId);
        return await sent.Select(task => new Answer(task.Id, task.Number)).SingleAsync(ct);
    }

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => ClueRules.NotInCase.Check(entity);

    public override async Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        var joins = !string.IsNullOrEmpty(request.JoinTaskId);
        // The person who verifies need not be a head of the planned visit that the clue joins.
        var task = joins
            ? await db.Tasks.EvenWithheld().FirstOrDefaultAsync(each => each.Id == request.JoinTaskId, work.Cancellation)
            : await maker.FromClue(entity, work.Cancellation);
        var duplicates = await db.FindDuplicates(entity, work.Cancellation);
        if (task is null || (task.ThreadId != entity.ThreadId && !duplicates.Exists(other => other.TaskId == task.Id)))
            return Refusal.OfField("other-thread", "joinTaskId", "只能并入同一对象的任务，请刷新后重新选择。");
        task.AdoptOuterDeadline(entity);
        if (!joins)
            work.Create(task, "initiate", $"发起任务，来自线索 {entity.Number}");
        else if (await work.RunAction<FieldTask, JoinTask, JoinTask.FurtherClue>(task, new(entity)) is { } why)
            return why;

        foreach (var id in request.Along?.Distinct() ?? [])
        {
            if (duplicates.Find(each => each.Id == id) is not { } other)
                return Refusal.OfField("clue-not-double", "along", "所选的线索已经由他人办理，请刷新后重新选择。");
            if (await work.RunAction<Clue, JoinClue, JoinClue.Into>(other, new(task, entity.Number, request.Opinion)) is { } refusal)
                return refusal;
        }
        (entity.TaskId, entity.ThreadId) = (task.Id, task.ThreadId);
        entity.RecordReview(request.Opinion, work);
        work.WithReason(request.Opinion).AddHistory($"核实线索，{(joins ? "并入" : "发起")}任务 {task.Number}");
        await register.IssueForm(entity, $"{entity.Opinion}\n派出检查（任务{task.Number}）。", work);
        return null;
    }
}
