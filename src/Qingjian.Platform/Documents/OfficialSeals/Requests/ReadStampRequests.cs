using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>用印登记簿, and the stamping progress of individual papers.</summary>
internal static class ReadStampRequests
{
    private const int MaxPapers = 200;

    internal sealed record Row(
        string Id,
        string Division,
        string PaperId,
        string Title,
        string? Number,
        string? Addressee,
        string SealName,
        StampRequestState State,
        string? Waiting,
        string AskedBy,
        DateTimeOffset AskedAt,
        string? ApprovedBy,
        DateTimeOffset? ApprovedAt,
        string? StampedBy,
        DateTimeOffset? StampedAt,
        string? CertificateSerial,
        string? PdfSha256,
        string? OfdSha256,
        string? Reason
    );

    /// <summary>A paper that has a place for the seal.</summary>
    /// <param name="Request">The request that is open or has stamped the paper.</param>
    internal sealed record OfPaper(string PaperId, Row? Request, bool MayAsk);

    public static readonly ListDefinition<StampRequest, Row> Definition = new("用印登记簿", Permission.ReadCases, each => each.AskedAt)
    {
        ToRows = View,
        SearchNumbers = [each => each.Number, each => each.CertificateSerial],
        ["title"] = new("文书", 24),
        ["number"] = new("文号", 22) { EmptyText = "不编号" },
        ["addressee"] = new("发往", 22) { EmptyText = "见文书" },
        ["state"] = new("状态"),
        ["waiting"] = new("待办人", 20) { EmptyText = "已结束" },
        ["askedBy"] = new("申请人", 9),
        ["approvedBy"] = new("批准人", 9) { EmptyText = "未批准" },
        ["stampedBy"] = new("盖章人", 9) { EmptyText = "未盖章" },
        ["stampedAt"] = new("盖章时间") { EmptyText = "未盖章" },
        ["askedAt"] = new("申请时间") { Hidden = true },
        ["approvedAt"] = new("批准时间") { EmptyText = "未批准", Hidden = true },
        ["sealName"] = new("印章", 30) { Hidden = true },
        ["certificateSerial"] = new("证书序列号", 30) { EmptyText = "未盖章", Hidden = true },
        ["pdfSha256"] = new("PDF 校验值", 40) { EmptyText = "未盖章", Hidden = true },
        ["ofdSha256"] = new("OFD 校验值", 40) { EmptyText = "未盖章", Hidden = true },
        ["reason"] = new("退回或作废的理由", 30) { EmptyText = "无", Hidden = true },
    };

    public static Row View(StampRequest it) =>
        new(
            it.Id,
            it.Division,
            it.PaperId,
            it.Title,
            it.Number,
            it.Addressee,
            it.SealName,
            it.State,
            it.DescribeWaiting(),
            it.AskedBy,
            it.AskedAt,
            it.ApprovedBy,
            it.ApprovedAt,
            it.StampedBy,
            it.StampedAt,
            it.CertificateSerial,
            it.PdfSha256,
            it.OfdSha256,
            it.Reason
        );

    /// <param name="ids">Comma-separated ids of papers.</param>
    public static async Task<Ok<List<OfPaper>>> ListForPapers(PlatformDb db, IArchivedPapers archive, CancellationToken ct, string ids = "")
    {
        List<string> paperIds = [.. ids.Split(',').Take(MaxPapers)];
        var papers = await db.Set<Paper>().AsNoTracking().Where(paper => paperIds.Contains(paper.Id)).OrderBy(paper => paper.Id).ToListAsync(ct);
        var requests = await db.Set<StampRequest>()
            .AsNoTracking()
            .Where(each => paperIds.Contains(each.PaperId) && each.State != StampRequestState.Dropped && each.State != StampRequestState.Annulled)
            .ToDictionaryAsync(each => each.PaperId, View, ct);
        var found = new List<OfPaper>();
        foreach (var paper in papers.Where(AskForStamp.TakesSeal))
        {
            var request = requests.GetValueOrDefault(paper.Id);
            var mayRequest = request is null && PaperReaders.WorksOn(paper, db.Caller) && await db.FindSeal(paper, ct) is not null;
            found.Add(new(paper.Id, request, mayRequest && await db.FindObsoleteReason(paper, ct) is null && !await archive.IsArchived(paper, ct)));
        }
        return TypedResults.Ok(found);
    }

    public static async Task<Outcome<List<NamedOfficial>>> ListReaders(string id, PlatformDb db, PaperReaders readers, CancellationToken ct) =>
        await db.FindPaper(id, ct) is { } paper && PaperReaders.WorksOn(paper, db.Caller) ? await readers.ListReaders(paper, _ => true, ct) : Refusal.NotFound;
}
