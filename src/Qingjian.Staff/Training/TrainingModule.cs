using Qingjian.Staff.Training.Courses;
using Qingjian.Staff.Training.Orders;
using Qingjian.Staff.Training.Sessions;

namespace Qingjian.Staff.Training;

/// <summary>点单式培训: courses, the orders of units, and the sessions that serve them.</summary>
internal static class TrainingModule
{
    public static IServiceCollection AddTraining(this IServiceCollection services) =>
        services
            .AddScoped<Units>()
            .AddScoped<CourseForm>()
            .AddScoped<Trainers>()
            .AddWorkflow<StaffDb, Course>(CourseStateMachine.Table)
            .Corrects<Course>(it => it.CorrectedBy("change").WithdrawnBy("retire"))
            .AddAttachments<StaffDb, Course>(nameof(Course.Material), Permission.ReadPeople, "id")
            .AddWorkflow<StaffDb, TrainingOrder>(TrainingOrderStateMachine.Table)
            .Corrects<TrainingOrder>(it =>
                it.RequiresAny(Permission.KeepStaffFiles)
                    .NotWhen(x => x.State != TrainingOrderState.Ordered, "点单已经安排或结束，请联系培训班的组织者。")
                    .Field(x => x.People)
                    .Field(x => x.Manner)
                    .Field(x => x.WishedBy)
                    .Field(x => x.Note)
                    .WithdrawnBy("withdraw")
            )
            .AddWorkflow<StaffDb, TrainingSession>(TrainingSessionStateMachine.Table)
            .Corrects<TrainingSession>(it =>
                it.RequiresAny(Permission.RunTraining)
                    .NotWhen(x => x.State is TrainingSessionState.Held or TrainingSessionState.Cancelled, "培训班已经结束。如出勤记录有误，请重新登记出勤。")
                    .Field(x => x.Place)
                    .Field(x => x.Manner)
                    .Field(x => x.StartsAt)
                    .Field(x => x.EndsAt)
                    .Field(x => x.Seats)
                    .MustMeet([
                        new("correction-value", "结束晚于开始", "", x => x.EndsAt <= x.StartsAt ? "结束时间应晚于开始时间。" : null),
                        new("correction-value", "名额不少于报名人数", "", x => x.Seats < x.Enrolled ? "名额不能少于已经报名的人数。" : null),
                    ])
                    .CorrectedBy("invite")
                    .WithdrawnBy("cancel")
            );

    public static void MapTraining(this IEndpointRouteBuilder app)
    {
        var courses = app.MapGroup("/api/courses").WithTags("training");
        courses.MapPost("/", OfferCourse.Handle).Requires(Permission.RunTraining).WithSummary("开设课程");
        courses.MapGet("/choices", ListCourses.ListChoices).Requires(Permission.ReadPeople).WithSummary("可选的课程");
        courses.MapGet("/{id}/material/{file}", ListCourses.DownloadMaterial).Requires(Permission.ReadPeople).WithSummary("下载课程材料");
        courses.MapWorkflow(CourseStateMachine.Table, ListCourses.Definition);

        var orders = app.MapGroup("/api/training-orders").WithTags("training");
        orders.MapPost("/", OrderTraining.Handle).Requires(Permission.KeepStaffFiles).WithSummary("培训点单");
        orders.MapGet("/demand", GatherDemand.Handle).Requires(Permission.RunTraining).WithSummary("培训需求汇总");
        orders.MapWorkflow(TrainingOrderStateMachine.Table, ListTrainingOrders.Definition);

        var sessions = app.MapGroup("/api/training-sessions").WithTags("training");
        sessions.MapPost("/", PlanSession.Handle).Requires(Permission.RunTraining).WithSummary("安排培训班");
        sessions.MapGet("/trainers", Colleagues.ListChoices).Requires(Permission.RunTraining).WithSummary("可以授课的人员");
        sessions.MapGet("/{id}/roll", ShowRoll.Handle).Requires(Permission.ReadPeople).WithSummary("培训班的学员名册");
        sessions.MapWorkflow(TrainingSessionStateMachine.Table, ListTrainingSessions.Definition);
    }

    public static void Map(ModelBuilder model)
    {
        model.Entity<Course>().Property(course => course.Material).AsJson();
        model.Entity<Enrolment>().HasKey(each => new { each.SessionId, each.PersonId });
        model.Entity<Enrolment>().Property(each => each.Feedback).AsJson();
    }
}
