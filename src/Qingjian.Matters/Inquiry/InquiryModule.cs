using Qingjian.Matters.Contract;
using Qingjian.Matters.Corrections;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Alerts;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Linkage;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Matters.Inquiry.Outreach;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Inquiry.ThirdParties;
using Qingjian.Monitoring.Judging;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Matters.Inquiry;

/// <summary>From a clue to what the officers found on site: clues, tasks, inspections.</summary>
internal static class InquiryModule
{
    public static IServiceCollection AddInquiry(this IServiceCollection services)
    {
        services.AddRows(InquiryTables.Map).AddSingleton<InquiryLaw>().AddTransient<TaskClock>().AddRuleSheet<MatterSheet>();
        services.AddScoped<IDataset, InspectionSet>().AddScoped<IDataset, VisitedFirmSet>().AddScoped<IDataset, CheckSet>().AddScoped<IDataset, ClueSet>();
        services
            .AddScoped<IReportable, ReportableInspections>()
            .AddScoped<IReportable, ReportableClues>()
            .AddScoped<Registry.Contract.Imports.IImportKind, ImportAssignments>();
        services
            .AddScoped<ClueRules>()
            .AddScoped<TaskRules>()
            .AddWorkflow<MattersDb, Clue>(ClueStateMachine.Table)
            .Corrects<Clue>(CorrectClue.Declare)
            .AddWorkflow<MattersDb, FieldTask>(TaskStateMachine.Table)
            .Corrects<FieldTask>(CorrectTask.Declare)
            .AddWorkflow<MattersDb, Inspection>(InspectionStateMachine.Table)
            .Corrects<Inspection>(it => it.CorrectedBy("amend").NotCorrected("封存前直接修改；封存的笔录不改写，另附补正。").WithdrawnBy("discard"))
            .AddEnteredFiles("clue", Permission.ReadClues)
            .AddEnteredFiles("inspection", Permission.ReadClues)
            .AddAttachments<MattersDb>(Permission.ReadClues, (db, file) =>
                db.Set<InspectionPhoto>().Where(row => row.FileId == file || row.ShownFileId == file)
            )
            .AddAttachments<MattersDb, Inspection>(nameof(Inspection.Signatures), Permission.ReadClues, "fileId")
            .AddAttachments<MattersDb, Clue>(nameof(Clue.FileIds), Permission.ReadOwnReports);
        services
            .AddScoped<FilingClock>()
            .AddScoped<IRunningDeadlines, RecountFiling>()
            // A clue does not store whether its deadline was provisional, so at start-up the program cannot tell that the clue is waiting for a year's
            // calendar.
            .AddDue<Clue, FilingClock>(
                "立案期限",
                clue => clue.FilingDone == null && clue.CaseId == null && clue.FilingDue != null,
                clue => clue.FilingDue is { } last ? BeijingTime.EndOf(last) : null,
                (clue, clock) => (clue.FilingWarn, clue.FilingDue) = FilingClock.ToWarnAndDue(clock.ComputeDeadline(clue.FilingFrom, clue.FilingExtendedOn))
            )
            .AddScoped<EnterClue>()
            .AddScoped<InformantMasks>()
            .AddScoped<OriginalFiles>()
            .AddScoped<MakeTask>()
            .AddScoped<CarryFindings>()
            .AddScoped<VisitBudget>()
            .AddScoped<IComplianceHistory, LastVisits>()
            .AddScoped<VisitApproval>()
            .AddScoped<CrewFitness>()
            .AddScoped<IInboxSource, RecusalInbox>()
            .AddScoped<FreestOfficers>()
            .AddScoped<Platform.Documents.OfficialSeals.Signatures.IPaperBriefs, VisitBriefs>()
            .AddScoped<ClueRegister>();
        services.AddHandler<ExceedanceUpheld, RaiseClueFromExceedance>().AddHandler<OrderUnanswered, RaiseClueFromUnanswered>();
        services.AddScoped<ImportedEvidence>().AddHandler<ExceedanceEnded, FollowWithdrawnVerdict>();
        services
            .AddHandler<AnomalySuspected, RaiseClueFromAnomaly>()
            .AddHandler<ElectricityBreach, RaiseClueFromElectricity>()
            .AddHandler<MatterEnded, CloseOrderOfMatter>();
        services.AddHandler<PartnerRow, CluesFromPartner>().AddScoped<IPartnerRows, CluesFromPartner>();
        services.AddHandler<TransferAnswered, AnswerTransfer>().AddScoped<IQuickResponse, QuickResponse>();
        services
            .AddWorkflow<MattersDb, RemoteCheck>(RemoteStateMachine.Table)
            .Corrects<RemoteCheck>(it =>
                it.RequiresAny(Permission.Inspect, Permission.DispatchTasks)
                    .Field(x => x.Matter)
                    .OnlyWhile(x => x.DoneAt is null)
                    .NotCorrected("如结论已经反馈给任务，请在任务上退回返工。")
                    .NotWithdrawn("请撤回对应的任务，非现场检查随之撤回。")
            )
            .AddWorkflow<MattersDb, MaterialRequest>(RemoteStateMachine.Materials)
            .Corrects<MaterialRequest>(it =>
                it.RequiresAny(Permission.CheckOrders)
                    .NotWhen(x => x.State != MaterialState.Asked, "企业已经提交或已经撤回，不再更正。如材料不全，请点击“退回补交”。")
                    .Field(x => x.What)
                    .Field(x => x.DueOn)
                    .WithdrawnBy("withdraw")
            )
            .AddAttachments<MattersDb, MaterialRequest>(nameof(MaterialRequest.FileIds), Permission.ReadOrders)
            .AddWorkflow<MattersDb, AlertMode>(AlertStateMachine.Table)
            .Corrects<AlertMode>(it => it.RequiresAny(Permission.TriageClues).Field(x => x.Title).WithdrawnBy("lift"))
            .AddScoped<AlertsInForce>()
            .AddScoped<BeginAlert>()
            .AddScoped<AlertClock>()
            .AddHandler<AlertChanged, FollowAlert>()
            .AddHandler<PollutionWarningChanged, FollowWarning>()
            .AddHandler<LabelRenamed, FollowLabel>()
            .AddScoped<OffSiteData>()
            .AddScoped<ReadLinkage>();
        services.AddScoped<IPatrolFindings, CountPatrolFindings>().AddScoped<IAdvisable, AdvisedTasks>();
        services.AddScoped<SourceDoubts>();
        services.AddScoped<IMapLayer, CluesOnMap>().AddScoped<IMapLayer, TasksOnMap>().AddScoped<IMapLayer, OfficersOnMap>();
        services.AddOutreach().AddThirdPartyFindings().Corrects<AlertMode>(AlertedTasks.ConfigureCorrections);
        services.AddKeyedScoped<IDataMigration, RetimeTasks>(DataMigration.TaskDeadlines);
        services.AddRecurring<EscalateTasks>(TimeSpan.FromMinutes(2));
        return services
            .AddScoped<PrintedRecord>()
            .AddSingleton(RecordOutlines.Inspection)
            .AddSingleton(RecordOutlines.Interview)
            .AddScoped<BlankRecord>()
            .AddScoped<ListSamplingChoices>()
            .AddScoped<RecordReadings>()
            .AddScoped<IMeasuredValues, MeasuredValues>()
            .AddScoped<IInspectionTimes, InspectionTimes>()
            .AddScoped<CombinedChecklist>()
            .AddScoped<InspectionBundle>()
            .AddScoped<IBundleSource, InspectionBundle>()
            .AddScoped<IKeptEvidence, KeptRecords>()
            .AddScoped<ICheckCodeSource, SealedRecords>();
    }

    public static void MapInquiry(this IEndpointRouteBuilder app)
    {
        var clues = app.MapGroup("/api/clues").WithTags("clues");
        ListClues.Map(clues);
        ListTransfers.Map(app);
        SourceDoubts.Map(app);
        RegisterClue.Map(clues);
        RegisterForLabel.Map(clues);
        RaiseFromVerdicts.Map(clues);
        ClueLedger.Map(clues);
        ReadClue.Map(clues);
        VerifyClue.Map(clues);
        LookAtReporter.Map(clues);
        clues.MapWorkflow(ClueStateMachine.Table);

        var tasks = app.MapGroup("/api/tasks").WithTags("tasks");
        ListTasks.Map(tasks);
        ReadTask.Map(tasks);
        PlanCheck.Map(tasks);
        OfferOfficers.Map(tasks);
        InviteToTask.Map(tasks);
        ListMatters.Map(tasks);
        ReadWeek.Map(tasks);
        BeginInspection.Map(tasks);
        tasks.MapWorkflow(TaskStateMachine.Table);
        VisitCode.Map(tasks, app.MapGroup("/api/public/visits").WithTags("public"));
        ReadLinkage.Map(app.MapGroup("/api/linkage").WithTags("tasks"));
        app.MapGroup("/api/remote-checks").WithTags("tasks").MapWorkflow(RemoteStateMachine.Table, ListRemote.Definition);
        var materials = app.MapGroup("/api/material-requests").WithTags("tasks");
        AskForMaterial.Map(materials);
        materials.MapWorkflow(RemoteStateMachine.Materials, ListRemote.Materials);
        var alerts = app.MapGroup("/api/alert-modes").WithTags("tasks");
        BeginAlert.Map(alerts);
        AlertedTasks.Map(alerts);
        alerts.MapWorkflow(AlertStateMachine.Table, ListAlerts.Definition);
        app.MapOutreach();
        app.MapThirdPartyFindings();
        ListVisits.Map(app.MapGroup("/api/visits").WithTags("tasks"));
        var recusals = app.MapGroup("/api/recusals").WithTags("tasks");
        ListRecusals.Map(recusals);
        DeclareInterest.Map(recusals);

        var records = app.MapGroup("/api/inspections").WithTags("inspections");
        ListInspections.Map(records);
        ReadInspection.Map(records);
        MeasuredValues.Map(records);
        WriteInspection.Map(records);
        AddPhoto.Map(records);
        SealInspection.Map(records);
        ListSamplingChoices.Map(records);
        AmendInspection.Map(records);
        records.MapWorkflow(InspectionStateMachine.Table);
        PrintInspection.Map(records);
    }
}
