using Qingjian.Matters.Inquiry;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Complaints;

/// <summary>受理并派发: accepts it, verifies its clue, and sends two officers. Each is the act that a person would take alone, all in one commit. On a
/// complaint that was accepted before, or whose task came back, it takes the steps that are left.</summary>
internal sealed class DispatchComplaint(MattersDb db, AcceptComplaint accept, CarryLastDay lastDay, Timetable timetable, SealInformant seal, InquiryLaw law)
    : ActOn<Complaint, DispatchComplaint.Request>
{
    private const int MostLetters = 2000,
        MostForPlace = 200;

    /// <param name="Lead">Person id of the leading officer.</param>
    /// <param name="Matter">As at acceptance, like enterprise and place; not read once it is accepted.</param>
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
    ) : IAsk;

    public override async Task<bool> Useful(Complaint thing, Work work) => thing.State == ComplaintState.Received || await WaitsForCrew(thing, work);

    public override async Task<Refusal?> Not(Complaint thing, Work work) =>
        await Useful(thing, work) ? null : Refusal.Of("complaint-dispatched", "已经派人或者已经查过。要换人的，请在任务上改派。");

    public override async Task<Refusal?> Do(Complaint thing, Request ask, Work work)
    {
        var fresh = thing.State == ComplaintState.Received;
        if (Fault(thing, ask, work) is { } unfit)
            return unfit;
        if (fresh && await accept.Do(thing, new(ask.Version, ask.Matter!, ask.EnterpriseId, ask.Place), work) is { } refused)
            return refused;
        await lastDay.Carry(thing, work);
        var clue = (await db.ClueOf(thing.ClueId, work.Stop))!;
        if (
            clue.State != ClueState.Inspecting
            && await work.Along<Clue, VerifyClue, VerifyClue.Request>(clue, new(clue.Version, "群众举报，派员现场核查。", null)) is { } unverified
        )
            return unverified;
        var task = (await db.TaskOf(clue.TaskId, work.Stop))!;
        task.Matters = [.. task.Matters.Union(ask.Matters ?? [])];
        task.FeedbackBy = ask.FeedbackBy ?? CountedBack(thing, ask, work);
        var (mask, _) = await seal.Recall(thing, thing.EnterpriseId, work.Stop);
        var instruction = mask.Hide(Typed.Text(ask.Instruction));
        // Where the bureau asks for a form or another role at a step, the task waits there.
        if (
            task.State == TaskState.Initiated
            && task.StepFault(work.Caller) is null
            && await work.Along<FieldTask, TriageTask, TriageTask.Request>(task, new(task.Version, task.Priority, task.Alert, null, instruction)) is { } stuck
        )
            return stuck;
        if (task.StepFault(work.Caller) is { } waits)
        {
            if (!fresh)
                return waits;
            work.Say($"受理，登记线索{clue.Number}；按本单位的联动规则，任务等待{task.WaitsFor}");
            return null;
        }
        work.Say(fresh ? $"受理，登记线索{clue.Number}，派员核查" : "派员核查");
        return await work.Along<FieldTask, DispatchTask, DispatchTask.Request>(task, new(task.Version, ask.Lead, ask.Second, ask.VisitOn, instruction));
    }

    private Refusal? Fault(Complaint thing, Request ask, Work work) =>
        thing.State == ComplaintState.Received && Typed.Text(ask.Matter).Length is 0 or > MostLetters
            ? Refusal.OfField("field-unfit", "matter", $"请填写核查事项，不超过{MostLetters}个字。")
        : ask.Place?.Length > MostForPlace ? Refusal.OfField("field-unfit", "place", $"检查地点不超过{MostForPlace}个字。")
        : ask.Instruction?.Length > MostLetters ? Refusal.OfField("field-unfit", "instruction", $"检查要求不超过{MostLetters}个字。")
        : ask.Matters is { } codes && law.Matters(work.Today).Body.Of(codes).Count() < codes.Distinct().Count()
            ? Refusal.OfField("check-matters", "matters", "事项目录里没有所选的事项，请刷新后重新选择。")
        : ask.FeedbackBy is { } by && (by <= work.Now || BeijingTime.DayOf(by) < ask.VisitOn)
            ? Refusal.OfField("complaint-feedback-by", "feedbackBy", "反馈期限应晚于现在，并且不早于到场日期。")
        : thing.OuterDueAt is { } last && last > work.Now && (ask.FeedbackBy > last || ask.VisitOn > BeijingTime.DayOf(last))
            ? Refusal.OfField(
                "complaint-beyond-outer",
                ask.FeedbackBy > last ? "feedbackBy" : "visitOn",
                $"不能晚于{thing.Channel.InChinese()}的期限（{OuterLimit.Moment(last)}）。来不及的，请先申请延期。"
            )
        : null;

    private DateTimeOffset? CountedBack(Complaint thing, Request ask, Work work) =>
        thing.OuterDueAt is { } last ? timetable.FeedbackBy(last, DispatchTask.Instant(ask.VisitOn ?? work.Today, work.Now)) : null;

    private async Task<bool> WaitsForCrew(Complaint thing, Work work)
    {
        var (clues, tasks) = (db.Clues.Where(clue => clue.Id == thing.ClueId && clue.CaseId == null), db.Tasks);
        return await clues.AnyAsync(
            clue =>
                clue.State == ClueState.Registered
                || clue.State == ClueState.Verified
                || tasks.Any(task =>
                    task.Id == clue.TaskId && (task.State == TaskState.Initiated || task.State == TaskState.Triaged || task.State == TaskState.Returned)
                ),
            work.Stop
        );
    }
}
