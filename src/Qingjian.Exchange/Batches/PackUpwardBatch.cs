using Qingjian.Platform.EvidenceLog;

namespace Qingjian.Exchange.Batches;

/// <summary>制成交换包: the batch leaves as the next parcel of its bureau in its form, for a house on another network.
/// Its manifest enters the evidence log.</summary>
internal sealed class PackUpwardBatch(ExchangeDb db, FileStore files) : SendUpwardBatch(db)
{
    public override async Task<Refusal?> Do(UpwardBatch thing, Plain ask, Work work)
    {
        if (!(await BatchTable.Of(thing, Db, work.Cancellation)).Try(out var table, out var why))
            return why;
        var previous = await Db
            .Batches.Where(one => one.Division == thing.Division && one.FormName == thing.FormName && one.ParcelNumber != null)
            .OrderByDescending(one => one.ParcelNumber)
            .Select(one => new { one.ParcelNumber, one.ManifestSha256 })
            .FirstOrDefaultAsync(work.Cancellation);
        var attached = (await Db.Attached(thing, files, work.Cancellation)).Select(
            (each, at) => new ManifestFile(Manifest.Attachment(at), each.File.Sha256, each.File.Size, 0) { Row = each.Row, Title = each.File.Name }
        );
        var (form, number) = (thing.Form, (previous?.ParcelNumber ?? 0) + 1);
        var manifest = new Manifest(
            Manifest.Present,
            thing.Division,
            form.Name,
            form.Subject,
            form.KnownBy,
            number,
            previous?.ManifestSha256,
            thing.Number,
            work.Now.ToOffset(BeijingTime.Offset),
            [ManifestFile.Of(Manifest.Rows, table.Csv(byCodes: false), thing.Count), .. attached]
        )
        {
            To = form.Partner?.Area,
        }.ToBytes();
        (thing.ParcelNumber, thing.Manifest, thing.ManifestSha256) = (number, Encoding.UTF8.GetString(manifest), Attestations.Enter(work.Act, manifest));
        work.Say($"制成第{number}号交换包").Fixed(thing.ManifestSha256);
        return await base.Do(thing, ask, work);
    }
}
