using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Ingestion.Damage;
using Qingjian.Monitoring.Ingestion.Enrolling;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Backfill;
using Qingjian.Monitoring.Ingestion.Gateway.Clocks;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Monitoring.Ingestion.Gateway.Quarantine;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Gateway.Seals;
using Qingjian.Monitoring.Ingestion.Keys;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform;
using Qingjian.Platform.Core.Overview;
using Qingjian.Platform.Core.Undo;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Health;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion;

/// <summary>The conversation with the loggers and what they report: gateway, raw packets, readings.</summary>
public static class GatewayModule
{
    /// <summary>Registers the gateway; it opens its port when the program starts.</summary>
    public static IServiceCollection AddGateway(this IServiceCollection services)
    {
        services.AddOptions<GatewayOptions>().BindChecked("Gateway").ValidateOnStart();
        services.AddOptions<ReadingOptions>().BindChecked("Readings").ValidateOnStart();
        services.AddOptions<BackfillOptions>().BindChecked("Backfill").ValidateOnStart();
        services.AddSingleton<StopsOfSources>().AddSingleton<PullBack>();
        services.AddSingleton<IRawStore>(all =>
            all.GetRequiredService<MainDatabase>() is { Kind: StorageKind.Postgres } database
                ? new PostgresRawStore(database.Postgres, all.GetRequiredService<Node>().Clustered ? database : null)
                : new SqliteRawStore(all.GetRequiredService<MainDatabase>().Folder, all.GetRequiredService<IReadingStore>().Cursor)
        );
        services.AddSingleton<IReadingStore>(all =>
            all.GetRequiredService<MainDatabase>() is { Kind: StorageKind.Postgres } database
                ? new PostgresReadingStore(database.Postgres, all.GetRequiredService<Node>().Clustered ? database : null)
                : new SqliteReadingStore(all.GetRequiredService<MainDatabase>().Folder)
        );
        services.AddSingleton<StationKeys>();
        services.AddSingleton(all => new ProtocolRules(all.GetRequiredService<IOptions<GatewayOptions>>().Value, all.GetRequiredService<StationKeys>()));
        services.AddSingleton<StoredReadings>().AddSingleton<IReadings>(all => all.GetRequiredService<StoredReadings>());
        services
            .AddSingleton(all => new FlagMeanings(() => all.GetRequiredService<ILawInForce>().Book))
            .AddSingleton<KnowDeviceFlags>()
            .AddSingleton<RecoverFlags>();
        services.AddSingleton(all =>
        {
            var law = all.GetRequiredService<ILawInForce>();
            return new LinkBoard(now => law.Book.SupervisionOn(BeijingTime.DayOf(now)), all.GetRequiredService<IOptions<GatewayOptions>>().Value.LateGrace);
        });
        services.AddSingleton<KnownAddresses>().AddSingleton<KeepLinks>().AddSingleton<GatewayHealth>().AddSingleton<ArrivedReadings>();
        services.AddModuleDb<GatewayDb>("monitoring");
        services
            .AddSingleton<Conversations>()
            .AddSingleton<IPacketListener>(all => all.GetRequiredService<Conversations>())
            .AddSingleton<IStationCommands, RouteCommands>();
        services.AddSingleton<KnowSuffixes>().AddSingleton<LoadAddresses>();
        services.AddSingleton<Colleagues>().AddSingleton<OwnLanes>().AddSingleton<EndOrphans>().AddScoped<IHealthSource, SharingPart>();
        services.AddSingleton<SetClocks>().AddSingleton<HearLoggers>().AddRecurring<WatchClocks>(WatchClocks.Every);
        services
            .AddSingleton<ReplayQuarantined>()
            .AddScoped<VisibleStations>()
            .AddScoped<IMapLayer, WindsOnMap>()
            .AddScoped<ReadSource>()
            .AddScoped<DrawSeries>();
        services.AddScoped<ImportedReadings>().AddScoped<IImportedReadings>(all => all.GetRequiredService<ImportedReadings>());
        services.AddScoped<UndoRule, UndoOutletOfReadings>();
        services.AddScoped<IOverviewSource, LinksOverview>();
        services.AddHandler<MonitorRegistered, ReleaseRegistered>();
        services.AddRecurring<ReleaseAfterKeyLoss>(ReleaseAfterKeyLoss.Every);
        services.AddHealthChecks().AddCheck<GatewayCheck>("gateway");
        services.AddScoped<IHealthSource, GatewayPart>();
        services.AddSingleton<DamagedHours>().AddSingleton<DamagedChunks>().AddScoped<StoredBlocks>().AddScoped<IKeptEvidence, CheckBlocks>();
        services
            .AddWorkflow<MonitoringDb, DamagedBlock>(DamagedBlockStateMachine.Table)
            .Corrects<DamagedBlock>(it => it.CorrectedBy("reopen").NotWithdrawn("损坏由系统测得；能够读出后，记录自行结束。"))
            .AddScoped<IHealthSource, DamagePart>();
        services.AddRecurring<RecordDamage>(TimeSpan.FromMinutes(1)).AddRecurring<LookForDamage>(TimeSpan.FromHours(1));
        services.AddSingleton<GatewayTraffic>().AddSingleton<ITrafficSource>(all => all.GetRequiredService<GatewayTraffic>());
        services
            .AddWorkflow<MonitoringDb, Outage>(OutageStateMachine.Table)
            .Corrects<Outage>(it => it.CorrectedBy("disown", "own", "change").WithdrawnBy("withdraw"))
            .AddRecurring<WatchOutages>(WatchOutages.Every)
            .AddScoped<IHealthSource, OutagePart>();
        services.AddScoped<ReadOutages>().AddScoped<OutageRecounts>().AddScoped<OutageGuards>();
        services.AddSingleton<KeyPlan>().AddScoped<IInboxSource, KeyInbox>();
        services
            .AddWorkflow<MonitoringDb, LoggerEnrolment>(LoggerEnrolmentStateMachine.Table)
            .Corrects<LoggerEnrolment>(it => it.CorrectedBy("assign").WithdrawnBy("refuse"))
            .AddScoped<RecordApplicants>()
            .AddScoped<DeliverMns>();
        services.AddRecurring<SealPackets>(SealPackets.Every);
        services.AddSingleton<GatewayService>();
        if (Background.IsEnabled)
        {
            services.AddHostedService(all => all.GetRequiredService<KnowSuffixes>());
            services.AddHostedService(all => all.GetRequiredService<KnowDeviceFlags>());
            services.AddHostedService(all => all.GetRequiredService<LoadAddresses>());
            services.AddHostedService(all => all.GetRequiredService<KeepLinks>());
            // These services stop in reverse order: first the gateway, then the filling of lanes, and then the other programs are notified.
            services.AddHostedService(all => all.GetRequiredService<Colleagues>());
            services.AddHostedService<ShareLinks>().AddHostedService<HoldLanes>().AddHostedService<FillLanes>();
            services.AddHostedService(all => all.GetRequiredService<GatewayService>());
            services.AddHostedService(all => all.GetRequiredService<Conversations>());
            services.AddHostedService<RunErrands>().AddHostedService(all => all.GetRequiredService<EndOrphans>());
            services.AddHostedService(all => all.GetRequiredService<SetClocks>());
            services.AddHostedService<ChangeKeys>().AddHostedService<EnrolLoggers>();
            services.AddHostedService<KeepStores>().AddHostedService<GatewayMeters>();
            services.AddHostedService(all => all.GetRequiredService<PullBack>());
        }
        return services;
    }

    /// <summary>Waits while another session writes the packets or readings of this installation: with PostgreSQL the session of a program whose machine lost
    /// power stays open for a minute. Programs of a cluster wait only for a program that runs standalone.</summary>
    /// <param name="services">The program's services.</param>
    /// <param name="say">Called once with a Chinese message when the program has to wait.</param>
    /// <param name="ct">Cancels.</param>
    /// <exception cref="UnfitStoreException">The store is still being written, because another program is running.</exception>
    public static async Task WaitForStores(this IServiceProvider services, Action<string> say, CancellationToken ct)
    {
        var database = services.GetRequiredService<MainDatabase>();
        if (database.Kind == StorageKind.Postgres)
            await PostgresWriter.WaitForTurn(database.Postgres, services.GetRequiredService<Node>().Clustered, say, ct);
    }

    /// <summary>Endpoints of gateway and readings.</summary>
    public static void MapGateway(this IEndpointRouteBuilder app)
    {
        ListLinks.Map(app);
        LookAtLink.Map(app);
        ConfirmAddress.Map(app);
        ListPackets.Map(app);
        ListQuarantine.Map(app);
        ReleaseQuarantined.Map(app);
        AfterRegistering.Map(app);
        SendCommand.Map(app);
        ListConversations.Map(app);
        var keys = app.MapGroup("/api/logger-keys").WithTags("commands");
        ListLoggerKeys.Map(keys);
        AskKeyChange.Map(keys);
        app.MapGroup("/api/logger-enrolments").WithTags("monitors").MapWorkflow(LoggerEnrolmentStateMachine.Table, ListLoggerEnrolments.Definition);
        ListAsks.Map(app);
        GatewayStatus.Map(app);
        var outages = app.MapGroup("/api/outages").WithTags("monitors");
        outages.MapPost("/", EnterOutage.Handle).Requires(Permission.ManageMonitors).WithSummary("登记平台中断");
        outages.MapWorkflow(OutageStateMachine.Table, ListOutages.Definition);
        app.MapGroup("/api/damaged-blocks").WithTags("running").MapWorkflow(DamagedBlockStateMachine.Table, ListDamagedBlocks.Definition);
        QueryReadings.Map(app);
    }
}
