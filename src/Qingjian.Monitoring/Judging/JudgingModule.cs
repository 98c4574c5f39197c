using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Flags;
using Qingjian.Monitoring.Judging.Incineration;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Monitoring.Judging.Quality;
using Qingjian.Monitoring.Judging.Rules;
using Qingjian.Monitoring.Judging.Rules.Drafts;
using Qingjian.Monitoring.Judging.Rules.Sheets;
using Qingjian.Monitoring.Judging.Spans;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Platform;
using Qingjian.Platform.Core.Undo;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Judging;

/// <summary>Judging what the loggers report: the rules, marks and checks of instruments it is judged by, and the verdicts.</summary>
public static class JudgingModule
{
    /// <summary>Registers judging. Needs the line's readings and Registry.</summary>
    public static IServiceCollection AddJudging(this IServiceCollection services)
    {
        services.AddModuleDb<MonitoringDb>("monitoring");
        services.AddOptions<JudgementOptions>().BindChecked("Judgement").ValidateOnStart();
        services.AddOptions<LawOptions>().BindChecked("Law").ValidateOnStart();
        services
            .AddSingleton<LawInForce>()
            .AddSingleton<ILawInForce>(all => all.GetRequiredService<LawInForce>())
            .AddSingleton<IPaperCatalogue>(all => all.GetRequiredService<LawInForce>());
        services.AddSingleton<EnactedDrafts>();
        services.AddTransient(all => all.GetRequiredService<LawInForce>().Book);
        services.AddSingleton<GatherHours>().AddSingleton<JudgingLock>().AddSingleton<JudgeArrivals>().AddSingleton<WaitingRound>();
        services.AddScoped<JudgeDays>().AddScoped<WriteVerdicts>().AddScoped<Replay>().AddScoped<RuleConfirmations>();
        services
            .AddScoped<IRuleConfirmations>(all => all.GetRequiredService<RuleConfirmations>())
            .AddScoped<IInboxSource, ReviewInbox>()
            .AddScoped<IInboxSource, RuleInbox>();
        services.AddScoped<RuleArea>().AddScoped<TrialProgress>().AddScoped<CompareDraft>().AddScoped<CompareSpans>();
        services.AddScoped<Dictionaries>().AddScoped<NeededRules>().AddScoped<IOpeningSource, NeededRules>();
        services.AddRuleSheet<StandardSheet>().AddRuleSheet<NoiseSheet>().AddRuleSheet<CardSheet>();
        services.AddScoped<UndoRule, UndoLimits>();
        services.AddRecurring<RunTrials>(TimeSpan.FromSeconds(3));
        services
            .AddHandler<MarkAccepted, RejudgeDecided>()
            .AddHandler<MarkEnded, RejudgeDecided>()
            .AddHandler<HoursReviewed, RejudgeDecided>()
            .AddHandler<OutOfControlChanged, RejudgeDecided>();
        services.AddRecurring<RejudgeOutages>(TimeSpan.FromMinutes(5));
        services.AddScoped<NoteUnjudged>().AddScoped<FindUnjudged>().AddScoped<TakeFactors>().AddRecurring<JudgeWaiting>(JudgeWaiting.Every);
        services.AddScoped<IInboxSource, UnjudgedInbox>().AddScoped<IOpeningSource, OutletsOpening>();
        services.AddScoped<NoticeFlags>().AddScoped<ReportedStates>().AddScoped<MarkReportedStates>().AddRecurring<FollowStates>(FollowStates.Every);
        services
            .AddWorkflow<MonitoringDb, DeviceFlag>(DeviceFlagStateMachine.Table)
            .Corrects<DeviceFlag>(it => it.CorrectedBy("explain").WithdrawnBy("set-aside"));
        services.AddRecurring<CloseDays>(TimeSpan.FromMinutes(5));
        services.AddScoped<TotalSpans>().AddScoped<StopSpans>().AddScoped<SpanVerdicts>().AddScoped<SpansDue>().AddScoped<SpanReplay>();
        services.AddRecurring<JudgeSpans>(JudgeSpans.Every);
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<EnactedDrafts>()).AddHostedService(all => all.GetRequiredService<JudgeArrivals>());
        services
            .AddScoped<IOverlays, MarkOverlays>()
            .AddScoped<OutletMarks>()
            .AddScoped<MarkSamples>()
            .AddScoped<PlaceMark>()
            .AddScoped<LayMarks>()
            .AddScoped<LayOutOfControl>()
            .AddScoped<QualityEffect>()
            .AddScoped<IInboxSource, DueChecksInbox>()
            .AddScoped<EnterCheck>()
            .AddScoped<FurnaceYears>()
            .AddScoped<FurnaceSlots>()
            .AddScoped<JudgeFurnace>()
            .AddScoped<JudgeMarking>()
            .AddScoped<FurnaceSpread>()
            .AddScoped<LaterDays>()
            .AddScoped<WatchPlant>()
            .AddSingleton<PublicDisplay>();
        services
            .AddWorkflow<MonitoringDb, Mark>(MarkStateMachine.Table)
            .Corrects<Mark>(it => it.CorrectedBy("change").WithdrawnBy("withdraw", "refuse"))
            .AddAttachments<MonitoringDb, Mark>(nameof(Mark.FileIds), Permission.ReadReadings)
            .AddAttachments<MonitoringDb, HourReview>(nameof(HourReview.FileIds), Permission.ReviewData)
            .AddWorkflow<MonitoringDb, QualityCheck>(QualityStateMachine.Table)
            .Corrects<QualityCheck>(it =>
                it.RequiresAny(Permission.ManageMonitors, Permission.ReviewData)
                    .Field(x => x.Worker)
                    .Field(x => x.Note)
                    .NotCorrected("时间和漂移决定了哪些数据有效。如填写有误，请不予采纳，重新登记。")
                    .WithdrawnBy("refuse")
            )
            .AddAttachments<MonitoringDb, QualityCheck>(nameof(QualityCheck.FileIds), Permission.ReadReadings)
            .AddWorkflow<MonitoringDb, RuleDraft>(DraftStateMachine.Table)
            .Corrects<RuleDraft>(it => it.NotCorrected("试算和施行以草案全文为准。如有错误，请撤回后重新起草。").WithdrawnBy("withdraw"));
        services.AddScoped<ExceedanceDays>().AddScoped<IPrintedVerdicts, PrintedVerdicts>();
        services.AddRecurring<CheckMarks>(TimeSpan.FromMinutes(10));
        services.AddRecurring<CloseMarking>(TimeSpan.FromMinutes(5));
        services.AddHandler<GapFound, ConfirmGap>().AddHandler<LawFileConfirmed, EnactConfirmed>();
        return services;
    }

    /// <summary>Lets the bureau upload a kind of law file as a sheet.</summary>
    public static IServiceCollection AddRuleSheet<TSheet>(this IServiceCollection services)
        where TSheet : class, IRuleSheet =>
        services.AddScoped<TSheet>().AddScoped<IImportKind>(all => ActivatorUtilities.CreateInstance<RuleImport>(all, all.GetRequiredService<TSheet>()));

    /// <summary>Adds the rules that were put in force at run time to the law; once at start, after the migrations.</summary>
    public static Task LoadEnactedRules(this IServiceProvider services, CancellationToken ct) => services.GetRequiredService<EnactedDrafts>().Reload(ct);

    /// <summary>Confirms the shipped standards of the demo city's outlets.</summary>
    public static async Task SeedDemoStandards(this IServiceProvider services, CancellationToken ct)
    {
        await using var scope = services.CreateAsyncScope();
        var all = scope.ServiceProvider;
        all.GetRequiredService<CallerContext>().Current = Caller.System with { Name = "市局法规科", PostTitle = "法制审核" };
        await SeedStandards.Run(all.GetRequiredService<MonitoringDb>(), all.GetRequiredService<ILawInForce>().Book, all.GetRequiredService<ISources>(), ct);
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapJudging(this IEndpointRouteBuilder app)
    {
        var verdicts = app.MapGroup("/api/verdicts").WithTags("verdicts");
        ListVerdicts.Map(verdicts);
        CountWeeks.Map(verdicts);
        VerdictTable.Map(verdicts);
        ReadVerdict.Map(verdicts);
        Rejudge.Map(verdicts);
        ReviewHours.Map(verdicts);

        var unjudged = app.MapGroup("/api/unjudged").WithTags("verdicts");
        ListUnjudged.Map(unjudged);
        MendUnjudged.Map(unjudged);

        var flags = app.MapGroup("/api/device-flags").WithTags("monitors");
        flags.MapPost("/", AddDeviceFlag.Handle).Requires(Permission.ManageMonitors).WithSummary("添加设备自定标记");
        flags.MapWorkflow(DeviceFlagStateMachine.Table, ListDeviceFlags.Definition);

        RuleEndpoints.Map(app);
        ListDictionaries.Map(app);
        ListTimeLimits.Map(app);

        var drafts = app.MapGroup("/api/rule-drafts").WithTags("rules");
        ListDrafts.Map(drafts);
        ProposeDraft.Map(drafts);
        TryDraft.Map(drafts);
        ListDifferences.Map(drafts);
        EnactDraft.Map(drafts);
        drafts.MapWorkflow(DraftStateMachine.Table);

        var marks = app.MapGroup("/api/marks").WithTags("marks");
        ListMarks.Map(marks);
        ShowDesk.Map(marks);
        ReadMark.Map(marks);
        MakeMark.Map(marks);
        marks.MapWorkflow(MarkStateMachine.Table, async (mark, work) => MarkView.Of(mark, await work.NextActions(mark)));

        var quality = app.MapGroup("/api/quality-checks").WithTags("quality");
        ListQualityChecks.Map(quality);
        EnterCheck.Map(quality);
        quality.MapWorkflow(QualityStateMachine.Table);

        var incineration = app.MapGroup("/api/incineration").WithTags("incineration");
        ListPlants.Map(incineration);
        ShowPlant.Map(incineration);
        SetFurnace.Map(incineration);
        KeepGuidance.Map(incineration);
        PublicDisplay.Map(app.MapGroup("/api/public/incineration").WithTags("public"));
    }
}
