using Qingjian.Staff.Training.Courses;

namespace Qingjian.Staff.Training.Orders;

/// <summary>点单: the head of a unit orders a course of a centre above it, or of its own.</summary>
internal static class OrderTraining
{
    internal sealed record Request(
        [FormField("课程")] string CourseId,
        [FormField<TrainingOrder>(Code = "training-people")] int People,
        [FormField<TrainingOrder>] TrainingManner Manner,
        [FormField<TrainingOrder>] DateOnly WishedBy,
        [FormField<TrainingOrder>(Optional = true)] string? Note = null
    );

    internal sealed record Ordered(string Id);

    public static async Task<Outcome<Ordered>> Handle(
        [Validated] Request request,
        StaffDb db,
        Units units,
        Workflow<TrainingOrder> workflow,
        CancellationToken ct
    )
    {
        var course = await db.Courses.AsNoTracking().FirstOrDefaultAsync(c => c.Id == request.CourseId && c.State == CourseState.Offered, ct);
        if (course is null || !Centre.Serves(course.Division, db.Caller))
            return Refusal.OfField("training-course", "courseId", "请选择本级或上级正在开设的课程。");
        if (request.WishedBy < db.Today || request.WishedBy.Year > db.Now.Year + 2)
            return Refusal.OfField("training-wished", "wishedBy", "请选择今天到后年年底之间的日期。");
        var (division, unit) = (db.Caller.DivisionCode, await units.GetCallerUnitName(ct));
        if (
            await db.TrainingOrders.AnyAsync(
                o => o.CourseId == course.Id && o.Division == division && o.Unit == unit && o.State == TrainingOrderState.Ordered,
                ct
            )
        )
            return Refusal.OfField("training-ordered", "courseId", "本单位已点单该课程，正在等待安排。如需修改人数，请先撤回原来的点单。");
        var order = new TrainingOrder
        {
            Id = NewId.Make(),
            Division = division,
            Unit = unit,
            CentreDivision = course.Division,
            CourseId = course.Id,
            CourseTitle = course.Title,
            People = request.People,
            Manner = request.Manner,
            WishedBy = request.WishedBy,
            Note = UserInput.Text(request.Note),
            OrderedByName = db.Caller.Name,
            OrderedAt = db.Now,
        };
        await workflow.Commit(order, workflow.BeginCreate(order, "order", $"点单{order.People}人", ct));
        return new Ordered(order.Id);
    }
}
