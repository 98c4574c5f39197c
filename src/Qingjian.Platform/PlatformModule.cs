using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Bulk;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Corrections;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Duplicates;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Search;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals;
using Qingjian.Platform.Documents.PaperFonts;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.SignedCopies;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Stamping;
using Qingjian.Platform.Documents.Submissions;
using Qingjian.Platform.Files;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Files.Exports;
using Qingjian.Platform.Files.Media;
using Qingjian.Platform.Files.PublicUpload;
using Qingjian.Platform.Messaging.Assistant;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Platform.Operations.Health;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Platform;

/// <summary>The platform infrastructure: storage, access, events, evidence queue, files, live updates.</summary>
public static class PlatformModule
{
    /// <summary>Delivers the events that wait, and those that their handlers publish.</summary>
    public static async Task DeliverPendingEvents(this IServiceProvider services, CancellationToken ct)
    {
        while (await services.GetRequiredService<Dispatcher>().DeliverPending(ct) > 0) { }
    }

    /// <summary>Registers the platform infrastructure.</summary>
    public static IServiceCollection AddPlatform(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptions<StorageOptions>()
            .BindChecked("Storage")
            .ValidateOnStart()
            .PostConfigure<Microsoft.Extensions.Hosting.IHostEnvironment>(
                (storage, program) =>
                    (storage.LawFolder, storage.LocalLawFolder) = (Path.Combine(program.ContentRootPath, storage.LawFolder), configuration["Law:LocalFolder"])
            );
        services.TryAddSingleton(TimeProvider.System);
        services
            .AddSingleton<MainDatabase>()
            .AddSingleton<Migrations>()
            .AddSingleton<CaughtUp>()
            .AddSingleton<LiveSignals>()
            .AddSingleton<IPageSignals>(all => all.GetRequiredService<LiveSignals>());
        services.AddSingleton<DataMigrations>();
        services.AddKeyedScoped<IDataMigration, WriteMissingTurns>(DataMigration.InboxItems);
        services.AddKeyedScoped<IDataMigration, EnterEarlierSteps>(DataMigration.StepEvidence);
        services.AddSingleton<LiveConnections>().AddHostedService(all => all.GetRequiredService<LiveConnections>());
        services.AddSingleton(all => all.GetRequiredService<MainDatabase>().Restored);
        services.TryAddSingleton(all => new ScheduleHold(all.GetRequiredService<RestoredCopy>().Confirmed));
        services.AddCluster();
        services.AddSingleton(all => all.GetRequiredService<MainDatabase>().Writes).AddSingleton<KeptAnswers>().AddSingleton<AnswerSharing>();
        services.AddSingleton(_ => new ReadLimiter(Environment.ProcessorCount));
        services.AddHealthChecks().AddCheck<StoreCheck>("store", failureStatus: null, tags: [], timeout: TimeSpan.FromSeconds(5));
        services.AddModuleDb<PlatformDb>("platform");
        services.AddScoped<CallerContext>();
        services.AddScoped<KnownFields>().AddFactSource<ClockFact, ClockFactSource>();
        services.AddScoped<StoredInbox>().AddScoped<IDataset, OverdueSet>().AddScoped<CachedInbox>().AddSingleton<OpenInboxEntries>().AddMatterSearch();
        services.AddScoped<Core.Lists.INextSteps, NextSteps>().AddScoped<NextSteps>().AddScoped<ReadReminders>();
        services.AddSingleton<Core.Law.OwnLaw>();
        services.AddScoped(scope => new StepFeed(scope.GetRequiredService<PlatformDb>()));
        services.AddScoped(scope => new AuditTrail(scope.GetRequiredService<PlatformDb>()));
        services.AddScoped(scope => new FileStore(scope.GetRequiredService<PlatformDb>(), scope.GetRequiredService<MainDatabase>(), scope));
        services.AddSingleton<SharedContents>();
        services.AddScoped(scope => new InformantFiles(scope.GetRequiredService<PlatformDb>(), scope.GetRequiredService<FileStore>()));
        services.AddPublicUploads();
        services.AddMany();
        services.AddExports();
        services.AddAssistant();
        services.AddSingleton(all =>
        {
            var database = all.GetRequiredService<MainDatabase>();
            return new FileParts(database.Folder, all.GetRequiredService<TimeProvider>(), database.Shared ? new(database.Postgres) : null);
        });
        services.AddSingleton<PhotoDecoders>().AddScoped<MarkedCopies>().AddRecurring<ForgetAbandonedParts>(ForgetAbandonedParts.Every);
        services.AddScoped<IInboxSource, FontInbox>().AddRecurring<LookAtFonts>(LookAtFonts.Interval);
        services.AddSingleton<MachineClock>().AddRecurring<AskDatabaseClock>(AskDatabaseClock.Every).AddClockHold();
        services.AddScoped<IInboxSource, JumpInbox>().AddScoped<IInboxSource, NumberCheckInbox>().AddScoped<IInboxSource, OldDuplicateInbox>();
        services.AddScoped<WholeInbox>().AddSetting(Core.Menu.MenuModule.Parts);
        services.AddSingleton<Dispatcher>();
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<Dispatcher>()).AddHostedService<DiskBallast>();
        services.AddSecrets();
        services.AddSigning();
        services.AddSettings().AddSettingsPage();
        services.AddEvidenceLog().AddScoped<IKeptEvidence, Core.Workflows.KeptSteps>();
        services.AddMessages();
        services.AddScoped(all => new Core.Workflows.StepProofs(
            all.GetRequiredService<PlatformDb>(),
            all.GetRequiredService<LocalEvidenceLog>(),
            all.GetRequiredService<Sequencer>()
        ));
        services.AddSingleton<SealDrawing>();
        services.AddPapers();
        services.AddSubmissions();
        services.AddOfficialSeals();
        services.AddSignedCopies();
        services.AddCorrections();
        services.AddRunning();
        services.AddMedia();
        if (Background.IsEnabled && configuration.GetValue("Schedule:Enabled", true))
            services.AddHostedService<Timetable>().AddHostedService<ClockJumps>();
        services.AddScoped<FileReaders>();
        services.AddScoped(scope => new FileTexts(scope.GetRequiredService<PlatformDb>(), scope.GetRequiredService<FileReaders>()));
        services.AddExceptionHandler<UnhandledErrors>().AddProblemDetails();
        services.ConfigureHttpJsonOptions(json => WireJson.Apply(json.SerializerOptions));
        services.Configure<Microsoft.AspNetCore.Routing.RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = true);
        return services;
    }

    /// <summary>Registers a module's context on the main database, and its embedded migrations.</summary>
    public static IServiceCollection AddModuleDb<TDb>(this IServiceCollection services, string module)
        where TDb : ModuleDb
    {
        services.AddDbContext<TDb>((all, builder) => all.GetRequiredService<MainDatabase>().Configure(builder), optionsLifetime: ServiceLifetime.Singleton);
        services.AddSingleton(new TablesOf(scope => scope.GetRequiredService<TDb>().Model));
        return services.AddSingleton(new MigrationSource(module, typeof(TDb).Assembly));
    }

    /// <summary>Builds the models of all modules, which takes seconds. Code that needs a model sooner builds it on first use.</summary>
    public static void BuildModels(this IServiceProvider services)
    {
        using var scope = services.CreateScope();
        foreach (var tables in services.GetServices<TablesOf>())
            tables.Learn(scope.ServiceProvider);
    }

    /// <summary>Headers, unhandled errors, origin check and the permission guard. The sign-in middleware comes before this.</summary>
    public static void UsePlatformGuards(this IApplicationBuilder app)
    {
        app.Use(SecurityHeaders.CheckOrigin);
        app.Use(TextGuard.Run);
        app.Use(RepeatedRequests.Run);
        app.Use(TakeStatements.Run);
        app.Use(AccessRules.Guard);
        app.Use(PreferBackground.Run);
        app.Use(UploadRoom.Guard);
        app.Use(VisitLooks.Record);
        app.Use((http, next) => http.RequestServices.GetRequiredService<AnswerSharing>().Run(http, next));
        app.Use(app.ApplicationServices.GetRequiredService<ReadLimiter>().RunInSlot);
    }

    /// <summary>Refuses a body that is too large for its route; right after routing, before anything reads one.</summary>
    public static void UseBodyLimits(this IApplicationBuilder app) => app.Use(BodyLimits.Guard);

    /// <summary>The caller's address, the headers and the exception handler; first in the pipeline.</summary>
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">A trusted proxy or a site that may embed is written wrongly.</exception>
    public static void UsePlatformEdge(this IApplicationBuilder app)
    {
        app.UseForwarded();
        app.UseSecurityHeaders();
        app.Use(BodyLimits.GuardAddress);
        app.Use(app.ApplicationServices.GetRequiredService<InnerCalls>().Enter);
        app.UseExceptionHandler();
        app.Use(UnfitBody.Watch);
    }

    /// <summary>Files and live updates.</summary>
    public static void MapPlatform(this IEndpointRouteBuilder app)
    {
        FileEndpoints.Map(app);
        LiveEndpoint.Map(app);
        InboxEndpoints.Map(app);
        Core.Menu.MenuModule.Map(app);
        app.MapMatterSearch();
        Operations.AuditLog.AuditEndpoints.Map(app);
        Core.Overview.OverviewEndpoint.Map(app);
        Core.Overview.StagesEndpoint.Map(app);
        PendingEvents.Map(app);
        app.MapEvidenceLog();
        app.MapMessages();
        app.MapSettingsPage();
        app.MapSigning();
        PublicUploadSettings.Map(app);
        app.MapPapers();
        PreviewAction.Map(app);
        ReadKnownValues.Map(app);
        app.MapMany();
        app.MapExports();
        app.MapAssistant();
        app.MapSubmissions();
        app.MapOfficialSeals();
        app.MapSignedCopies();
        app.MapCorrections();
        app.MapRunning();
        app.MapClockHold();
        app.MapMedia();
    }
}

/// <summary>The table model of one module, built on first use.</summary>
internal sealed record TablesOf(Func<IServiceProvider, IModel> Learn);
