using Qingjian.Exchange.Batches;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Exchange.Parcels;

/// <summary>Downloads the parcel of a batch. It can be downloaded again if a disk is lost; only its checkpoint may then be newer.</summary>
internal static class HandOutParcel
{
    public static async Task<Outcome<FileContentHttpResult>> Handle(
        [ById<ExchangeDb>] UpwardBatch batch,
        ExchangeDb db,
        Attestations attestations,
        FileStore files,
        AuditTrail auditTrail,
        CancellationToken ct
    )
    {
        if (batch is not { Manifest: { } manifest, ManifestSha256: { } digest })
            return Refusal.Of("not-packed", "该批次尚未制成交换包。");
        if (
            !(await BatchTable.Load(batch, db, ct)).Try(out var table, out var why)
            || !(await attestations.Attest(new(UpwardBatchStateMachine.Type, batch.Id), digest, ct)).Try(out var attestation, out why)
        )
            return why;
        await auditTrail.Record(
            new AuditRecord("upward-batch.export", UpwardBatchStateMachine.Type, batch.Id, $"下载{batch.Number}的交换包 {batch.Count} 条"),
            ct
        );
        var zip = new ParcelZip(Encoding.UTF8.GetBytes(manifest), table.ToCsv(byCodes: false), attestation)
        {
            Attached = (await db.ListAttachments(batch, files, ct)).ConvertAll(each =>
            {
                using var content = files.Open(each.File);
                var bytes = new byte[each.File.Size];
                content.ReadExactly(bytes);
                return bytes;
            }),
        };
        return TypedResults.File(zip.ToBytes(), "application/zip", $"{batch.Division}-{batch.FormName}-第{batch.ParcelNumber}号.zip");
    }
}
