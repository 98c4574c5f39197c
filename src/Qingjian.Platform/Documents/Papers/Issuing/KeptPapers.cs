using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Checks that each paper is the file that was entered into the evidence log, and has the text and number that it was issued with.</summary>
internal sealed class KeptPapers(PlatformDb db) : IKeptEvidence
{
    public async Task Check(RowCheck check, CancellationToken ct)
    {
        // Papers are loaded one by one, so that one that does not decrypt is reported and the others are still checked.
        foreach (
            var paper in await db.Set<Paper>()
                .OrderBy(each => each.Id)
                .Select(each => new
                {
                    each.Id,
                    each.OwnerType,
                    each.OwnerId,
                })
                .ToListAsync(ct)
        )
        {
            var (place, subject) = ($"platform_paper/{paper.Id}", $"{paper.OwnerType}/{paper.OwnerId}");
            check.Rows++;
            try
            {
                await CheckOnePaper(check, paper.Id, place, subject, ct);
            }
            catch (Exception fault) when (RowCheck.IsDamage(fault))
            {
                check.Add(new IntegrityFault(place, subject, "文书正文或者文书文件读不出来"));
            }
        }
    }

    private async Task CheckOnePaper(RowCheck check, string id, string place, string subject, CancellationToken ct)
    {
        var paper = await db.Set<Paper>().AsNoTracking().SingleAsync(each => each.Id == id, ct);
        if (
            check.CheckDigest(place, subject, "文书正文", Encoding.UTF8.GetBytes(paper.Content), paper.ContentSha256)
            && PaperContent.FromJson(paper.Content).Number != paper.Number
        )
            check.Add(new IntegrityFault(place, subject, "文号与文书正文中的不同"));
        var file = await db.Set<PaperFile>().AsNoTracking().SingleOrDefaultAsync(each => each.PaperId == id, ct);
        check.CheckDigest(place, subject, "文书文件", file?.Docx, paper.DocxSha256);
        await check.CheckEntered(place, subject, "文书文件", paper.DocxSha256, paper.OwnerId, ct);
        if (!(await db.FindStamped([id], ct)).TryGetValue(id, out var stamped))
            return;
        var files = await db.Set<StampedFiles>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == stamped.Id, ct);
        foreach (var (what, bytes, digest) in new[] { ("盖章的 PDF 文件", files?.Pdf, stamped.PdfSha256), ("盖章的 OFD 文件", files?.Ofd, stamped.OfdSha256) })
        {
            check.CheckDigest(place, subject, what, bytes, digest);
            await check.CheckEntered(place, subject, what, digest, paper.OwnerId, ct);
        }
    }
}
