using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Insight.DataRequests;

/// <summary>调度表: questions to the counties.</summary>
internal static class CanvassingModule
{
    public static IServiceCollection AddCanvassing(this IServiceCollection services) =>
        services
            .AddWorkflow<InsightDb, Canvass>(CanvassStateMachine.Table)
            .Corrects<Canvass>(it =>
                it.RequiresAny(Permission.DispatchTasks)
                    .Field(x => x.Note)
                    .NotCorrected("名称、列和期限已经发到各单位的填报表上。如设置有误，请截止后重新发出。")
                    .WithdrawnBy("close")
            )
            .AddWorkflow<InsightDb, CanvassReply>(CanvassStateMachine.Replies)
            .Corrects<CanvassReply>(it => it.CorrectedBy("answer", "send-back").NotWithdrawn("填报表随调度表发出，每个单位一份；如填写有误，请重新填报。"))
            .AddMessageKind(CanvassStateMachine.AskedMessage, "调度表待填报")
            .AddMessageKind(CanvassStateMachine.UrgedMessage, "调度表催报")
            .AddScoped<AskCounties>()
            .AddScoped<Prefill>()
            .AddRecurring<UrgeLateReplies>(UrgeLateReplies.Every);

    public static void Map(ModelBuilder model)
    {
        model.Entity<Canvass>().Property(canvass => canvass.Columns).AsJson();
        model.Entity<CanvassReply>().Property(reply => reply.Offices).AsJson();
        model.Entity<CanvassReply>().Property(reply => reply.Cells).AsJson();
    }

    public static void MapCanvassing(this IEndpointRouteBuilder app)
    {
        var canvasses = app.MapGroup("/api/canvasses").WithTags("canvasses");
        canvasses.MapPost("/", AskCounties.Handle).Requires(Permission.DispatchTasks).WithSummary("下发调度表");
        canvasses.MapGet("/areas", AskCounties.ListAreas).Requires(Permission.DispatchTasks).WithSummary("可以下发调度表的地区");
        canvasses.MapGet("/{id}/table", MergeReplies.Read).Requires(Permission.ReadReports).WithSummary("调度表的汇总表");
        canvasses.MapGet("/{id}/table/export", MergeReplies.Export).Requires(Permission.ReadReports);
        canvasses.MapWorkflow(CanvassStateMachine.Table, ListCanvasses.Definition);
        var replies = app.MapGroup("/api/canvass-replies").WithTags("canvasses");
        replies.MapDetails<CanvassReply, ListCanvasses.Reply>(Permission.ReadReports, ListCanvasses.ToReply);
        replies.MapWorkflow<CanvassReply>(CanvassStateMachine.Replies);
    }
}
