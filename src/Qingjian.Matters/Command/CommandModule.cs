using Qingjian.Matters.Command.Board;
using Qingjian.Matters.Command.Screen;
using Qingjian.Matters.Command.Sessions;

namespace Qingjian.Matters.Command;

/// <summary>指挥调度: what the command screen shows of matters, the board of tasks and free officers, and joint sessions.</summary>
internal static class CommandModule
{
    public static IServiceCollection AddCommand(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddScoped<Sites>()
            .AddScoped<FreeOfficers>()
            .AddScoped<Attendees>()
            .AddWorkflow<MattersDb, JointSession>(JointSessionStateMachine.Table)
            .Corrects<JointSession>(it =>
                it.RequiresAny(Permission.TriageClues)
                    .NotWhen(x => x.State != JointSessionState.Open, "会商记录已经形成或取消，不再改写。议定事项可以逐项更正。")
                    .Field(x => x.Topic)
                    .Field(x => x.Place)
                    .Field(x => x.Others)
                    .CorrectedBy("seat", "strike")
                    .WithdrawnBy("cancel")
            )
            .AddWorkflow<MattersDb, Resolution>(ResolutionStateMachine.Table)
            .Corrects<Resolution>(it =>
                it.RequiresAny(Permission.TriageClues)
                    .Field(x => x.Text)
                    .OnlyWhile(x => x.State == ResolutionState.Open)
                    .FieldOnceSet(x => x.Result)
                    .NeedsApprovalWhen(_ => true, "事项是会商议定的")
                    .CorrectedBy("change")
                    .WithdrawnBy("drop")
            );

    public static void MapCommand(this IEndpointRouteBuilder app)
    {
        var screen = app.MapGroup("/api/screen").WithTags("screen");
        CountMatters.Map(screen);
        ListPressing.Map(screen);
        var command = app.MapGroup("/api/command").WithTags("outings");
        ReadBoard.Map(command);
        OfferPairs.Map(command);
        var workbench = app.MapGroup("/api/workbench").WithTags("我的待办");
        ReadOwnVisits.Map(workbench);
        var sessions = app.MapGroup("/api/joint-sessions").WithTags("joint-sessions");
        ConveneSession.Map(sessions);
        ListJointSessions.Map(sessions);
        sessions.MapWorkflow(JointSessionStateMachine.Table, ListJointSessions.Definition);
        app.MapGroup("/api/resolutions").WithTags("joint-sessions").MapWorkflow(ResolutionStateMachine.Table, ListResolutions.Definition);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<JointSession>(session =>
        {
            session.Property(s => s.Attendees).AsJson();
            session.Property(s => s.Remarks).AsJson();
            session.Property(s => s.Motions).AsJson();
        });
        model.Entity<Resolution>();
    }
}
