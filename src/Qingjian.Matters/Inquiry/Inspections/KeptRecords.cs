using System.Text.Json.Nodes;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Checks that each sealed record has the text entered in the evidence log, and that its row and photos, from which pages and prints are made, still
/// match that text. Also checks that each photo and amendment has its log entry.</summary>
internal sealed class KeptRecords(MattersDb db) : IKeptEvidence
{
    private const string PhotoPath = "record.photos.";

    public async Task Check(RowCheck check, CancellationToken ct)
    {
        // Records are checked one by one, so that an unreadable row is reported and the others are still checked.
        foreach (var id in await db.Inspections.Where(r => r.SealedAt != null || r.SealedText != null).Select(r => r.Id).ToListAsync(ct))
        {
            try
            {
                await CheckSealedRecord(check, id, ct);
            }
            catch (Exception fault) when (RowCheck.IsDamage(fault))
            {
                check.Add(new IntegrityFault($"matters_inspection/{id}", $"inspection/{id}", "笔录或其照片无法读取"));
            }
        }
        await check.CheckEachRow(
            "matters_inspection_photo",
            db.Set<InspectionPhoto>().OrderBy(photo => photo.Id),
            photo => photo.Id,
            (photo, place) => check.CheckEntered(place, $"inspection/{photo.InspectionId}", "照片", photo.Sha256, photo.FileId, ct),
            ct
        );
        await check.CheckEachRow(
            "matters_inspection_amendment",
            from amendment in db.Set<InspectionAmendment>()
            from paper in db.Set<Paper>().Where(each => each.Id == amendment.PaperId).DefaultIfEmpty()
            orderby amendment.Id
            select new { Row = amendment, Paper = (string?)paper.Content },
            each => each.Row.Id,
            (each, place) => CheckAmendment(check, each.Row, each.Paper, place, ct),
            ct
        );
    }

    private async Task CheckSealedRecord(RowCheck check, string id, CancellationToken ct)
    {
        var (place, subject) = ($"matters_inspection/{id}", $"inspection/{id}");
        var record = await db.Inspections.AsNoTracking().SingleAsync(r => r.Id == id, ct);
        await check.CheckEntered(place, subject, "封存的笔录", record.Sha256, id, ct);
        if (!check.CheckDigest(place, subject, "封存的笔录", Encoding.UTF8.GetBytes(record.SealedText ?? ""), record.Sha256))
            return;
        var photos = await db.Set<InspectionPhoto>().AsNoTracking().Where(photo => photo.InspectionId == id).ToListAsync(ct);
        // The row is read with any quoted informant masked, so the sealed text is masked too.
        var sealedJson = JsonNode.Parse(StoredQuotes.HideInJson(record.SealedText!))!;
        foreach (var path in RowCheck.FindDifferences(sealedJson, JsonNode.Parse(StoredQuotes.HideInJson(RecordText.SerialiseSealed(record, photos)))))
            check.Add(
                path.StartsWith(PhotoPath, StringComparison.Ordinal)
                && path[PhotoPath.Length..].Split('.') is [var at, var field]
                && int.TryParse(at, out var index)
                    ? new IntegrityFault(
                        $"matters_inspection_photo/{sealedJson["record"]!["photos"]![index]!["id"]}",
                        subject,
                        $"照片与封存的笔录不同：{field}"
                    )
                    : new IntegrityFault(place, subject, $"笔录与封存时不同：{path}")
            );
    }

    // An amendment's digest covers a more precise time than the row stores, so its text is compared with the paper that was issued with it instead.
    private static Task CheckAmendment(RowCheck check, InspectionAmendment amendment, string? paper, string place, CancellationToken ct)
    {
        var subject = $"inspection/{amendment.InspectionId}";
        if (paper is not null)
        {
            var printed = PaperContent.FromJson(paper).Blocks.OfType<Paragraph>().Select(paragraph => paragraph.Text).ToList();
            if (
                !new[] { Passages.WithFullStop(amendment.Text), Passages.WithFullStop(amendment.Reason), amendment.ByName }.All(text =>
                    printed.Exists(line => line.Contains(text, StringComparison.Ordinal))
                )
            )
                check.Add(new IntegrityFault(place, subject, "补正内容与补正书不同"));
        }
        return check.CheckEntered(place, subject, "补正", amendment.Sha256, amendment.InspectionId, ct);
    }
}
