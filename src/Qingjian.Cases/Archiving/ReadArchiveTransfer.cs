using System.IO.Compression;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Cases.Archiving;

/// <summary>The hand-over list: on the page, as a sheet, and in one zip with all its packages.</summary>
internal static class ReadArchiveTransfer
{
    internal sealed record Line(
        string VolumeId,
        string Number,
        string Title,
        ArchiveTerm Term,
        int Edition,
        int Pieces,
        int Pages,
        long Size,
        string Sha256,
        string? ReturnedFor
    );

    private static readonly SheetColumn<(int Index, Line Item)>[] Columns =
    [
        new("序号", row => row.Index + 1, 8),
        new("档号", row => row.Item.Number, 22),
        new("案件", row => row.Item.Title, 50),
        new("保管期限", row => row.Item.Term.InChinese(), 12),
        new("版次", row => row.Item.Edition, 8),
        new("件数", row => row.Item.Pieces, 8),
        new("页数", row => row.Item.Pages, 8),
        new("字节数", row => row.Item.Size, 14),
        new("档案包校验值（SHA-256）", row => row.Item.Sha256, 68),
        new("退回原因", row => row.Item.ReturnedFor, 24),
    ];

    public static void Map(RouteGroupBuilder transfers)
    {
        transfers.MapGet("/{id}/volumes", ListLines).Requires(Permission.ReadCases).WithSummary("移交清单上的案卷");
        transfers.MapGet("/{id}/sheet", DownloadSheet).Requires(Permission.ReadCases).WithSummary("下载移交清单");
        transfers
            .MapGet("/{id}/packages", DownloadPackages)
            .Requires(Permission.CloseCases)
            .WithSummary("下载移交清单和全部档案包")
            .Produces<string>(StatusCodes.Status200OK, "application/zip");
    }

    public static async Task<List<Line>> LoadLines(MattersDb db, string id, CancellationToken ct) =>
        (await LoadLinesWithFiles(db, id, ct)).ConvertAll(each => each.Line);

    private static async Task<List<(Line Line, string FileId)>> LoadLinesWithFiles(MattersDb db, string id, CancellationToken ct)
    {
        var rows = await (
            from line in db.Set<TransferredVolume>()
            where line.TransferId == id && db.Set<CaseVolume>().Any(volume => volume.Id == line.VolumeId)
            join edition in db.Set<VolumeEdition>() on line.EditionId equals edition.Id
            select new { edition, line.ReturnedFor }
        )
            .AsNoTracking()
            .ToListAsync(ct);
        return
        [
            .. from row in rows.OrderBy(row => row.edition.Number, StringComparer.Ordinal).ThenBy(row => row.edition.MadeAt)
            let it = row.edition
            select (new Line(it.VolumeId, it.Number, it.Title, it.Term, it.Ordinal, it.Pieces, it.Pages, it.Size, it.Sha256, row.ReturnedFor), it.FileId),
        ];
    }

    private static async Task<Outcome<List<Line>>> ListLines(string id, MattersDb db, CancellationToken ct) =>
        await Find(db, id, ct) is null ? Refusal.NotFound : await LoadLines(db, id, ct);

    private static async Task<Outcome<FileStreamHttpResult>> DownloadSheet(string id, MattersDb db, AuditTrail auditTrail, CancellationToken ct)
    {
        if (await Find(db, id, ct) is not { } transfer)
            return Refusal.NotFound;
        await auditTrail.Record(new AuditRecord("archive-transfer.sheet", "archive-transfer", id, $"下载移交清单 {transfer.Number}"), ct);
        return SheetExport.Answer("xlsx", BuildSheetHead(transfer), Columns, (await LoadLines(db, id, ct)).Index());
    }

    private static async Task<Outcome<PushStreamHttpResult>> DownloadPackages(string id, MattersDb db, FileStore files, AuditTrail auditTrail, HttpContext http)
    {
        var ct = http.RequestAborted;
        if (await Find(db, id, ct) is not { } transfer)
            return Refusal.NotFound;
        var listed = await LoadLinesWithFiles(db, id, ct);
        var fileById = (await files.FindNamed(listed.ConvertAll(each => each.FileId), ct)).ToDictionary(each => each.Id);
        await auditTrail.Record(new AuditRecord("archive-transfer.download", "archive-transfer", id, $"下载{transfer.Number}的全部档案包"), ct);
        return TypedResults.Stream(_ => WriteZip(), "application/zip", $"{transfer.Number}.zip");

        async Task WriteZip()
        {
            // The zip writes its small headers synchronously, which the response's own stream refuses.
            await using var zip = new ZipArchive(http.Response.BodyWriter.AsStream(leaveOpen: true), ZipArchiveMode.Create);
            using var sheet = new MemoryStream();
            SheetExport.WriteXlsx(sheet, BuildSheetHead(transfer), Columns, listed.Select(each => each.Line).Index());
            await AddZipEntry("移交清单.xlsx", new MemoryStream(sheet.ToArray()));
            foreach (var (at, (_, fileId)) in listed.Index().Where(each => each.Item.Line.ReturnedFor is null))
                await AddZipEntry(FormattableString.Invariant($"{at + 1:000} {fileById[fileId].Name}"), files.Open(fileById[fileId]));

            async Task AddZipEntry(string name, Stream content)
            {
                await using (content)
                await using (var member = await zip.CreateEntry(name, CompressionLevel.NoCompression).OpenAsync(ct))
                    await content.CopyToAsync(member, ct);
            }
        }
    }

    private static SheetHead BuildSheetHead(ArchiveTransfer transfer) =>
        new(
            $"电子档案移交清单 {transfer.Number}",
            $"接收单位：{transfer.Archive}；共{transfer.Volumes}卷；"
                + (transfer.ReceivedOn is { } day ? $"{transfer.Receiver}于{BeijingTime.InChinese(day)}签收" : transfer.State.InChinese()),
            transfer.ByName,
            transfer.MadeAt
        );

    private static Task<ArchiveTransfer?> Find(MattersDb db, string id, CancellationToken ct) =>
        db.Set<ArchiveTransfer>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct);
}
