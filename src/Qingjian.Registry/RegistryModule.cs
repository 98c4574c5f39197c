using Qingjian.Platform;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Overview;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Undo;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Cameras;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Credit;
using Qingjian.Registry.Departments;
using Qingjian.Registry.Disclosures;
using Qingjian.Registry.Entries;
using Qingjian.Registry.Grids;
using Qingjian.Registry.Home;
using Qingjian.Registry.Imports;
using Qingjian.Registry.Imports.Files;
using Qingjian.Registry.Labels;
using Qingjian.Registry.Law;
using Qingjian.Registry.Listings;
using Qingjian.Registry.Merging;
using Qingjian.Registry.Pages;
using Qingjian.Registry.People;
using Qingjian.Registry.Places;
using Qingjian.Registry.Risk;
using Qingjian.Registry.Rivers;
using Qingjian.Registry.Search;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Sources.Checks;
using Qingjian.Registry.Stations;
using Qingjian.Registry.Supply;
using Qingjian.Registry.ThirdParties;
using Qingjian.Registry.Vehicles;
using Qingjian.Registry.Zones;

namespace Qingjian.Registry;

/// <summary>Sources (源) and people (人).</summary>
public static class RegistryModule
{
    /// <summary>Registers the module's services.</summary>
    public static IServiceCollection AddRegistry(this IServiceCollection services)
    {
        services.AddOptions<RegistryOptions>().BindChecked("Registry").ValidateOnStart();
        services.AddOptions<MapOptions>().BindChecked("Map");
        services.AddSetting<MapOptions>(MapOptions.Setting);
        services.AddModuleDb<RegistryDb>("registry");
        services.AddSingleton(new ViewOver("platform_segment", "registry_labelled", "registry_label"));
        services.AddSingleton<Divisions>().AddSingleton<IDivisions>(all => all.GetRequiredService<Divisions>());
        services.AddDepartments().AddHome();
        services.AddScoped<MoveSource>().AddScoped<MisplacedSources>();
        services.AddScoped<MonitorKeys>().AddScoped<IMonitorKeys>(all => all.GetRequiredService<MonitorKeys>());
        services.AddSingleton<StationSnapshot>().AddSingleton<IStations>(all => all.GetRequiredService<StationSnapshot>());
        if (Background.IsEnabled)
            services.AddHostedService<StationWatch>();
        services
            .AddSingleton<Borders>()
            .AddSingleton<FetchTiles>()
            .AddSingleton<PlaceCheck>()
            .AddSingleton<EnterpriseCheck>()
            .AddSingleton<OutletCheck>()
            .AddSingleton<DutiesCheck>()
            .AddSingleton<FactorWords>()
            .AddSingleton<EntryLaw>()
            .AddSingleton<ListLaw>()
            .AddSingleton<CreditLaw>()
            .AddSingleton<RiskLaw>()
            .AddSingleton<DisclosureLaw>();
        services
            .AddWorkflow<RegistryDb, Listings.Listing>(ListingStateMachine.Table)
            .Corrects<Listings.Listing>(it =>
                it.RequiresAny(Permission.EditSources, Permission.DispatchTasks)
                    .Field(x => x.Reason)
                    .FieldOnceSet(x => x.From)
                    .OnlyWhile(x => x.Year is null)
                    .FieldOnceSet(x => x.Until)
                    .OnlyWhile(x => x.Year is null)
                    .AfterChange(correction => Task.FromResult(CorrectListing.CheckDates(correction)))
                    .NotCorrected("如企业或名单选错，请不予列入或移出，再重新提出。")
                    .WithdrawnBy("refuse", "remove")
            )
            .AddRecurring<WatchListings>(TimeSpan.FromHours(1));
        services.AddScoped<IEntries, EntryQuestions>().AddScoped<Renewals>().AddScoped<IInboxSource, RenewalInbox>();
        services.AddCameras();
        services.AddScoped<Grounds>().AddScoped<IListings, ListingQuestions>();
        services
            .AddAttachments<RegistryDb, Entry>(nameof(Entry.Files), Permission.ReadSources)
            .AddAttachments<RegistryDb, Patrol>(nameof(Patrol.Files), Permission.ReadOwnReports);
        services
            .AddWorkflow<RegistryDb, CreditRating>(CreditStateMachine.Table)
            .Corrects<CreditRating>(it =>
                it.CorrectedBy("object", "untell", "withdraw-objection", "review")
                    .NotCorrected("扣分取自处罚和督办记录，请先更正相应记录。")
                    .NotWithdrawn("评价已经告知企业，有误的通过异议和复核改正。")
            )
            .AddAttachments<RegistryDb, CreditRating>(nameof(CreditRating.FileIds), Permission.ReadSources)
            .AddScoped<Rate>();
        services.AddScoped<IComplianceHistory, CreditConduct>().AddScoped<ICredit, CreditQuestions>().AddScoped<Pages.SourceStanding>();
        services
            .AddWorkflow<RegistryDb, ThirdParty>(ThirdPartyStateMachine.Table)
            .Corrects<ThirdParty>(it =>
                it.CorrectedBy("edit", "readmit")
                    .RequiresAny(Permission.EditSources)
                    .Withdraws()
                    .NotWithdrawnWhen(x => x.BarredOn is not null, "列入过禁入的机构不能撤回。")
            )
            .AddRecurring<Barred>(TimeSpan.FromHours(1))
            .AddScoped<IThirdParties, Barred>();
        services.AddScoped<IDataset, RiskSourceSet>();
        services.AddScoped<IReportable, ReportableSources>();
        services.AddScoped<IParks, Parks>().AddScoped<IProtectedZones, ProtectedZones>();
        services.AddRecurring<CountRisk>(TimeSpan.FromHours(1)).AddRecurring<PutLabels>(TimeSpan.FromHours(1));
        services.AddScoped<Conditions>().AddScoped<PastSources>().AddScoped<SourceDossier>();
        services.AddScoped<ISourceSearch, FindSources>().AddScoped<ISourceSearch, FindPeople>().AddScoped<ISourceSearch, FindVehicles>();
        services.AddScoped<ISourceSearch, FindScans>();
        services
            .AddScoped<IImportKind, EnterpriseImport>()
            .AddScoped<IImportKind, OutletImport>()
            .AddScoped<IImportKind, MonitorImport>()
            .AddScoped<IImportKind, LimitImport>()
            .AddScoped<Platform.Operations.Guide.IOpeningSource, MissingStandards>()
            .AddScoped<IImportKind, VehicleImport>()
            .AddScoped<VehicleImport>()
            .AddScoped<IImportKind, ZoneImport>()
            .AddScoped<IImportKind, ListingImport>()
            .AddScoped<IImportKind, RiverImport>()
            .AddScoped<ImportKinds>()
            .AddKeyedScoped<IDataMigration, ConvertImportTraces>(DataMigration.ImportTraces)
            .AddScoped<CheckImport>()
            .AddScoped<TakeImport>()
            .AddScoped<ReadFiles>()
            .AddScoped<Platform.Messaging.Inbox.IInboxSource, WaitingFilesInbox>()
            .AddSingleton<TakeImports>();
        services.AddOptions<ImportOptions>().BindChecked("Imports").ValidateOnStart();
        services.AddSingleton<SeenFiles>().AddRecurring<WatchFolders>(WatchFolders.Every);
        services
            .AddScoped<UndoRule, UndoEnterprises>()
            .AddScoped<UndoRule, UndoOutlets>()
            .AddScoped<UndoRule, UndoMonitors>()
            .AddScoped<UndoRule, UndoListings>()
            .AddScoped<UndoRule, UndoFactors>();
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<TakeImports>());
        services.AddScoped<ISources, SourceQuestions>().AddHandler<SourceFound, RegisterFound>();
        services.AddScoped<IInboxSource, OfferInbox>().AddHandler<PartyNoted, MakeOffers>();
        services.AddScoped<IOverviewSource, SourcesOverview>();
        services.AddScoped<PaperLacks>().AddScoped<IOpeningSource, SourcesOpening>().AddScoped<IOutletFactors, OutletFactors>();
        services.AddScoped<IOutletLimits, OutletLimits>();
        services.AddScoped<IPatrols, PatrolQuestions>();
        services.AddScoped<IRivers, RiverQuestions>();
        services.AddScoped<IOfficerRoll, OfficerRoll>().AddScoped<IPersonnel, Personnel>();
        services.AddScoped<IWorkplaces, Workplaces>().AddScoped<IDataset, HeadCountSet>();
        services.AddScoped<IOfficerDays, OfficerDays>();
        services.AddScoped<IOfficers, OfficerQuestions>().AddScoped<IAgencies, Agencies>().AddScoped<IEnterpriseNames, EnterpriseNames>();
        return services;
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapRegistry(this IEndpointRouteBuilder app)
    {
        PlaceEndpoints.Map(app);
        app.MapHome();
        app.MapDepartments();
        BaseMaps.Map(app);
        MapSettings.Map(app);
        SearchEndpoint.Map(app);
        RuleEndpoints.Map(app);

        var sources = app.MapGroup("/api/sources").WithTags("sources");
        MisplacedSources.Map(sources);
        ListSources.Map(sources);
        ListIncomplete.Map(sources);
        CompleteFromRecords.Map(sources);
        AnswerOffer.Map(sources);
        MapSources.Map(sources);
        MapColumns.Map(sources);
        MapLayers.Map(sources);
        SourcesWithin.Map(sources);
        ShowSource.Map(sources);
        SourceHistory.Map(sources);
        ExportSource.Map(sources);
        EnterpriseActions.Map(sources);
        OutletActions.Map(sources, app.MapGroup("/api/outlets").WithTags("sources"));
        app.MapGroup("/api").MapGet("/zones", ShowZones.Handle).Requires(Permission.ReadSources).WithTags("places").WithSummary("声功能区或饮用水水源保护区");
        app.MapGroup("/api").MapGet("/rivers", ShowRivers.Handle).Requires(Permission.ReadSources).WithTags("places").WithSummary("水系河段，或某处上游的河段");
        var entries = app.MapGroup("/api/entries").WithTags("sources");
        ReadEntries.Map(sources, entries);
        EntryActions.Map(sources, entries);
        ListEntries.Map(entries);
        app.MapCameras(sources);
        var listings = app.MapGroup("/api/listings").WithTags("sources");
        listings.MapPost("/", ProposeListing.Handle).Requires(Permission.EditSources).WithSummary("提请列入名单");
        listings.MapGet("/lists", (ListLaw law) => TypedResults.Ok(law.Now)).Requires(Permission.ReadSources).WithSummary("名单的种类");
        listings.MapGet("/{id}/grounds", ShowGrounds.Handle).Requires(Permission.ReadSources).WithSummary("名单的排除情形及该企业的情况");
        listings.MapWorkflow(ListingStateMachine.Table, ListListings.Definition);
        var ratings = app.MapGroup("/api/credit-ratings").WithTags("sources");
        ratings.MapPost("/", RateEnterprises.Handle).Requires(Permission.EditSources).WithSummary("评定企业环境信用");
        ratings.MapWorkflow(CreditStateMachine.Table, ListRatings.Definition);
        sources.MapGet("/{id}/credit", ShowCredit.Handle).Requires(Permission.ReadSources).WithSummary("企业的环境信用");
        var bodies = app.MapGroup("/api/third-parties").WithTags("people");
        bodies.MapPost("/", RegisterThirdParty.Handle).Requires(Permission.EditSources).WithSummary("登记第三方机构");
        bodies.MapGet("/offers", OfferThirdParties.Handle).Requires(Permission.SignedIn).WithSummary("可选的第三方机构");
        bodies.MapPost("/{id}/contact", ShowContact.Handle).Requires(Permission.ReadPeople).WithSummary("查看第三方机构的完整联系方式");
        bodies.MapGet("/{id}/customers", ListCustomers.Handle).Requires(Permission.ReadCases).WithSummary("第三方机构服务的企业");
        bodies.MapWorkflow(ThirdPartyStateMachine.Table, ListThirdParties.Definition);
        app.MapGroup("/api").MapGet("/public/barred", PublicBars.Handle).Open().WithTags("public").WithSummary("列出禁入的第三方机构");
        ListDisclosures.Map(app.MapGroup("/api/disclosures").WithTags("sources"));
        var grids = app.MapGroup("/api/grids").WithTags("people");
        GridActions.Map(grids);
        PatrolActions.Map(grids);
        GridBorders.Map(grids);
        sources.MapGet("/tags", ListTags.Handle).Requires(Permission.ReadSources).WithSummary("企业已用的标签");
        sources.MapGet("/alike", FindDoubles.FindSimilar).Requires(Permission.KeepSources).WithSummary("查找名称相近的企业");
        sources.MapPost("/{id}/merge", MergeSources.Handle).Requires(Permission.KeepSources).WithSummary("合并重复的企业");
        sources.MapGet("/doubles", FindDoubles.Handle).Requires(Permission.KeepSources).WithSummary("疑似重复的企业");
        KeepSuppliers.Map(app.MapGroup("/api/suppliers").WithTags("supply"));
        TakeSupply.Map(app.MapGroup("/api/supply").WithTags("supply"));
        var vehicles = app.MapGroup("/api/vehicles").WithTags("sources");
        ListVehicles.Map(vehicles);
        VehicleActions.Map(vehicles);
        LabelActions.Map(app.MapGroup("/api/labels").WithTags("sources"));
        MonitorActions.Map(sources, app.MapGroup("/api/monitors").WithTags("sources"));
        ImportEndpoints.Map(app);

        var people = app.MapGroup("/api/people").WithTags("people");
        ListPeople.Map(people);
        ShowPerson.Map(people);
        PersonActions.Map(people);
        CertificateActions.Map(people);
        OrganisationActions.Map(app);
        OrganisationNumbers.Map(app);
        ProposeOrganisations.Map(app);
    }
}
