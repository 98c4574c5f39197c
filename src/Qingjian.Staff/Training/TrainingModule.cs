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
            .AddLife<StaffDb, Course>(CourseLife.Table)
            .AddAttachments<StaffDb, Course>(nameof(Course.Material), Duty.ReadPeople, "id")
            .AddLife<StaffDb, TrainingOrder>(TrainingOrderLife.Table)
            .AddLife<StaffDb, TrainingSession>(TrainingSessionLife.Table);

    public static void MapTraining(this IEndpointRouteBuilder app)
    {
        var courses = app.MapGroup("/api/courses").WithTags("training");
        courses.MapPost("/", OfferCourse.Handle).Requires(Duty.RunTraining);
        courses.MapGet("/choices", ListCourses.Choices).Requires(Duty.ReadPeople);
        courses.MapGet("/{id}/material/{file}", ListCourses.Material).Requires(Duty.ReadPeople);
        courses.MapLife(CourseLife.Table, ListCourses.Register);

        var orders = app.MapGroup("/api/training-orders").WithTags("training");
        orders.MapPost("/", OrderTraining.Handle).Requires(Duty.KeepStaffFiles);
        orders.MapGet("/demand", GatherDemand.Handle).Requires(Duty.RunTraining);
        orders.MapLife(TrainingOrderLife.Table, ListTrainingOrders.Register);

        var sessions = app.MapGroup("/api/training-sessions").WithTags("training");
        sessions.MapPost("/", PlanSession.Handle).Requires(Duty.RunTraining);
        sessions.MapGet("/trainers", Colleagues.Offer).Requires(Duty.RunTraining);
        sessions.MapGet("/{id}/roll", ShowRoll.Handle).Requires(Duty.ReadPeople);
        sessions.MapLife(TrainingSessionLife.Table, ListTrainingSessions.Register);
    }

    public static void Map(ModelBuilder model)
    {
        model.Entity<Course>().Property(course => course.Material).AsJson();
        model.Entity<Enrolment>().HasKey(each => new { each.SessionId, each.PersonId });
        model.Entity<Enrolment>().Property(each => each.Feedback).AsJson();
    }
}
