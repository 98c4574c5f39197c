using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Exchange.Batches;

/// <summary>制成交换包: sends the batch as the next parcel of its bureau and form, for an installation on another network. The manifest is entered in the evidence
/// log.</summary>
internal sealed class PackUpwardBatch(ExchangeDb db, FileStore files) : SendUpwardBatch(db)
{
    public override async Task<Refusal?> Execute(UpwardBatch entity, EmptyRequest request, UnitOfWork work)
    {
        if (!(await BatchTable.Load(entity, Db, work.Cancellation)).Try(out var table, out var why))
            return why;
        var previous = await Db
            .Batches.Where(one => one.Division == entity.Division && one.FormName == entity.FormName && one.ParcelNumber != null)
            .OrderByDescending(one => one.ParcelNumber)
            .Select(one => new { one.ParcelNumber, one.ManifestSha256 })
            .FirstOrDefaultAsync(work.Cancellation);
        var attached = (await Db.ListAttachments(entity, files, work.Cancellation)).Select(
            (each, at) => new ManifestFile(Manifest.AttachmentName(at), each.File.Sha256, each.File.Size, 0) { Row = each.Row, Title = each.File.Name }
        );
        var (form, number) = (entity.Form, (previous?.ParcelNumber ?? 0) + 1);
        var manifest = new Manifest(
            Manifest.CurrentFormat,
            entity.Division,
            form.Name,
            form.Subject,
            form.KnownBy,
            number,
            previous?.ManifestSha256,
            entity.Number,
            work.Now.ToOffset(BeijingTime.Offset),
            [ManifestFile.Of(Manifest.RowsFileName, table.ToCsv(byCodes: false), entity.Count), .. attached]
        )
        {
            To = form.Partner?.Area,
        }.ToBytes();
        (entity.ParcelNumber, entity.Manifest, entity.ManifestSha256) = (number, Encoding.UTF8.GetString(manifest), Attestations.Enter(work.Audit, manifest));
        work.AddHistory($"制成第{number}号交换包").AttachDigest(entity.ManifestSha256);
        return await base.Execute(entity, request, work);
    }
}
