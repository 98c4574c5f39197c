using Qingjian.Exchange.Batches;
using Qingjian.Exchange.Forms;
using Qingjian.Exchange.Forms.Received;
using Qingjian.Exchange.OutsideEntries;
using Qingjian.Exchange.Parcels;
using Qingjian.Exchange.Receipts;
using Qingjian.Exchange.Returns;
using Qingjian.Platform;
using Qingjian.Platform.Core.Undo;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Exchange;

/// <summary>数据上报: matters leave in the forms of upper platforms, refused rows return, and parcels from lower-level installations come in.</summary>
internal static class UpwardModule
{
    private const string Tag = "upward";

    public static IServiceCollection AddUpward(this IServiceCollection services) =>
        services
            .AddModuleDb<ExchangeDb>("exchange")
            .AddSingleton(new KindWord("upward-form", "上报报表"))
            .AddSingleton(new KindWord("upward-row", "上报的行"))
            .AddSingleton(new KindWord("parcel-sender", "交换包的发送方"))
            .AddSingleton(new KindWord("outside-system", "外部系统"))
            .AddSingleton<ShippedForms>()
            .AddScoped<UpwardForms>()
            .AddScoped<WorkbookForms>()
            .AddScoped<WorkbookFiller>()
            .AddScoped<ListedMatters>()
            .AddScoped<GatherRows>()
            .AddScoped<ParcelRows>()
            .AddScoped<PartnerInbox>()
            .AddScoped<IInboxSource, PartnerInbox>()
            .AddScoped<ISentRows, SentUpwardRows>()
            .AddScoped<IImportKind, ImportReceipts>()
            .AddScoped<UndoRule, UndoAnsweredBatches>()
            .AddScoped<UndoRule, UndoAnsweredRows>()
            .AddScoped<UndoRule, UndoReturnedRows>()
            .AddWorkflow<ExchangeDb, UpwardBatch>(UpwardBatchStateMachine.Table)
            .Corrects<UpwardBatch>(it =>
                it.CorrectedBy("recheck").NotCorrected("批次的内容取自业务记录。请更正相应记录，变更会列入下一批。").WithdrawnBy("drop")
            )
            .AddWorkflow<ExchangeDb, ReturnedRow>(ReturnedRowStateMachine.Table)
            .Corrects<ReturnedRow>(it => it.CorrectedBy("mend").WithdrawnBy("waive"))
            .AddScoped<CopySheets>()
            .AddRecurring<KeepEntries>(TimeSpan.FromSeconds(15))
            .AddWorkflow<ExchangeDb, OutsideEntry>(OutsideEntry.StateMachine)
            .Corrects<OutsideEntry>(it => it.CorrectedBy("renumber").WithdrawnBy("reopen"))
            .AddAttachments<ExchangeDb, OutsideEntry>(nameof(OutsideEntry.FileIds), Permission.MendReturns)
            .AddWorkflow<ExchangeDb, Parcel>(Parcel.StateMachine)
            .Corrects<Parcel>(it =>
                it.NotCorrected("交换包由对方签名后发来，只能由对方重新发送。").NotWithdrawn("收到的交换包按序号留存，缺少任何一个都会导致序号不连续。")
            )
            .AddAttachments<ExchangeDb>(Permission.ReportUpward, (db, file) => db.Set<Parcel>().Where(row => row.FileId == file));

    public static void MapUpward(this IEndpointRouteBuilder app)
    {
        var forms = app.MapGroup("/api/upward-forms").WithTags(Tag);
        forms.MapGet("/", ReadUpwardForms.ListForms).Requires(Permission.ReadReports).WithSummary("列出上报报表");
        forms.MapGet("/sheet", ReadUpwardForms.DownloadSheet).Requires(Permission.ReadReports).WithSummary("下载一张上报报表的定义");
        forms.MapPost("/", AddUpwardForm.Handle).Requires(Permission.ReportUpward).WithSummary("添加上报报表或者它的新版");
        forms.MapPost("/preview", AddUpwardForm.Preview).Requires(Permission.ReportUpward).WithSummary("添加之前看报表读成了什么");
        forms.MapPost("/workbooks", SetUpWorkbook.Add).Requires(Permission.FillForms).WithSummary("添加上级下发的空白Excel表格");
        forms.MapGet("/workbooks/{id}", SetUpWorkbook.Read).Requires(Permission.ReadReports).WithSummary("查看Excel表格各格的取数");
        forms.MapPut("/workbooks/{id}", SetUpWorkbook.Assign).Requires(Permission.FillForms).WithSummary("设置Excel表格各格的取数");
        forms.MapDelete("/workbooks/{id}", SetUpWorkbook.Remove).Requires(Permission.FillForms).WithSummary("删除Excel表格");
        forms.MapGet("/workbooks/{id}/filled", FillWorkbook.Read).Requires(Permission.ReadCases).WithSummary("查看填好的一期Excel表格");
        forms.MapPut("/workbooks/{id}/answers", FillWorkbook.KeepAnswers).Requires(Permission.FillForms).WithSummary("填写Excel表格中系统没有的内容");
        forms.MapGet("/workbooks/{id}/file", FillWorkbook.Download).Requires(Permission.ReadCases).WithSummary("下载填好的一期Excel表格");

        var batches = app.MapGroup("/api/upward-batches").WithTags(Tag);
        batches.MapPost("/", MakeUpwardBatch.Handle).Requires(Permission.ReportUpward).WithSummary("生成上报批次");
        batches.MapWorkflow(UpwardBatchStateMachine.Table, ReadUpwardBatches.Definition);
        batches.MapGet("/{id}/file", ReadUpwardBatches.Download).Requires(Permission.ReportUpward).WithSummary("下载批次的上报文件");
        batches.MapGet("/{id}/parcel", HandOutParcel.Handle).Requires(Permission.ReportUpward).WithSummary("下载批次的交换包");
        batches.MapGet("/{id}/rows", ReadUpwardRows.ListOfBatch).Requires(Permission.ReadCases).WithSummary("列出批次的各行");

        var rows = app.MapGroup("/api/upward-rows").WithTags(Tag);
        rows.MapGet("/{id}", ReadUpwardRows.ReadRow).Requires(Permission.MendReturns).WithSummary("查看上报的一行");
        rows.MapPost("/{id}/supply", SupplyUpwardRow.Handle).Requires(Permission.MendReturns).WithSummary("补填本系统没有的列");

        var returned = app.MapGroup("/api/returned-rows").WithTags(Tag);
        returned.MapWorkflow(ReturnedRowStateMachine.Table, ListReturnedRows.Definition);
        returned.MapGet("/of/{matterId}", ListReturnedRows.ListForMatter).Requires(Permission.ReadReports).WithSummary("列出一个事项被退回的记录");

        var systems = app.MapGroup("/api/outside-systems").WithTags(Tag);
        systems.MapGet("/", SetOutsideSystem.ListSystems).Requires(Permission.ReadReports).WithSummary("列出要录入的外部系统");
        systems.MapPost("/", SetOutsideSystem.Handle).Requires(Permission.ReportUpward).WithSummary("设定或者停用一个外部系统");

        var entries = app.MapGroup("/api/outside-entries").WithTags(Tag);
        ListOutsideEntries.Map(entries);
        entries.MapWorkflow(OutsideEntry.StateMachine);
        entries.MapGet("/{id}/sheet", ReadCopySheet.Handle).Requires(Permission.MendReturns).WithSummary("按对方系统的栏目查看事项");
        entries.MapPost("/{id}/personal", ReadCopySheet.RevealPersonal).Requires(Permission.MendReturns).WithSummary("复制证件号码等栏目的全文，留下记录");
        entries.MapPost("/{id}/supply", ReadCopySheet.Supply).Requires(Permission.MendReturns).WithSummary("补填本系统没有的栏目");

        var parcels = app.MapGroup("/api/parcels").WithTags(Tag);
        parcels.MapPost("/", ReceiveParcel.Handle).Requires(Permission.ReportUpward).WithSummary("接收交换包");
        parcels.MapWorkflow(Parcel.StateMachine, ReadParcels.Definition);
        parcels.MapGet("/{id}/rows", ReadParcels.ListRows).Requires(Permission.ReportUpward).WithSummary("查看交换包的各行");
        parcels.MapGet("/{id}/table", ReadParcels.Table).Requires(Permission.ReportUpward).WithSummary("下载交换包中待导入的表格");
        parcels.MapGet("/{id}/receipt", ReadParcels.DownloadReceipt).Requires(Permission.ReportUpward).WithSummary("下载交换包的回执");

        var senders = app.MapGroup("/api/parcel-senders").WithTags(Tag);
        senders.MapGet("/", KnowSender.ListSenders).Requires(Permission.ReadReports).WithSummary("列出交换包的发送方和本系统的公钥");
        senders.MapPost("/", KnowSender.Handle).Requires(Permission.ReportUpward).WithSummary("登记交换包的发送方");
        senders.MapPost("/partners", KnowSender.RegisterPartner).Requires(Permission.ReportUpward).WithSummary("登记互相移送线索的外地协作单位");
        senders.MapDelete("/{id}", KnowSender.RemoveSender).Requires(Permission.ReportUpward).WithSummary("删除交换包的发送方");
    }
}
