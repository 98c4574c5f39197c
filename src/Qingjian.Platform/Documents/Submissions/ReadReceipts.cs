using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Platform.Documents.Submissions;

/// <summary>Receipts: for the enterprise its own, for officers those of their area.</summary>
internal static class ReadReceipts
{
    internal sealed record Row(string Id, string Number, string? EnterpriseId, string Title, DateTimeOffset At, string SignedBy, string? FilledBy);

    /// <param name="CheckAddress">Where anybody can have it checked.</param>
    internal sealed record View(Row Receipt, ReadPaper.PaperSheet Sheet, string ContentSha256, string? CheckAddress);

    private static readonly ListDefinition<Receipt, Row> Definition = new(
        "报送回执",
        Permission.ReadOrders,
        ("receipt.export", "list", "receipts"),
        (PlatformDb db) => db.Set<Receipt>().AsNoTracking()
    )
    {
        Topic = "submissions",
        SearchNumbers = [r => r.Number],
        SearchTexts = [r => r.Title],
        DivisionOf = r => r.Division,
        At = r => r.At,
        Sort = "-at",
        Tabs = new() { { "direct", "直接报送", r => r.FilledBy == null }, { "signed", "代填后签署", r => r.FilledBy != null } },
        ["number"] = new("回执号", 29),
        ["title"] = new("事项", 50),
        ["at"] = new("收到时间"),
        ["signedBy"] = new("签署人", 14),
        ["filledBy"] = new("填报人", r => r.FilledBy ?? r.SignedBy, 14),
    };

    public static void Map(RouteGroupBuilder receipts)
    {
        Definition.Map(receipts);
        receipts.MapGet("/{id}", Read).Requires(Permission.ReadOrders).WithSummary("报送回执详情");
        receipts.MapGet("/{id}/docx", DownloadDocx).Requires(Permission.ReadOrders).WithSummary("下载报送回执（Word）");
    }

    private static async Task<Outcome<View>> Read(string id, PlatformDb db, PublicSite site, CancellationToken ct) =>
        await Find(id, db, ct) is { } receipt
            ? new View(
                new(receipt.Id, receipt.Number, receipt.EnterpriseId, receipt.Title, receipt.At, receipt.SignedBy, receipt.FilledBy),
                ReadPaper.PaperSheet.Of(PaperContent.FromJson(receipt.Content)),
                receipt.ContentSha256,
                site.AddressOnScreen(PublicSite.CheckPath(receipt.Number, receipt.ContentSha256))
            )
            : Refusal.NotFound;

    // The DOCX is generated on request. What counts is the text, whose digest is in the check code.
    private static async Task<Outcome<FileContentHttpResult>> DownloadDocx(string id, PlatformDb db, PublicSite site, CancellationToken ct) =>
        await Find(id, db, ct) is { } receipt
            ? TypedResults.File(
                PaperWriter.Write(
                    PaperContent.FromJson(receipt.Content),
                    PaperLook.Official,
                    receipt.At,
                    site.CheckAddress(receipt.Number, receipt.ContentSha256)
                ),
                "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
                $"报送回执 {receipt.Number}.docx"
            )
            : Refusal.NotFound;

    private static Task<Receipt?> Find(string id, PlatformDb db, CancellationToken ct) =>
        db.Set<Receipt>().AsNoTracking().FirstOrDefaultAsync(r => r.Id == id, ct);
}

/// <summary>Finds a receipt by its check code.</summary>
internal sealed class IssuedReceipts(PlatformDb db) : ICheckCodeSource
{
    public async Task<Issued?> Find(string digest, string? number, CancellationToken ct)
    {
        var found = db.Set<Receipt>().IgnoreQueryFilters().AsNoTracking().WithCheckCode(digest).Where(r => r.Number == number);
        return await found.FirstOrDefaultAsync(ct) is { } receipt
            ? new(
                receipt.Id,
                "报送回执",
                receipt.Number,
                PaperContent.FromJson(receipt.Content).Agency,
                Vocabulary.BeijingTime.DayOf(receipt.At),
                receipt.ContentSha256,
                IsDocx: false,
                Cancelled: false
            )
            : null;
    }
}
