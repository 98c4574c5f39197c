namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>改派: other officers go, or the same on another day, before anybody was on site. It is a dispatch like the first, with a reason and an
/// approval of its own.</summary>
[Issues(PaperCode.VisitApproval, PaperCode.VisitNotice)]
internal sealed class ReassignTask(DispatchTask dispatch, CrewFitness fitness, TaskClock clock) : EntityAction<FieldTask, ReassignTask.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Lead">主办人.</param>
    /// <param name="Second">协办人.</param>
    /// <param name="VisitOn">Beijing day of the visit; null means today.</param>
    /// <param name="Reason">Why.</param>
    /// <param name="Devices">As at dispatch.</param>
    internal sealed record Request(long Version, string Lead, string Second, DateOnly? VisitOn, string Reason, IReadOnlyList<string>? Devices = null)
        : IRequest,
            IHasReason;

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        var sameCrew = entity.LeadPersonId == request.Lead && entity.SecondPersonId == request.Second;
        if (sameCrew && (request.VisitOn ?? entity.VisitOn) == entity.VisitOn)
            return Refusal.OfField("same-officers", "second", "承办人和检查日期均未变化，请选择改派的人员或其他日期。");
        var (previousCrew, previousDay) = (string.Join("、", entity.Crew.Select(member => member.Name)), entity.VisitOn);
        if (
            (
                fitness.SetDevices(entity, request.Devices)
                ?? await dispatch.AssignCrew(entity, request.Lead, request.Second, request.VisitOn, instruction: null, work)
            ) is
            { } why
        )
            return why;
        // The state does not change, so the clock is restarted here to give the new crew, or the new day, its own time to accept.
        if (entity.State == TaskState.Dispatched)
            clock.Start(entity, work.Now);
        work.WithReason(request.Reason)
            .AddHistory(
                $"改派任务：{string.Join("、", entity.Crew.Select(member => member.Name))}（原 {previousCrew}）{(previousDay == entity.VisitOn ? "" : $"，检查日期由{previousDay:M月d日}改为{entity.VisitOn:M月d日}")}"
            );
        return null;
    }
}
