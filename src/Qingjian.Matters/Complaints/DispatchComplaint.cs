using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Complaints;

/// <summary>受理并派发: accepts the complaint, verifies its clue, and sends two officers. Each is the action that a user would take separately, all in one commit.
/// On a complaint that was accepted before, or whose task came back, only the remaining actions are run.</summary>
internal sealed class DispatchComplaint(MattersDb db, AcceptComplaint accept, CarryLastDay lastDay, Timetable timetable, SealInformant seal, TaskRules rules)
    : EntityAction<Complaint, DispatchComplaint.Request>
{
    /// <param name="Lead">Person id of the leading officer.</param>
    /// <param name="Matter">As for acceptance. Like the enterprise and the place, it is ignored once the complaint is accepted.</param>
    /// <param name="VisitOn">Beijing day of the visit; null means today.</param>
    /// <param name="FeedbackBy">When the officers report; null counts it back from the hotline's last day.</param>
    /// <param name="Matters">Codes of the catalogue of matters, whose questions join the checklist.</param>
    internal sealed record Request(
        long Version,
        string Lead,
        string Second,
        string? Matter = null,
        string? EnterpriseId = null,
        string? Place = null,
        DateOnly? VisitOn = null,
        DateTimeOffset? FeedbackBy = null,
        string? Instruction = null,
        IReadOnlyList<string>? Matters = null
    ) : IRequest;

    public override async Task<bool> IsOffered(Complaint entity, UnitOfWork work) =>
        entity.State == ComplaintState.Received || await IsWaitingForCrew(entity, work);

    private sealed record DispatchInput(Complaint Complaint, Request Ask);

    private Rule<(Complaint Complaint, UnitOfWork Work)>[] Rules =>
        [
            new("complaint-dispatched", "尚未派发", "", async it =>
                await IsOffered(it.Complaint, it.Work) ? null : "该举报已派发或已核查。如需换人，请在任务上改派。"
            ),
        ];

    private Rule<DispatchInput>[] RequestRules =>
        [
            new("field-unfit", "写明核查事项", "", it =>
                it.Complaint.State == ComplaintState.Received
                    ? FormFields.CheckValue(FormFieldAttribute.Of(typeof(Clue), nameof(Clue.Content)), it.Ask.Matter, today: null)
                    : null
            )
            {
                Field = "matter",
            },
            FormFields.BuildLengthRule<FieldTask, DispatchInput>(nameof(FieldTask.Place), it => it.Ask.Place),
            FormFields.BuildLengthRule<FieldTask, DispatchInput>(nameof(FieldTask.Instruction), it => it.Ask.Instruction),
            rules.KnownMatters.For<DispatchInput>(it => it.Ask.Matters),
            new("complaint-feedback-by", "反馈期限应晚于当前时间，且不早于到场日期", "", it =>
                it.Ask.FeedbackBy is { } by && (by <= db.Now || BeijingTime.DayOf(by) < it.Ask.VisitOn) ? "反馈期限应晚于当前时间，并且不早于到场日期。" : null
            )
            {
                Field = "feedbackBy",
            },
            NotAfterOuterDue("feedbackBy", (request, last) => request.FeedbackBy > last),
            NotAfterOuterDue("visitOn", (request, last) => request.VisitOn > BeijingTime.DayOf(last)),
        ];

    private Rule<DispatchInput> NotAfterOuterDue(string field, Func<Request, DateTimeOffset, bool> isLater) =>
        new("complaint-beyond-outer", "不晚于来源平台的期限", "", it =>
            it.Complaint.OuterDueAt is { } last && last > db.Now && isLater(it.Ask, last)
                ? $"不能晚于{it.Complaint.Channel.InChinese()}的期限（{OuterLimit.FormatMoment(last)}）。如无法按期完成，请先申请延期。"
                : null
        )
        {
            Field = field,
        };

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        var isUnaccepted = entity.State == ComplaintState.Received;
        if (RequestRules.FindFirstRefusal(new(entity, request)) is { } invalid)
            return invalid;
        if (isUnaccepted && await accept.Execute(entity, new(request.Version, request.Matter!, request.EnterpriseId, request.Place), work) is { } refused)
            return refused;
        await lastDay.UpdateClues(entity, work);
        var clue = (await db.FindClue(entity.ClueId, work.Cancellation))!;
        if (
            clue.State != ClueState.Inspecting
            && await work.RunAction<Clue, VerifyClue, VerifyClue.Request>(clue, new(clue.Version, "群众举报，派员现场核查。", JoinTaskId: null))
                is { } unverified
        )
            return unverified;
        var task = (await db.FindTask(clue.TaskId, work.Cancellation))!;
        task.Matters = [.. task.Matters.Union(request.Matters ?? [])];
        task.FeedbackBy = request.FeedbackBy ?? DefaultFeedbackBy(entity, request, work);
        var (mask, _) = await seal.LoadMask(entity, entity.EnterpriseId, work.Cancellation);
        var instruction = mask.Hide(UserInput.Text(request.Instruction));
        // Where the bureau asks for a form or another role at a step, the task waits there.
        if (
            task.State == TaskState.Initiated
            && TaskRules.StepRules.FindFirstRefusal((task, work)) is null
            && await work.RunAction<FieldTask, TriageTask, TriageTask.Request>(task, new(task.Version, task.Priority, task.Alert, DueOn: null, instruction))
                is { } triageRefusal
        )
            return triageRefusal;
        if (TaskRules.StepRules.FindFirstRefusal((task, work)) is { } waitRefusal)
        {
            if (!isUnaccepted)
                return waitRefusal;
            work.AddHistory($"受理，登记线索{clue.Number}；按本单位的联动规则，任务等待{task.WaitsFor}");
            return null;
        }
        work.AddHistory(isUnaccepted ? $"受理，登记线索{clue.Number}，派员核查" : "派员核查");
        return await work.RunAction<FieldTask, DispatchTask, DispatchTask.Request>(
            task,
            new(task.Version, request.Lead, request.Second, request.VisitOn, instruction)
        );
    }

    private DateTimeOffset? DefaultFeedbackBy(Complaint entity, Request request, UnitOfWork work) =>
        entity.OuterDueAt is { } last ? timetable.FeedbackBy(last, DispatchTask.CertificateCheckTime(request.VisitOn ?? work.Today, work.Now)) : null;

    private async Task<bool> IsWaitingForCrew(Complaint entity, UnitOfWork work)
    {
        var (clues, tasks) = (db.Clues.Where(clue => clue.Id == entity.ClueId && clue.CaseId == null), db.Tasks);
        return await clues.AnyAsync(
            clue =>
                clue.State == ClueState.Registered
                || clue.State == ClueState.Verified
                || tasks.Any(task =>
                    task.Id == clue.TaskId && (task.State == TaskState.Initiated || task.State == TaskState.Triaged || task.State == TaskState.Returned)
                ),
            work.Cancellation
        );
    }
}
