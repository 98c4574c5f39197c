using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Platform.Documents.Papers.Numbers;
using static Qingjian.Cases.Ordinary.SiteOrders.SiteOrderState;

namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>Orders to rectify that were made on site: their state machine, list and routes.</summary>
internal static class SiteOrdersModule
{
    internal sealed record Row(
        string Id,
        string Division,
        string Number,
        string PartyName,
        string Cause,
        string Demand,
        SiteOrderState State,
        DateOnly MendBy,
        DateTimeOffset MadeAt,
        string Officers,
        DateOnly ServedOn,
        string Receiver,
        string Relation,
        string ReceiptId,
        DateTimeOffset DueAt,
        string? Doubts,
        string? ReviewedBy,
        DateOnly? ReinspectedOn,
        ReinspectionFinding? Finding,
        string? FindingNote,
        IReadOnlyList<string> FileIds,
        string NotebookId,
        string? CaseId,
        string? EnterpriseId
    );

    private static readonly StateMachine<SiteOrder, SiteOrderState> Table = new StateMachine<SiteOrder, SiteOrderState>("site-order", "现场责令改正")
        .UserAction<ReviewSiteOrder, EmptyRequest>("review", "审核无误", Permission.TriageClues, Transition.From(Open, Defied, InCase, Closed))
        .AllowInBulk()
        .UserAction<ReinspectSiteOrder, ReinspectSiteOrder.Request>("reinspect", "登记复查", Permission.HandleTasks, Transition.From(Open).OrTo(Defied, Closed))
        .OneAtATime("各次复查的情况和笔录不同，请逐件登记。")
        .UserAction<ReasonRequest>("close", "另行处理后办结", Permission.TriageClues, Transition.From(Defied).To(Closed))
        .UserAction<ReopenSiteOrder, ReasonRequest>("reopen", "重新登记复查", Permission.TriageClues, Transition.From(Defied, Closed).To(Open))
        .UserAction<JoinCase, JoinCase.Request>("join", "并入案件", Permission.HandleTasks, Transition.From(Open, Defied, Closed).To(InCase))
        .SystemAction<FollowCase, Case>("follow", "并入案件", Transition.From(Open, Defied, Closed).To(InCase))
        .UserAction<RevokeSiteOrder, ReasonRequest>("revoke", "撤销决定", Permission.DecideCases, Transition.From(Open, Defied, InCase, Closed).To(Revoked));

    private static readonly ListDefinition<SiteOrder, Row> Definition = new("现场责令改正", Permission.ReadCases, each => each.MadeAt)
    {
        SearchNumbers = [each => each.Number],
        ["number"] = new("文号", 36),
        ["partyName"] = new("当事人", 29),
        ["state"] = new("状态"),
        ["mendBy"] = new("改正期限"),
        ["dueAt"] = new("复查期限") { IsRunning = row => row.State == Open },
        ["reviewedBy"] = new("审核人") { EmptyText = "未审核" },
        ["cause"] = new("案由", 29),
        ["servedOn"] = new("送达日期"),
        ["officers"] = new("执法人员"),
    };

    public static IServiceCollection AddSiteOrders(this IServiceCollection services) =>
        services
            .AddRows(model => model.Entity<SiteOrder>().Property(each => each.FileIds).AsJson())
            .AddWorkflow<MattersDb, SiteOrder>(Table)
            .Corrects<SiteOrder>(it =>
                it.RequiresAny(Permission.ServeDocuments)
                    .NotWhen(x => x.State == SiteOrderState.InCase, "已经并入案件，送达的记录请在案件中更正。")
                    .NotWhen(x => x.State == SiteOrderState.Revoked, "该决定已经撤销。")
                    .Field(x => x.ServedOn)
                    .Field(x => x.Receiver)
                    .Field(x => x.Relation)
                    .NeedsApprovalWhen(_ => true, "送达决定当事人的期限")
                    .AfterChange(correction => correction.Get<CorrectSiteOrder>().Correct(correction))
                    .CorrectedBy("reopen")
                    .NotCorrected("决定书已经交给当事人，不能改写。如当事人、条款或期限有误，请撤销后重新作出。")
                    .WithdrawnBy("revoke")
            )
            .AddScoped<OrderWording>()
            .AddScoped<ReceiveSiteOrder>()
            .AddScoped<NumberSiteOrder>()
            .AddScoped<PreviewSiteOrder>()
            .AddScoped<IEarlierNumbers, TypedOrderNumbers>()
            .AddRecurring<UpdateOrderedProblems>(TimeSpan.FromMinutes(5))
            .AddRecurring<UpdateOrderedTasks>(TimeSpan.FromMinutes(5));

    public static void MapSiteOrders(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapGet("/field/order-wording", (string? have, OrderWording wording, CancellationToken ct) => wording.Read(have, ct))
            .WithTags("field")
            .Requires(Permission.Inspect)
            .WithSummary("手机离线制作责令改正决定书所需的条文和救济途径");
        app.MapGroup("/api")
            .MapPost("/field/order-number", (NumberSiteOrder.Request request, NumberSiteOrder number, CancellationToken ct) => number.Handle(request, ct))
            .WithTags("field")
            .Requires(Permission.Inspect)
            .WithSummary("联网时为现场责令改正决定书取本局的文号");
        app.MapGroup("/api")
            .MapPost("/field/order-form", (PreviewSiteOrder.Request request, PreviewSiteOrder preview, CancellationToken ct) => preview.Handle(request, ct))
            .WithTags("field")
            .Requires(Permission.Inspect)
            .WithSummary("联网时把现场责令改正决定书排入本局的表式");
        var orders = app.MapGroup("/api/site-orders").WithTags("cases");
        orders
            .MapPost("/", (ReceiveSiteOrder.Request request, ReceiveSiteOrder receive, MattersDb db, CancellationToken ct) =>
                receive.Handle(request, db.Caller.PersonId, ct)
            )
            .Requires(Permission.Inspect)
            .WithSummary("收下在手机上制作并送达的责令改正决定书");
        orders.MapWorkflow(Table, Definition);
    }
}
