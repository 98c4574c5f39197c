using Qingjian.Matters.Mobile.Sightings;
using static Qingjian.Cases.Mobile.PhoneServiceState;

namespace Qingjian.Cases.Mobile;

/// <summary>Papers that officers take along and serve on the phone.</summary>
internal static class PhoneServicesModule
{
    internal sealed record Row(
        string Id,
        string Division,
        string Number,
        string Title,
        string PartyName,
        PhoneServiceState State,
        DateOnly ReceivedOn,
        string Receiver,
        string Relation,
        string Place,
        string? RefusalReason,
        string? Witness,
        string Officers,
        DateTimeOffset ArrivedAt,
        string PaperId,
        string ReceiptId,
        string FileType,
        string OwnerId,
        bool Differs,
        string? Obstacle
    );

    private static readonly StateMachine<PhoneService, PhoneServiceState> Table = new StateMachine<PhoneService, PhoneServiceState>("phone-service", "手机送达")
        .UserAction<FileReceipt, EmptyRequest>("file", "重新入卷", Permission.ServeDocuments, Transition.From(Waiting, SetAside).To(Filed))
        .UserAction<ReasonRequest>("set-aside", "留存不采用", Permission.TriageClues, Transition.From(Waiting).To(SetAside))
        .SystemAction<PreferReceipt, EmptyRequest>("prefer", "以手机回证为准", Transition.From(Waiting, SetAside).To(Filed));

    private static readonly ListDefinition<PhoneService, Row> Definition = new("手机送达", Permission.ReadCases, each => each.ArrivedAt)
    {
        SearchNumbers = [each => each.Number],
        ["number"] = new("文号", 26),
        ["title"] = new("文书", 26),
        ["partyName"] = new("受送达人", 29),
        ["state"] = new("状态"),
        ["receivedOn"] = new("收到日期"),
        ["receiver"] = new("收件人"),
        ["officers"] = new("送达人"),
        ["arrivedAt"] = new("传到时间"),
    };

    public static IServiceCollection AddPhoneServices(this IServiceCollection services) =>
        services
            .AddRows(model => model.Entity<PhoneService>())
            .AddWorkflow<MattersDb, PhoneService>(Table)
            .Corrects<PhoneService>(it =>
                it.RequiresAny(Permission.ServeDocuments)
                    .NotWhen(x => x.State == PhoneServiceState.Filed && x.IsOfCase(), "已经入卷，送达的记录请在案件中更正。")
                    .Field(x => x.ReceivedOn)
                    .Field(x => x.Receiver)
                    .Field(x => x.Relation)
                    .Parts(CorrectByReceipt.ListParts)
                    .NeedsApprovalWhen(_ => true, "送达决定当事人的期限")
                    .AfterChange(correction => correction.Get<CorrectByReceipt>().Correct(correction))
                    .WithdrawnBy("set-aside")
            )
            .AddAttachments<MattersDb>(Permission.ReadCases, (db, file) => db.Set<PhoneService>().Where(each => each.ReceiptId == file))
            .AddScoped<PapersToServe>()
            .AddScoped<PrintPapersToServe>()
            .AddScoped<ReceiveReceipt>()
            .AddScoped<ReceiveExported>()
            .AddScoped<OfferSourceFile>()
            .AddScoped<ICasesOfClue, FollowSighting>()
            .AddHandler<SightingLinked, FollowSighting>();

    public static void MapPhoneServices(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapGet("/field/papers", (PapersToServe papers, CancellationToken ct) => papers.List(ct))
            .WithTags("field")
            .Requires(Permission.ServeDocuments)
            .WithSummary("可以带到现场送达的文书");
        app.MapGroup("/api")
            .MapGet("/papers-to-serve/pdf", (PrintPapersToServe papers, CancellationToken ct) => papers.Handle(ct))
            .WithTags("papers")
            .Requires(Permission.ServeDocuments)
            .Produces<string>(StatusCodes.Status200OK, "application/pdf")
            .WithSummary("本人的待送达文书及空白送达回证，合为一个 PDF");
        var services = app.MapGroup("/api/phone-services").WithTags("cases");
        services
            .MapPost("/", (ReceiveReceipt.Request request, ReceiveReceipt receive, MattersDb db, CancellationToken ct) =>
                receive.Handle(request, db.Caller.PersonId, ct)
            )
            .Requires(Permission.ServeDocuments)
            .WithSummary("收下在手机上签收的送达回证");
        services
            .MapPost("/exported", (ReceiveExported.Request request, ReceiveExported receive, CancellationToken ct) => receive.Handle(request, ct))
            .Requires(Permission.ServeDocuments)
            .WithSummary("收入手机导出文件里的送达回证或者责令改正决定书");
        services.MapWorkflow(Table, Definition);
        OfferSourceFile.Map(app);
    }
}
