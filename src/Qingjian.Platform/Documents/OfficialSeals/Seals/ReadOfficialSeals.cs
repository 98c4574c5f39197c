using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>The list of seals, and what the page of one shows beside its row.</summary>
internal static class ReadOfficialSeals
{
    internal sealed record Row(
        string Id,
        string Division,
        string Name,
        string AgencyName,
        string? Registration,
        int Millimetres,
        string KeyId,
        IReadOnlyList<NamedOfficial> Keepers,
        IReadOnlyList<NamedOfficial> Approvers,
        OfficialSealState State,
        DateTimeOffset? EnabledAt,
        DateTimeOffset? TriedAt,
        string? PdfKeyId
    );

    /// <param name="Picture">PNG; only for its keepers and the heads.</param>
    /// <param name="Issued">Null for a seal that was made here from a picture.</param>
    internal sealed record Condition(
        string? KeyName,
        CertificateView? Certificate,
        IReadOnlyList<string> Warnings,
        byte[]? Picture,
        string? PdfKeyName,
        CertificateView? PdfCertificate,
        IssuedSealView? Issued
    );

    public static readonly ListDefinition<OfficialSeal, Row> Definition = new("电子印章", Permission.ReadCases, seal => seal.MadeAt)
    {
        ["name"] = new("印章名称", 32),
        ["state"] = new("状态"),
        ["agencyName"] = new("所属机关", 26),
        ["keptBy"] = new("保管人", row => PaperReaders.JoinNames(row.Keepers), 18),
        ["approvedBy"] = new("用印审批人", row => PaperReaders.JoinNames(row.Approvers), 18),
        ["enabledAt"] = new("启用时间") { EmptyText = "未启用" },
    };

    public static async Task<Outcome<Condition>> ReadCondition(string id, PlatformDb db, Stamper stamper, SealWarnings warnings, CancellationToken ct)
    {
        if (await Find(db, id, ct) is not { } seal)
            return Refusal.NotFound;
        var keys = await stamper.LoadKeys(seal, ct);
        var picture = OfficialSealStateMachine.CheckInCharge(seal, db.Caller) is null ? seal.Picture : null;
        var texts = (await warnings.ListWarnings(seal, ct)).ConvertAll(each => each.Text);
        return new Condition(keys?.Ofd.Name, keys?.Ofd.Certificate, texts, picture, keys?.Pdf.Name, keys?.Pdf.Certificate, seal.GetIssuedSeal()?.View);
    }

    public static async Task<Outcome<FileContentHttpResult>> DownloadSample(string id, PlatformDb db, CancellationToken ct, bool ofd = false) =>
        await Find(db, id, ct) is { TriedAt: not null } seal
        && OfficialSealStateMachine.CheckInCharge(seal, db.Caller) is null
        && await db.Set<StampedFiles>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } files
            ? files.Download("电子印章样张", ofd)
            : Refusal.NotFound;

    private static Task<OfficialSeal?> Find(PlatformDb db, string id, CancellationToken ct) =>
        db.Set<OfficialSeal>().AsNoTracking().SingleOrDefaultAsync(seal => seal.Id == id, ct);
}
