using Qingjian.Staff.Training.Courses;
using Qingjian.Staff.Training.Orders;

namespace Qingjian.Staff.Training.Sessions;

/// <summary>安排培训: a session of a course, for as many of its orders as the centre chooses, or for none.</summary>
internal static class PlanSession
{
    internal sealed record Request(
        [FormField("课程")] string CourseId,
        [FormField<TrainingSession>] TrainingManner Manner,
        [FormField<TrainingSession>] string Place,
        [FormField<TrainingSession>] DateTimeOffset StartsAt,
        [FormField<TrainingSession>] DateTimeOffset EndsAt,
        [FormField<TrainingSession>(Code = "training-seats")] int Seats,
        [FormField("讲师", Optional = true)] string? TrainerId = null,
        [FormField("外请讲师", Optional = true, MaxLength = 60, Hint = Trainers.OutsideHint)] string? Outsider = null,
        IReadOnlyList<string>? OrderIds = null
    );

    internal sealed record Planned(string Id);

    public static async Task<Outcome<Planned>> Handle(
        [Validated] Request request,
        StaffDb db,
        Trainers trainers,
        Workflow<TrainingSession> workflow,
        CancellationToken ct
    )
    {
        var course = await db.Courses.AsNoTracking().FirstOrDefaultAsync(c => c.Id == request.CourseId && c.State == CourseState.Offered, ct);
        if (course is null || !Centre.IsRunBy(course.Division, db.Caller))
            return Refusal.OfField("training-course", "courseId", "请选择本单位正在开设的课程；停开的课程须先恢复开设。");
        if (request.EndsAt <= request.StartsAt || request.EndsAt <= db.Now)
            return Refusal.OfField("training-time", "endsAt", "结束时间应晚于开始时间，也晚于当前时间。");
        List<string> ids = [.. (request.OrderIds ?? []).Distinct()];
        var orders = await db.TrainingOrders.Where(o => ids.Contains(o.Id) && o.CourseId == course.Id).ToListAsync(ct);
        if (orders.Count != ids.Count)
            return Refusal.Of("training-orders", "一个培训班只能安排同一门课程的点单，请刷新后重新勾选。");
        if (orders.Sum(o => o.People) is var orderedSeats && request.Seats < orderedSeats)
            return Refusal.OfField("training-seats", "seats", $"所选点单共{orderedSeats}人，请增加名额，或少选几份点单。");
        var session = new TrainingSession
        {
            Id = NewId.Make(),
            Division = course.Division,
            Guests = course.Guests,
            CourseId = course.Id,
            Title = course.Title,
            Manner = request.Manner,
            Place = UserInput.Line(request.Place),
            StartsAt = request.StartsAt,
            EndsAt = request.EndsAt,
            Seats = request.Seats,
        };
        if (await trainers.Invite(session, request.TrainerId, request.Outsider, ct) is { } trainerRefusal)
            return trainerRefusal;
        var work = workflow.BeginCreate(session, "plan", $"安排培训，邀请{session.TrainerName}授课", ct);
        foreach (var order in orders)
            if (await work.RunAction<TrainingOrder, ServeOrder, TrainingSession>(order, session) is { } orderRefusal)
                return orderRefusal;
        await workflow.Commit(session, work);
        return new Planned(session.Id);
    }
}
