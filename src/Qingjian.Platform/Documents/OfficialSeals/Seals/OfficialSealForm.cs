using Qingjian.Platform.Edge;
using Qingjian.Platform.Files;
using Qingjian.Platform.Signing;
using Qingjian.Platform.Stamping;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.OfficialSeals;

/// <summary>What the head of an agency enters about its seal.</summary>
/// <param name="PictureFileId">A scan or the picture that the maker of the seal gave.</param>
/// <param name="Draw">The program draws the picture. With neither, the present picture stays.</param>
/// <param name="LowerLine">Words below the star of a drawn picture, e.g. 行政执法专用章.</param>
internal sealed record OfficialSealFields(
    [Asks("印章名称", Most = 60)] string Name,
    [Asks("签名密钥")] string KeyId,
    [Asks("保管人")] IReadOnlyList<string> KeeperIds,
    [Asks("用印审批人")] IReadOnlyList<string> ApproverIds,
    [Asks("直径（毫米）", From = 30, To = 50)] int Millimetres = 42,
    string? PictureFileId = null,
    bool Draw = false,
    [Asks("下排文字", Optional = true, Most = 12)] string? LowerLine = null,
    [Asks("备案情况", Optional = true)] string? Registration = null
);

/// <summary>Checks what was entered and puts it on the seal.</summary>
internal sealed class OfficialSealForm(PlatformDb db, PaperReaders readers, SigningKeys keys, FileStore files, SealDrawing drawing)
{
    private const int LargestPicture = 10 << 20;

    /// <summary>The line of the history that says who is responsible from now on.</summary>
    public static string People(OfficialSeal seal) => $"保管人{PaperReaders.Names(seal.Keepers)}，审批人{PaperReaders.Names(seal.Approvers)}";

    public static object Detail(OfficialSeal seal) =>
        new
        {
            seal.Name,
            seal.KeyId,
            seal.Keepers,
            seal.Approvers,
            seal.Registration,
            Picture = Stamper.Digest(seal.Picture),
        };

    public async Task<Refusal?> Fill(OfficialSeal seal, OfficialSealFields fields, CancellationToken stop)
    {
        if (AskedFields.Fault(fields) is { } unfit)
            return unfit;
        var staff = await readers.In(seal.Division, stop);
        foreach (var (field, ids) in new[] { ("keeperIds", fields.KeeperIds), ("approverIds", fields.ApproverIds) })
            if (ids.Except(staff.Select(each => each.Id)).Any())
                return Refusal.OfField("seal-person", field, "所选人员中有人已经离岗、账号已停用，或者岗位管不到用这枚印章的全部地区。请重新选择。");
        if (fields.KeeperIds.Intersect(fields.ApproverIds).Any())
            return Refusal.OfField("seal-same-person", "keeperIds", "批准用印的人不能同时保管印章，请另选保管人。");
        if (fields.KeyId != seal.KeyId && !(await keys.List(stop)).Any(key => key.Id == fields.KeyId && !key.Retired))
            return Refusal.OfField("seal-key", "keyId", "没有找到这把签名密钥，或者它已停用。请在“签名密钥”中添加后再选。");
        if (!(await Picture(seal, fields, stop)).Try(out var picture, out var why))
            return Refusal.OfField(why.Code, "pictureFileId", why.Message);

        if (fields.KeyId != seal.KeyId || picture.Millimetres != seal.Millimetres || !picture.Png.SequenceEqual(seal.Picture))
            seal.TriedAt = null;
        (seal.Name, seal.KeyId, seal.Picture, seal.Millimetres) = (Typed.Line(fields.Name), fields.KeyId, picture.Png, picture.Millimetres);
        seal.Registration = Typed.Line(fields.Registration) is { Length: > 0 } recorded ? recorded : null;
        seal.Keepers = staff.FindAll(each => fields.KeeperIds.Contains(each.Id));
        seal.Approvers = staff.FindAll(each => fields.ApproverIds.Contains(each.Id));
        return null;
    }

    private async Task<Outcome<SealPicture>> Picture(OfficialSeal seal, OfficialSealFields fields, CancellationToken stop)
    {
        if (fields.Draw)
            return await drawing.Draw(seal.AgencyName, Typed.Line(fields.LowerLine) is { Length: > 0 } lower ? lower : null, fields.Millimetres, stop);
        if (fields.PictureFileId is not { } id)
            return seal.Picture.Length > 0 ? new SealPicture(seal.Picture, fields.Millimetres) : Refusal.Of("required", "请上传印章图样，或者选择由系统绘制。");
        if (await files.Find([id], stop) is not [{ Size: <= LargestPicture } file] || !db.Caller.Is(file.By))
            return Refusal.Of("no-file", $"请重新上传印章图样，图片不超过 {LargestPicture >> 20} MB。");
        await using var content = files.Open(file);
        var bytes = new byte[file.Size];
        await content.ReadExactlyAsync(bytes, stop);
        return SealScan.Read(bytes, fields.Millimetres);
    }
}
