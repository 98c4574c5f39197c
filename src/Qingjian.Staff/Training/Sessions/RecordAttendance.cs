using Qingjian.Staff.Training.Orders;

namespace Qingjian.Staff.Training.Sessions;

/// <summary>登记出勤: records that the session was held and fulfils its orders. Running the action again corrects who attended.</summary>
internal sealed class RecordAttendance(StaffDb db) : EntityAction<TrainingSession, RecordAttendance.Request>
{
    internal sealed record Request(long Version, [FormField("到场的学员", Optional = true, Hint = "请取消勾选未到场的人员。")] IReadOnlyList<string> PresentIds)
        : IRequest;

    public override Task<Refusal?> Guard(TrainingSession entity, UnitOfWork work) =>
        Task.FromResult(
            !entity.IsLedBy(work.Caller) ? Refusal.OfCaller("training-roll", "出勤由讲师或开班单位登记。")
            : work.Now < entity.StartsAt ? Refusal.Of("training-early", $"{PaperWords.Of(entity.StartsAt)}开班后才能登记出勤。")
            : null
        );

    public override async Task<Refusal?> Execute(TrainingSession entity, Request request, UnitOfWork work)
    {
        var (roll, present) = (await db.Enrolments.Where(each => each.SessionId == entity.Id).ToListAsync(work.Cancellation), request.PresentIds.ToHashSet());
        if (present.Count == 0 || !present.IsSubsetOf(roll.Select(each => each.PersonId)))
            return Refusal.OfField("training-present", "presentIds", "请在已报名的学员中勾选到场的人；如没有人到场，请取消培训班。");
        foreach (var each in roll)
            each.Present = present.Contains(each.PersonId);
        // Ignores the area filter, because a trainer from a county also fulfils the orders of other counties.
        var orders = db.TrainingOrders.IgnoreQueryFilters().Where(o => o.SessionId == entity.Id && o.State == TrainingOrderState.Planned);
        foreach (var order in await orders.ToListAsync(work.Cancellation))
            if (await work.RunAction<TrainingOrder, StateChange<TrainingOrder, TrainingSession>, TrainingSession>(order, entity) is { } why)
                return why;
        work.AddHistory($"登记出勤：报名{roll.Count}人，到场{present.Count}人").AddEvidenceDetail(new { Present = present });
        return null;
    }
}
