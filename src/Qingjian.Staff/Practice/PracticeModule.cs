using Qingjian.Staff.Practice.Bases;
using Qingjian.Staff.Practice.Runs;
using Qingjian.Staff.Practice.Scenes;

namespace Qingjian.Staff.Practice;

/// <summary>实训: bases and their bookings, simulated scenes, and the runs in which people play them.</summary>
internal static class PracticeModule
{
    public static IServiceCollection AddPractice(this IServiceCollection services) =>
        services
            .AddScoped<ScenePictures>()
            .AddRecurring<WatchRuns>(TimeSpan.FromMinutes(1))
            .AddWorkflow<StaffDb, TrainingBase>(BaseStateMachine.Table)
            .Corrects<TrainingBase>(it => it.CorrectedBy("amend").WithdrawnBy("close"))
            .AddWorkflow<StaffDb, BaseBooking>(BookingStateMachine.Table)
            .Corrects<BaseBooking>(it =>
                it.RequiresAny(Permission.KeepStaffFiles)
                    .Field(x => x.Purpose)
                    .Field(x => x.People)
                    .AfterChange(correction =>
                        Task.FromResult(
                            correction.Entity.People > 0 && correction.Entity.People <= correction.GetOldValue(x => x.People)
                                ? null
                                : Refusal.OfField("correction-value", "people", "人数只能减少，至少为1。如需增加，请另行预约。")
                        )
                    )
                    .NotCorrected("修改日期或增加人数需占用新的名额，请重新预约。")
                    .WithdrawnBy("cancel")
            )
            .AddWorkflow<StaffDb, Scene>(SceneStateMachine.Table)
            .Corrects<Scene>(it => it.CorrectedBy("amend", "place-spots").WithdrawnBy("withdraw"))
            .AddAttachments<StaffDb, Scene>(nameof(Scene.Pictures), Permission.ReadPeople)
            .AddWorkflow<StaffDb, SceneRun>(RunStateMachine.Table)
            .Corrects<SceneRun>(it => it.NotCorrected("成绩根据作答计算，可重新实训。").NotWithdrawn("每次实训均如实计入次数。"));

    public static void MapPractice(this ModelBuilder model)
    {
        model.Entity<TrainingBase>();
        model.Entity<BaseBooking>();
        model.Entity<Scene>().Property(scene => scene.Pictures).AsJson();
        model.Entity<Scene>().Property(scene => scene.Spots).AsJson();
        model.Entity<SceneRun>().Property(run => run.Pictures).AsJson();
        model.Entity<SceneRun>().Property(run => run.Spots).AsJson();
        model.Entity<SceneRun>().Property(run => run.Misses).AsJson();
    }

    public static void MapPractice(this IEndpointRouteBuilder app)
    {
        var bases = app.MapGroup("/api/training-bases").WithTags("practice");
        bases.MapGet("/", ShowBases.Handle).Requires(Permission.ReadPeople).WithSummary("列出实训基地");
        bases.MapPost("/", OpenBase.Handle).Requires(Permission.RunTraining).WithSummary("登记实训基地");
        bases.MapDetails<TrainingBase, ShowBases.View>(Permission.ReadPeople, ShowBases.ToView);
        bases.MapWorkflow(BaseStateMachine.Table);

        var bookings = app.MapGroup("/api/base-bookings").WithTags("practice");
        bookings.MapPost("/", BookBase.Handle).Requires(Permission.KeepStaffFiles).WithSummary("预约实训基地");
        bookings.MapWorkflow(BookingStateMachine.Table, ListBookings.Definition);

        var scenes = app.MapGroup("/api/scenes").WithTags("practice");
        scenes.MapGet("/", ShowShelf.Handle).Requires(Permission.ReadPeople).WithSummary("列出模拟场景");
        scenes.MapGet("/{id}/pictures/{picture}", ReadScene.ShowPicture).Requires(Permission.ReadPeople).WithSummary("模拟场景的图片");
        scenes.MapGet("/{id}/spots", ReadScene.ShowSpots).Requires(Permission.RunTraining).WithSummary("模拟场景的问题点");
        scenes.MapPost("/", BeginScene.Handle).Requires(Permission.RunTraining).WithSummary("新建模拟场景");
        scenes.MapDetails<Scene, ReadScene.View>(Permission.RunTraining, ReadScene.ToView);
        scenes.MapWorkflow(SceneStateMachine.Table);

        var runs = app.MapGroup("/api/scene-runs").WithTags("practice");
        ListRuns.Map(runs);
        runs.MapGet("/scores", SumScores.Handle).Requires(Permission.ReadPeople).WithSummary("模拟实训的平均成绩");
        runs.MapGet("/{id}/play", ShowRun.Handle).Requires(Permission.ReadPeople).WithSummary("模拟实训当前的场景和作答");
        runs.MapGet("/{id}/pictures/{picture}", ShowRun.ShowPicture).Requires(Permission.ReadPeople).WithSummary("模拟实训的场景图片");
        runs.MapPost("/", BeginRun.Handle).Requires(Permission.ReadPeople).WithSummary("开始模拟实训");
        runs.MapWorkflow(RunStateMachine.Table, (run, work) => Task.FromResult(ShowRun.ToView(run, work.Now)));
    }
}
