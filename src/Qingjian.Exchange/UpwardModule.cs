using Qingjian.Exchange.Batches;
using Qingjian.Exchange.Forms;
using Qingjian.Exchange.Parcels;
using Qingjian.Exchange.Receipts;
using Qingjian.Exchange.Returns;
using Qingjian.Platform;
using Qingjian.Platform.EvidenceLog;
using Qingjian.Platform.Undo;
using Qingjian.Platform.Upward;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Exchange;

/// <summary>数据上报: matters leave in the forms of upper platforms, refused rows return, and parcels of lower houses come in.</summary>
internal static class UpwardModule
{
    private const string Tag = "upward";

    public static IServiceCollection AddUpward(this IServiceCollection services) =>
        services
            .AddModuleDb<ExchangeDb>("exchange")
            .AddSingleton(new KindWord("upward-form", "上报报表"))
            .AddSingleton(new KindWord("upward-row", "上报的行"))
            .AddSingleton(new KindWord("parcel-sender", "交换包的发送方"))
            .AddSingleton<ShippedForms>()
            .AddScoped<UpwardForms>()
            .AddScoped<GatherRows>()
            .AddScoped<ParcelRows>()
            .AddScoped<ISentRows, SentUpwardRows>()
            .AddScoped<IImportKind, ImportReceipts>()
            .AddScoped<UndoRule, UndoAnsweredBatches>()
            .AddScoped<UndoRule, UndoAnsweredRows>()
            .AddScoped<UndoRule, UndoReturnedRows>()
            .AddLife<ExchangeDb, UpwardBatch>(UpwardBatchLife.Table)
            .Corrects<UpwardBatch>(it =>
                it.CorrectedBy("recheck").NotCorrected("批次的内容取自业务记录。请更正那条记录，变更会列入下一批。").WithdrawnBy("drop")
            )
            .AddLife<ExchangeDb, ReturnedRow>(ReturnedRowLife.Table)
            .Corrects<ReturnedRow>(it => it.CorrectedBy("mend").WithdrawnBy("waive"))
            .AddLife<ExchangeDb, Parcel>(Parcel.Life)
            .Corrects<Parcel>(it => it.NotCorrected("交换包由下级签名后发来，只能由它重新发送。").NotWithdrawn("收到的交换包按序号留存，缺一个就对不上。"))
            .AddAttachments<ExchangeDb>(Duty.ReportUpward, (db, file) => db.Set<Parcel>().Where(row => row.FileId == file));

    public static void MapUpward(this IEndpointRouteBuilder app)
    {
        var forms = app.MapGroup("/api/upward-forms").WithTags(Tag);
        forms.MapGet("/", ReadUpwardForms.All).Requires(Duty.ReadReports);
        forms.MapGet("/sheet", ReadUpwardForms.Sheet).Requires(Duty.ReadReports);
        forms.MapPost("/", AddUpwardForm.Handle).Requires(Duty.ReportUpward);
        forms.MapPost("/preview", AddUpwardForm.Preview).Requires(Duty.ReportUpward).WithSummary("添加之前看报表读成了什么");

        var batches = app.MapGroup("/api/upward-batches").WithTags(Tag);
        batches.MapPost("/", MakeUpwardBatch.Handle).Requires(Duty.ReportUpward);
        batches.MapLife(UpwardBatchLife.Table, ReadUpwardBatches.Register);
        batches.MapGet("/{id}/file", ReadUpwardBatches.Download).Requires(Duty.ReportUpward);
        batches.MapGet("/{id}/parcel", HandOutParcel.Handle).Requires(Duty.ReportUpward);
        batches.MapGet("/{id}/rows", ReadUpwardRows.OfBatch).Requires(Duty.ReadCases);

        var rows = app.MapGroup("/api/upward-rows").WithTags(Tag);
        rows.MapGet("/{id}", ReadUpwardRows.One).Requires(Duty.MendReturns);
        rows.MapPost("/{id}/supply", SupplyUpwardRow.Handle).Requires(Duty.MendReturns);

        var returned = app.MapGroup("/api/returned-rows").WithTags(Tag);
        returned.MapLife(ReturnedRowLife.Table, ListReturnedRows.Register);
        returned.MapGet("/of/{matterId}", ListReturnedRows.OfMatter).Requires(Duty.ReadReports);

        var parcels = app.MapGroup("/api/parcels").WithTags(Tag);
        parcels.MapPost("/", ReceiveParcel.Handle).Requires(Duty.ReportUpward);
        parcels.MapLife(Parcel.Life, ReadParcels.Register);
        parcels.MapGet("/{id}/rows", ReadParcels.Rows).Requires(Duty.ReportUpward);
        parcels.MapGet("/{id}/table", ReadParcels.Table).Requires(Duty.ReportUpward);
        parcels.MapGet("/{id}/receipt", ReadParcels.Receipt).Requires(Duty.ReportUpward);

        var senders = app.MapGroup("/api/parcel-senders").WithTags(Tag);
        senders.MapGet("/", KnowSender.All).Requires(Duty.ReadReports);
        senders.MapPost("/", KnowSender.Handle).Requires(Duty.ReportUpward);
        senders.MapDelete("/{id}", KnowSender.Forget).Requires(Duty.ReportUpward);
    }
}
