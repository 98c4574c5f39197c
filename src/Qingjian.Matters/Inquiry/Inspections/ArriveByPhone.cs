using Qingjian.Judgement.Forms;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>到达现场 as reported by a phone, perhaps days later: the record gets its number now, and the phone continues writing it.</summary>
internal sealed class ArriveByPhone(MattersDb db, IOfficers officers, BlankRecord blank, VisitApproval approval)
    : EntityAction<FieldTask, ArriveByPhone.Arrival>
{
    /// <summary>States in which the two officers are expected on site.</summary>
    public static readonly TaskState[] ExpectedStates = [TaskState.Dispatched, TaskState.Accepted, TaskState.Rework];

    /// <summary>The expected states, plus those in which the dispatcher may still accept a visit that was made.</summary>
    public static readonly TaskState[] PossibleStates = [.. ExpectedStates, TaskState.Triaged, TaskState.Returned];

    /// <param name="Crew">The officers who were assigned when the phone downloaded the task.</param>
    /// <param name="VisitOn">Beijing day for which they were sent.</param>
    internal sealed record Arrival(
        string NotebookId,
        DateTimeOffset At,
        IReadOnlyList<CrewMember> Crew,
        DateOnly VisitOn,
        (FormDefinition Form, string Sha256)? Checklist
    );

    /// <summary>Why a person has to decide whether this visit counts for the task; null when it does.</summary>
    public async Task<Refusal?> CheckVisitCounts(FieldTask task, Arrival arrival, CancellationToken ct)
    {
        if (!ExpectedStates.Contains(task.State))
            return Refusal.Of(
                "task-moved-on",
                task.State == TaskState.OnSite ? "该项任务已经有另一份正在制作的笔录。" : $"该项任务现在是“{task.State.InChinese()}”，不再等待现场检查。"
            );
        if (!task.Crew.Select(member => member.PersonId).ToHashSet().SetEquals(arrival.Crew.Select(member => member.PersonId)))
            return Refusal.Of("task-moved-on", $"该项任务已经改派给{string.Join("、", task.Crew.Select(member => member.Name))}。");
        if (arrival.VisitOn > BeijingTime.DayOf(arrival.At) && task.VisitOn > BeijingTime.DayOf(arrival.At))
            return Refusal.Of("visit-early", $"到场早于批准的检查日期（{BeijingTime.InChinese(task.VisitOn.Value)}）。");
        if (VisitApproval.Rules.FindFirstRefusal(await approval.DescribeUnsigned(task, ct)) is { } unsigned)
            return unsigned;
        return await CheckCrew(task, arrival, ct);
    }

    public override async Task<Refusal?> Execute(FieldTask entity, Arrival request, UnitOfWork work)
    {
        if (await CheckCrew(entity, request, work.Cancellation) is { } crewRefusal)
            return crewRefusal;
        var record = await CreateRecord(entity, request, work);
        (entity.Crew, entity.LeadPersonId, entity.SecondPersonId) = ([.. request.Crew], request.Crew[0].PersonId, request.Crew[1].PersonId);
        (entity.ArrivedAt, entity.InspectionId) = (record.StartedAt, record.Id);
        work.AddHistory(
            $"到达现场：{string.Join("、", request.Crew.Select(member => member.Name))}（手机记录于 {BeijingTime.ClockOf(request.At):MM-dd HH:mm}）"
        );
        return null;
    }

    /// <summary>Creates the record of the visit. Called on its own, it adds the record without changing the task.</summary>
    public async Task<Inspection> CreateRecord(FieldTask task, Arrival arrival, UnitOfWork work)
    {
        var record = await blank.Create(task, arrival.Crew, arrival.Checklist, new() { Place = task.Place, PartyName = task.Target }, work);
        (record.StartedAt, record.NotebookId, record.OnPhone) = (arrival.At < work.Now ? arrival.At : work.Now, arrival.NotebookId, true);
        work.Create(record, "begin", $"开始笔录 {record.Number}");
        return record;
    }

    // Checks certificates and recusals for the day of the visit; nobody can override these checks.
    private async Task<Refusal?> CheckCrew(FieldTask task, Arrival arrival, CancellationToken ct) =>
        (await DispatchTask.ValidateCrew(officers, db, task, arrival.Crew[0].PersonId, arrival.Crew[1].PersonId, arrival.At, ct)).Try(out _, out var why)
            ? null
            : Refusal.Of(why.Code, string.Concat(why.Fields!.Values.SelectMany(each => each)));
}
