using Qingjian.Cases.Ordinary;
using Qingjian.Evidence.Bundles;

namespace Qingjian.Cases.Archiving;

/// <summary>归档 and 移交: a closed case becomes a package, and goes to the archive against a receipt.</summary>
internal static class ArchivingModule
{
    public const string Topic = "case-volumes";

    private static readonly StateMachine<CaseVolume, VolumeState> VolumeStateMachine = new StateMachine<CaseVolume, VolumeState>(
        ArchivePackage.ObjectType,
        "档案",
        topic: Topic
    )
        .UserAction<ArchiveVolume, ArchiveCase.Request>(
            "archive",
            "归档并打包",
            Permission.CloseCases,
            Transition.From(VolumeState.Waiting).To(VolumeState.Packing)
        )
        .UserAction<PackVolume, EmptyRequest>(
            "pack",
            "制作档案包",
            Permission.CloseCases,
            Transition.From(VolumeState.Archived, VolumeState.Failed, VolumeState.Packed, VolumeState.Returned, VolumeState.Outdated).To(VolumeState.Packing)
        )
        .UserAction<ReturnVolume, ReasonRequest>(
            "send-back",
            "登记退回",
            Permission.CloseCases,
            Transition.From(VolumeState.Sent, VolumeState.Received).To(VolumeState.Returned)
        )
        .UserAction<UndoVolumeReturn, ReasonRequest>(
            "undo-return",
            "撤销退回登记",
            Permission.CloseCases,
            Transition.From(VolumeState.Returned).OrTo(VolumeState.Packed, VolumeState.Sent, VolumeState.Received)
        )
        .SystemAction<MoveVolume, MoveVolume.To>("follow", "档案有进展", Transition.From(Enum.GetValues<VolumeState>()).OrTo(Enum.GetValues<VolumeState>()));

    private static readonly StateMachine<ArchiveTransfer, ArchiveTransferState> TransferStateMachine = new StateMachine<ArchiveTransfer, ArchiveTransferState>(
        "archive-transfer",
        "档案移交",
        topic: Topic
    )
        .AllOneAtATime("每次移交各有回执，须逐件办理。")
        .UserAction<RecordArchiveReceipt, RecordArchiveReceipt.Request>(
            "receive",
            "登记签收",
            Permission.CloseCases,
            Transition.From(ArchiveTransferState.Open).To(ArchiveTransferState.Received)
        )
        .UserAction<ReopenArchiveTransfer, ReasonRequest>(
            "reopen",
            "撤回签收登记",
            Permission.CloseCases,
            Transition.From(ArchiveTransferState.Received).To(ArchiveTransferState.Open)
        )
        .UserAction<CancelArchiveTransfer, ReasonRequest>(
            "cancel",
            "撤销移交",
            Permission.CloseCases,
            Transition.From(ArchiveTransferState.Open).To(ArchiveTransferState.Cancelled)
        );

    public static void AddCaseActions(StateMachine<Case, CaseState> stateMachine) =>
        stateMachine.UserAction<ArchiveCase, ArchiveCase.Request>("archive", "归档", Permission.CloseCases, Transition.From(CaseState.Closed));

    public static IServiceCollection AddArchiving(this IServiceCollection services)
    {
        services
            .AddRows(Map)
            .AddWorkflow<MattersDb, CaseVolume>(VolumeStateMachine)
            .Corrects<CaseVolume>(it =>
                it.RequiresAny(Permission.CloseCases)
                    .NotWhen(x => x.State == VolumeState.Waiting, "尚未归档。档号和保管期限在归档时填写。")
                    .Field(x => x.Number)
                    .Field(x => x.Term)
                    .Field(x => x.ClassCode)
                    .Field(x => x.Remark)
                    .NeedsApprovalWhen(x => x.State == VolumeState.Received, "档案机构已经签收")
                    .AfterChange(correction => correction.Get<CorrectVolume>().Correct(correction))
                    .NotWithdrawn("案卷归档后不得抽取材料（生态环境行政处罚办法第八十条）。如有错误，请更正，或写入备考说明。")
            )
            .AddWorkflow<MattersDb, ArchiveTransfer>(TransferStateMachine)
            .Corrects<ArchiveTransfer>(it =>
                it.RequiresAny(Permission.CloseCases)
                    .NotWhen(x => x.State == ArchiveTransferState.Cancelled, "本次移交已经撤销。")
                    .Field(x => x.Archive)
                    .FieldOnceSet(x => x.Receiver)
                    .FieldOnceSet(x => x.ReceivedOn)
                    .FieldOnceSet(x => x.ReceiptNumber)
                    .MustMeet([new("correction-value", "接收不早于移交", "", x => x.IsReceivedTooEarly() ? ArchiveTransfer.TooEarlyMessage : null)])
                    .CorrectedBy("reopen")
                    .WithdrawnBy("cancel")
            );
        services.AddSingleton<ArchiveLaw>().AddScoped<Volumes>().AddScoped<Packer>().AddScoped<PieceReader>();
        services.AddHandler<VolumeQueued, StartPacking>();
        return services
            .AddRecurring<OpenVolumes>(TimeSpan.FromMinutes(1))
            .AddRecurring<PackVolumes>(TimeSpan.FromMinutes(1))
            .AddRecurring<WatchVolumes>(TimeSpan.FromMinutes(5));
    }

    public static void MapArchiving(this IEndpointRouteBuilder app)
    {
        var fonds = app.MapGroup("/api/archive-fonds").WithTags("cases");
        fonds.MapGet("/", SetFonds.Read).Requires(Permission.ReadCases).WithSummary("本单位的全宗号");
        fonds.MapPost("/", SetFonds.Handle).Requires(Permission.DispatchTasks).WithSummary("设置全宗号");
        var volumes = app.MapGroup("/api/case-volumes").WithTags("cases");
        volumes.MapWorkflow(VolumeStateMachine, ListVolumes.Definition);
        ReadVolume.Map(app, volumes);
        var transfers = app.MapGroup("/api/archive-transfers").WithTags("cases");
        transfers.MapPost("/", BeginArchiveTransfer.Handle).Requires(Permission.CloseCases).WithSummary("编制档案移交清单");
        transfers.MapWorkflow(TransferStateMachine, ListArchiveTransfers.Definition);
        ReadArchiveTransfer.Map(transfers);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<ArchiveFonds>();
        model.Entity<FondsCheck>();
        model.Entity<CaseVolume>();
        model.Entity<VolumeNumber>().HasKey(each => new { each.Number, each.AgencyId });
        model.Entity<VolumeSource>().HasKey(each => new { each.VolumeId, each.ObjectId });
        model.Entity<VolumeEdition>().Property(each => each.Checks).AsJson();
        model.Entity<ArchiveTransfer>().Property(each => each.FileIds).AsJson();
        model.Entity<TransferredVolume>().HasKey(each => new { each.TransferId, each.VolumeId });
    }
}
