using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Documents.Signing.Keys;
using Qingjian.Platform.Documents.Stamping;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>What the head of an agency enters about its seal.</summary>
/// <param name="PictureFileId">A scan or the picture that the maker of the seal gave.</param>
/// <param name="Draw">The program draws the picture. With neither, the present picture stays.</param>
/// <param name="LowerLine">Words below the star of a drawn picture, e.g. 行政执法专用章.</param>
/// <param name="PdfKeyId">The key for the PDF. If it is left out, the present one stays; a seal without one signs both files with its first key.</param>
/// <param name="IssuedFile">The seal as its maker issued it, which gives name, picture and size. A new picture without it makes the seal a self-made
/// one.</param>
internal sealed record OfficialSealFields(
    [FormField("印章名称", MaxLength = 60)] string Name,
    [FormField("签名密钥")] string KeyId,
    [FormField("保管人")] IReadOnlyList<string> KeeperIds,
    [FormField("用印审批人")] IReadOnlyList<string> ApproverIds,
    [FormField("直径（毫米）", Min = 30, Max = 50)] int Millimetres = 42,
    string? PictureFileId = null,
    bool Draw = false,
    [FormField("下排文字", Optional = true, MaxLength = 12)] string? LowerLine = null,
    [FormField("备案情况", Optional = true)] string? Registration = null,
    string? PdfKeyId = null,
    byte[]? IssuedFile = null
);

/// <summary>Checks what was entered and puts it on the seal.</summary>
internal sealed class OfficialSealForm(PlatformDb db, PaperReaders readers, SigningKeys keys, FileStore files, SealDrawing drawing, Stamper stamper)
{
    private const int MaxPictureBytes = 10 << 20;

    /// <summary>The line of the history that says who is responsible from now on.</summary>
    public static string DescribePeople(OfficialSeal seal) => $"保管人{PaperReaders.JoinNames(seal.Keepers)}，审批人{PaperReaders.JoinNames(seal.Approvers)}";

    public static object BuildEvidenceDetail(OfficialSeal seal) =>
        new
        {
            seal.Name,
            seal.KeyId,
            seal.PdfKeyId,
            seal.Keepers,
            seal.Approvers,
            seal.Registration,
            Picture = Stamper.Digest(seal.Picture),
            Issued = seal.IssuedFile is null ? null : Stamper.Digest(seal.IssuedFile),
        };

    public async Task<Refusal?> Fill(OfficialSeal seal, OfficialSealFields fields, CancellationToken ct)
    {
        if (FormFields.Validate(fields) is { } invalid)
            return invalid;
        var staff = await readers.ListInDivision(seal.Division, ct);
        foreach (var (field, ids) in new[] { ("keeperIds", fields.KeeperIds), ("approverIds", fields.ApproverIds) })
            if (ids.Except(staff.Select(each => each.Id)).Any())
                return Refusal.OfField("seal-person", field, "所选人员中有人已经离岗、账号已停用，或岗位的管辖范围未覆盖使用该印章的全部地区。请重新选择。");
        if (fields.KeeperIds.Intersect(fields.ApproverIds).Any())
            return Refusal.OfField("seal-same-person", "keeperIds", "批准用印的人不能同时保管印章，请另选保管人。");
        // Only what changes is checked, so that the people can be changed whatever state the keys and the issued seal are in.
        var pdfKeyId = fields.PdfKeyId ?? seal.PdfKeyId ?? fields.KeyId;
        var keysChanged = (fields.KeyId, pdfKeyId) != (seal.KeyId, seal.PdfKeyId ?? seal.KeyId);
        if (keysChanged && await CheckKeys(seal, fields.KeyId, pdfKeyId, ct) is { } wrongKey)
            return wrongKey;
        var issued = fields is { Draw: false, PictureFileId: null } ? seal.GetIssuedSeal() : null;
        if (fields.IssuedFile is { } file && !IssuedSeal.Read(file).Try(out issued, out var unread))
            return Refusal.OfField(unread.Code, "issuedFile", unread.Message);
        var sealFileChanged = issued?.File != seal.IssuedFile;
        if (issued is not null && (sealFileChanged || fields.KeyId != seal.KeyId) && await stamper.CheckIssuedSeal(issued, fields.KeyId, ct) is { } unusable)
            return Refusal.OfField(unusable.Code, sealFileChanged ? "issuedFile" : "keyId", unusable.Message);
        if (!(await (issued is null ? ResolvePicture(seal, fields, ct) : ResolveIssuedPicture(seal, issued, fields, ct))).Try(out var picture, out var why))
            return Refusal.OfField(why.Code, "pictureFileId", why.Message);

        if (keysChanged || sealFileChanged || picture.Millimetres != seal.Millimetres || !picture.Png.SequenceEqual(seal.Picture))
            seal.TriedAt = null;
        (seal.KeyId, seal.PdfKeyId) = (fields.KeyId, pdfKeyId == fields.KeyId ? null : pdfKeyId);
        (seal.Name, seal.IssuedFile) = (issued?.View.Name ?? UserInput.Line(fields.Name), issued?.File);
        (seal.Picture, seal.Millimetres) = (picture.Png, picture.Millimetres);
        seal.Registration = UserInput.Line(fields.Registration) is { Length: > 0 } registration ? registration : null;
        seal.Keepers = staff.FindAll(each => fields.KeeperIds.Contains(each.Id));
        seal.Approvers = staff.FindAll(each => fields.ApproverIds.Contains(each.Id));
        return null;
    }

    private async Task<Refusal?> CheckKeys(OfficialSeal seal, string ofdId, string pdfId, CancellationToken ct)
    {
        var offered = await keys.List(ct);
        foreach (var (field, id) in new[] { ("keyId", ofdId), ("pdfKeyId", pdfId) })
            if (id.Length == 0 || (id != seal.KeyId && id != seal.PdfKeyId && !offered.Any(key => key.Id == id && !key.Retired)))
                return Refusal.OfField("seal-key", field, "未找到该签名密钥，或该密钥已停用。请在“签名密钥”中添加后再选。");
        return SealKeys.Rules.FindFirstRefusal(new SealKeys((await keys.Find(ofdId, ct))!, (await keys.Find(pdfId, ct))!));
    }

    private async Task<Outcome<SealPicture>> ResolveIssuedPicture(OfficialSeal seal, IssuedSeal issued, OfficialSealFields fields, CancellationToken ct)
    {
        if (fields.IssuedFile is null)
            return new SealPicture(seal.Picture, seal.Millimetres);
        var millimetres = SealPicture.HasSize(issued) ? issued.Width : fields.Millimetres;
        if (SealPicture.FromIssuedSeal(issued, millimetres) is { } embeddedPicture)
            return embeddedPicture;
        if (fields.PictureFileId is null)
            return Refusal.Of("seal-picture-needed", "印章文件中的图样不能直接印到 PDF 上。请再上传同一枚印章的 PNG 或 JPG 图片。");
        return await ResolvePicture(seal, fields with { Draw = false, Millimetres = millimetres }, ct);
    }

    private async Task<Outcome<SealPicture>> ResolvePicture(OfficialSeal seal, OfficialSealFields fields, CancellationToken ct)
    {
        if (fields.Draw)
            return await drawing.Draw(seal.AgencyName, UserInput.Line(fields.LowerLine) is { Length: > 0 } lower ? lower : null, fields.Millimetres, ct);
        if (fields.PictureFileId is not { } id)
            return seal.Picture.Length > 0 ? new SealPicture(seal.Picture, fields.Millimetres) : Refusal.Of("required", "请上传印章图样，或选择由系统绘制。");
        if (await files.Find([id], ct) is not [{ Size: <= MaxPictureBytes } file] || !db.Caller.Is(file.By))
            return Refusal.Of("no-file", $"请重新上传印章图样，图片不超过 {MaxPictureBytes >> 20} MB。");
        await using var content = files.Open(file);
        var bytes = new byte[file.Size];
        await content.ReadExactlyAsync(bytes, ct);
        return SealScan.Read(bytes, fields.Millimetres);
    }
}
