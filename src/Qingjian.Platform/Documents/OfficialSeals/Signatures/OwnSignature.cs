using ImageMagick;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.OfficialSeals.Signatures;

/// <summary>我的签名. No route names a person, so nobody can read or set the signature of another.</summary>
internal static class OwnSignature
{
    private const int MaxWidth = 480,
        MaxHeight = 160;

    internal sealed record Request(string FileId);

    /// <param name="Picture">PNG; null if the caller has stored no signature.</param>
    internal sealed record Kept(byte[]? Picture, DateTimeOffset? SavedAt);

    public static async Task<Ok<Kept>> Read(PlatformDb db, CancellationToken ct)
    {
        var signature = await Find(db, ct);
        return TypedResults.Ok(new Kept(signature?.Picture, signature?.SavedAt));
    }

    public static async Task<Refusal?> Save(Request request, PlatformDb db, FileStore files, CancellationToken ct)
    {
        if (await files.Find([request.FileId], ct) is not [{ Type: "image/png" or "image/jpeg" } file] || !db.Caller.Is(file.By))
            return Refusal.OfField("no-file", "fileId", "请由本人书写签名，或上传 PNG、JPG 格式的签名图片。");
        await using var content = files.Open(file);
        if (!ExtractStrokes(content, file.Type).Try(out var picture, out var why))
            return why;
        var own = await Find(db, ct) ?? db.Add(new HandSignature { Id = db.Caller.PersonId }).Entity;
        (own.Picture, own.SavedAt) = (picture, db.Now);
        await db.Commit(new AuditRecord("signature.save", "person", own.Id, "保存本人的手写签名"), ct);
        return null;
    }

    public static async Task<Refusal?> Remove(PlatformDb db, CancellationToken ct)
    {
        if (await Find(db, ct) is not { } own)
            return Refusal.NotFound;
        db.Remove(own);
        await db.Commit(new AuditRecord("signature.remove", "person", own.Id, "删除本人的手写签名"), ct);
        return null;
    }

    private static Task<HandSignature?> Find(PlatformDb db, CancellationToken ct)
    {
        var person = db.Caller.PersonId;
        return db.Set<HandSignature>().SingleOrDefaultAsync(each => each.Id == person, ct);
    }

    // Reduces a picture to dark strokes on white, without the paper around them and without camera metadata.
    private static Outcome<byte[]> ExtractStrokes(Stream content, string type)
    {
        try
        {
            return Files.Photo.Decode<Outcome<byte[]>>(content, type, 1200, (picture, _) =>
            {
                Files.Photo.Flatten(picture);
                picture.Resize(new MagickGeometry(1600, 1600) { Greater = true });
                picture.Grayscale();
                picture.AutoLevel();
                picture.Level(new Percentage(20), new Percentage(60));
                picture.Trim();
                if (picture.Width < 16 || picture.Height < 8)
                    return Refusal.OfField("signature-blank", "fileId", "图片中未识别到签名。请用深色笔写在白纸上再拍，或直接在框内书写。");
                picture.ResetPage();
                picture.Resize(new MagickGeometry(MaxWidth, MaxHeight) { Greater = true });
                picture.Strip();
                return picture.ToByteArray(MagickFormat.Png);
            });
        }
        catch (UnopenableException fault)
        {
            return fault.Refusal;
        }
    }
}
