using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Supervision.Cards;
using Qingjian.Monitoring.Supervision.Latest;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Monitoring.Supervision.Rejudging;
using Qingjian.Monitoring.Supervision.Screen;
using Qingjian.Monitoring.Supervision.Sources;
using Qingjian.Monitoring.Supervision.Today;
using Qingjian.Platform;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Overview;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision;

/// <summary>Supervision orders and cards that follow from the verdicts, and the jobs that report other events.</summary>
public static class SupervisionModule
{
    /// <summary>Registers orders and cards. Needs judging and Registry.</summary>
    public static IServiceCollection AddSupervision(this IServiceCollection services)
    {
        services
            .AddWorkflow<MonitoringDb, SupervisionOrder>(OrderStateMachine.Table)
            .Corrects<SupervisionOrder>(it =>
                it.CorrectedBy("send-back").NotCorrected("督办单由监测数据判定生成，企业的反馈由企业重新提交。").WithdrawnBy("withdraw")
            )
            .AddWorkflow<MonitoringDb, Card>(CardStateMachine.Table)
            .Corrects<Card>(it => it.NotCorrected("黄红牌根据监测数据计算。如数据有误，请先作标记，再重新测算。").WithdrawnBy("drop", "verify"))
            .AddSingleton(WithTheSource.Tables)
            .AddAttachments<MonitoringDb, OrderAnswer>(nameof(OrderAnswer.FileIds), Permission.ReadOrders);
        services.AddSingleton<ListeningSince>();
        services.AddScoped<DeliverOrder>().AddScoped<PublishEvents>().AddScoped<ListSilences>().AddScoped<ISupervisionFigures, CountForReports>();
        services.AddScoped<IOrders, Monitoring.Supervision.Orders.Orders>().AddScoped<IInboxSource, LateExceedanceInbox>();
        services.AddScoped<HoldOrders>().AddScoped<IInboxSource, HeldOrderInbox>().AddRecurring<ReleaseHeldOrders>(ReleaseHeldOrders.Every);
        services.AddRecurring<WithdrawExcused>(TimeSpan.FromMinutes(5));
        services
            .AddScoped<ISourceSearch, OrderSearch>()
            .AddScoped<ISourceHappenings, MonitoringHappenings>()
            .AddScoped<IComplianceHistory, SupervisionConduct>()
            .AddScoped<IOverviewSource, SupervisionOverview>();
        services
            .AddHandler<VerdictReached, IssueOrder>()
            .AddHandler<LinkSilent, IssueOrder>()
            .AddHandler<SupervisionEvent, IssueOrder>()
            .AddHandler<SupervisionEventEnded, EndEvent>()
            .AddHandler<ElectricityBreach, OrderFromElectricity>()
            .AddScoped<IExceedances, ExceedanceCards>()
            .AddHandler<ExceedanceEnded, EndEvent>()
            .AddHandler<LinkBack, EndEvent>();
        services
            .AddScoped<GatherLatest>()
            .AddScoped<ScreenCurves>()
            .AddScoped<OutletHours>()
            .AddScoped<IPublicFigures, FiguresForPublic>()
            .AddScoped<IStageSource, OrderStages>();
        services.AddScoped<IDataset, OrderSet>();
        services.AddScoped<CountQuarter>();
        services.AddDue<SupervisionOrder, Rulebook>(
            "核查期限",
            order => order.ClosedAt == null && order.State != OrderState.Upheld && order.CheckDueAt != null,
            order => order.CheckDueAt?.AddMilliseconds(-1),
            IssueOrder.SetCheckDue,
            order => order.DueProvisional ? "（暂定）" : ""
        );
        services
            .AddMessageKind("order.issued", "督办单下发")
            .AddMessageKind("order.returned", "督办单退回")
            .AddMessageKind("order.answered", "督办单待核查")
            .AddMessageKind("order.overdue", "督办单逾期升级", "督办逾期升级")
            .AddMessageKind("order.urged", "督办单催办")
            .AddMessageKind("order.warning", "事前预警");
        services.AddRecurring<WatchLinks>(TimeSpan.FromMinutes(1));
        services.AddRecurring<WatchOrders>(TimeSpan.FromMinutes(1));
        services.AddRecurring<WatchMissing>(TimeSpan.FromMinutes(10));
        services.AddRecurring<WatchChecksDue>(WatchChecksDue.Every);
        services.AddRecurring<WatchFurnaces>(TimeSpan.FromMinutes(1));
        services.AddHandler<VerdictReached, TellExceedanceDays>();
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<ListeningSince>());
        services
            .AddWorkflow<MonitoringDb, VerdictChange>(VerdictChangeStateMachine.Table)
            .Corrects<VerdictChange>(it => it.CorrectedBy("reopen").NotWithdrawn("变更由监测数据判定生成；如不认可新判定，请对数据作人工审核。"))
            .AddScoped<CompareVerdicts>()
            .AddScoped<RejudgeByLimits>()
            .AddScoped<FlaggedValues>()
            .AddKeyedScoped<IDataMigration, RestateOpenOrders>(DataMigration.OrderSummaries)
            .AddKeyedScoped<IDataMigration, RereadCutFlags>(DataMigration.DataFlags)
            .AddRecurring<RereadFlags>(RereadFlags.Every)
            .AddRecurring<FollowLimits>(FollowLimits.Every);
        return services;
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapSupervision(this IEndpointRouteBuilder app)
    {
        var changes = app.MapGroup("/api/verdict-changes").WithTags("verdicts");
        changes.MapGet("/progress", RereadProgress.LoadView).Requires(Permission.CheckOrders).WithSummary("查看重读数据标记的进度");
        changes.MapWorkflow(VerdictChangeStateMachine.Table, ListVerdictChanges.Definition);

        var cards = app.MapGroup("/api/cards").WithTags("cards");
        ListCards.Map(cards);
        RunQuarter.Map(cards);
        cards.MapWorkflow(CardStateMachine.Table);

        var orders = app.MapGroup("/api/orders").WithTags("orders");
        ListOrders.Map(orders);
        ReadOrder.Map(orders);
        ReceiveOrder.Map(orders);
        orders.MapWorkflow(OrderStateMachine.Table, (order, _) => Task.FromResult(new ReadOrder.Changed(order.Id, order.State, order.Version)));
        OrderStatistics.Map(orders);
        ListSilences.Map(app);

        ListLatest.Map(app);
        var overview = app.MapGroup("/api/overview").WithTags("overview");
        CompareToday.Map(overview);
        ShowMonth.Map(overview);
        CompareAreas.Map(overview);
        var screen = app.MapGroup("/api/screen").WithTags("screen");
        ShowOutlets.Map(screen);
        CountSupervision.Map(screen);
    }
}
