using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>盖章. Whatever fails, nothing is written: the approval stays and the keeper tries again.</summary>
internal sealed class ApplyStamp(PlatformDb db, StampRouting routing, Stamper stamper, PdfConverter converter) : EntityAction<StampRequest, EmptyRequest>
{
    public const int ConversionBatchSize = 20;

    public override async Task<Refusal?> Guard(StampRequest entity, UnitOfWork work) =>
        await CheckMayStamp(entity, work)
        ?? (
            (await stamper.LoadKeys((await db.FindSeal(entity, work.Cancellation))!, work.Cancellation))?.Both.Min(key => key.Certificate?.NotAfter) < work.Now
                ? Refusal.Of("certificate-expired", "印章的证书已经到期，请局领导在“签名密钥”中导入新证书。批准仍然有效，换证后再点击“盖章”即可。")
                : null
        );

    private async Task<Refusal?> CheckMayStamp(StampRequest entity, UnitOfWork work) =>
        await routing.CheckKeeper(entity, work)
        ?? await routing.CheckStillWanted(entity, work.Cancellation)
        ?? (
            await db.FindSeal(entity, work.Cancellation) is { State: OfficialSealState.InUse }
                ? null
                : Refusal.Of("seal-suspended", "印章已停用。批准仍然有效，请在局领导重新启用后盖章。")
        );

    public override async Task<Refusal?> Execute(StampRequest entity, EmptyRequest request, UnitOfWork work)
    {
        var (seal, paper) = ((await db.FindSeal(entity, work.Cancellation))!, (await db.FindPaper(entity.PaperId, work.Cancellation))!);
        var docx = (await db.Set<PaperFile>().AsNoTracking().SingleAsync(each => each.PaperId == paper.Id, work.Cancellation)).Docx;
        if (Stamper.Digest(docx) != paper.DocxSha256)
            return Refusal.Of("paper-damaged", "保存的文书与制作时的校验值不符，不能盖章。请系统管理员核验并从备份恢复。");
        if (!converter.IsCached(paper.DocxSha256))
            await ConvertWithNeighbours(entity, docx, work.Cancellation);
        if (!(await stamper.Stamp(seal, docx, $"{paper.Title}{paper.Number}", work.Cancellation)).Try(out var made, out var why))
            return Refusal.Of(why.Code, $"{Passages.WithFullStop(why.Message)}文书未盖章；批准仍然有效，解决后再点击“盖章”即可。");

        // A signing device takes seconds. Meanwhile the paper may have been cancelled, the seal suspended, or a second click completed.
        await db.LockDivision(entity.Division, work.Cancellation);
        if (await CheckMayStamp(entity, work) is { } lateRefusal)
            return lateRefusal;
        if ((await db.FindStamped([paper.Id], work.Cancellation)).Count > 0)
            return Refusal.Of("already-stamped", "该文书已经盖章，请刷新页面。");

        (entity.StampedBy, entity.StampedAt, entity.CertificateSerial) = (work.Caller.Name, made.At, made.Certificate.Serial);
        (entity.PdfSha256, entity.OfdSha256) = (Stamper.Digest(made.Pdf), Stamper.Digest(made.Ofd));
        entity.SealName = made.SealName;
        db.Add(
            new StampedFiles
            {
                Id = entity.Id,
                Pdf = made.Pdf,
                Ofd = made.Ofd,
            }
        );
        db.Add(
            new StampedPaper
            {
                Id = entity.Id,
                PaperId = paper.Id,
                SealId = seal.Id,
                SealName = entity.SealName,
                StampedAt = made.At,
                ApprovedByName = entity.ApprovedBy!,
                KeeperName = work.Caller.Name,
                PdfSha256 = entity.PdfSha256,
                OfdSha256 = entity.OfdSha256,
            }
        );
        work.Audit.Merge(
            new AuditRecord(work.Audit.Kind, paper.OwnerType, paper.OwnerId, work.Audit.Title)
                .AddEvidence("evidence.add", entity.PdfSha256, made.Pdf.Length)
                .AddEvidence("evidence.add", entity.OfdSha256, made.Ofd.Length)
        );
        work.AttachDigest(entity.PdfSha256)
            .AddEvidenceDetail(
                new
                {
                    entity.SealId,
                    entity.ApprovedById,
                    paper.DocxSha256,
                    entity.OfdSha256,
                    Certificate = made.Certificate.Sha256,
                    PdfCertificate = made.PdfCertificate.Sha256,
                }
            );
        return null;
    }

    // Starting LibreOffice costs as much as converting nine papers, and a keeper works through a list, so neighbouring papers are converted too. If this fails,
    // the paper is tried alone.
    private async Task ConvertWithNeighbours(StampRequest entity, byte[] docx, CancellationToken ct)
    {
        var approved = await db.Set<StampRequest>()
            .Where(each => each.State == StampRequestState.Approved && each.SealId == entity.SealId && each.Id != entity.Id)
            .Join(
                db.Set<Paper>(),
                each => each.PaperId,
                paper => paper.Id,
                (each, paper) =>
                    new
                    {
                        paper.Id,
                        paper.DocxSha256,
                        each.AskedAt,
                    }
            )
            .ToListAsync(ct);
        var nearest = approved
            .Where(each => !converter.IsCached(each.DocxSha256))
            .OrderBy(each => (each.AskedAt - entity.AskedAt).Duration())
            .Take(ConversionBatchSize - 1)
            .Select(each => each.Id)
            .ToList();
        if (nearest.Count == 0)
            return;
        var others = await db.Set<PaperFile>().Where(file => nearest.Contains(file.PaperId)).Select(file => file.Docx).ToListAsync(ct);
        await converter.Convert([docx, .. others], ct);
    }
}
