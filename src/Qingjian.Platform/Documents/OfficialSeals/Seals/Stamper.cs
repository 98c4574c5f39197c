using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Papers;
using Qingjian.Platform.Signing;
using Qingjian.Platform.Stamping;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.OfficialSeals;

/// <summary>Puts a seal on a document. The key is opened as the system, so callers check who may use it.</summary>
internal sealed class Stamper(PlatformDb db, PdfConverter converter, IServiceScopeFactory scopes)
{
    internal sealed record Result(byte[] Pdf, byte[] Ofd, CertificateView Certificate, DateTimeOffset At);

    public static string Digest(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    public async Task<SigningKeyView?> KeyOf(OfficialSeal seal, CancellationToken stop)
    {
        await using var scope = scopes.AsHouse();
        return await scope.ServiceProvider.GetRequiredService<SigningKeys>().Find(seal.KeyId, stop);
    }

    public async Task<Outcome<Result>> Stamp(OfficialSeal seal, byte[] docx, string title, CancellationToken stop)
    {
        await using var scope = scopes.AsHouse();
        if (!(await scope.ServiceProvider.GetRequiredService<SigningKeys>().Open(seal.KeyId, stop)).Try(out var key, out var why))
            return why;
        if (!(await converter.Convert(docx, Digest(docx), stop)).Try(out var pdf, out why))
            return why;
        var now = db.Now;
        var made = await PaperSealer.Seal(pdf, new(seal.Picture, seal.Millimetres), key, new(seal.AgencyName, seal.Id, seal.Name, title, now), stop);
        if (made.Try(out var pages, out why))
            return new Result(pages.Pdf, pages.Ofd, key.Certificate.View, now);
        // The pages may have lacked a font that is uploaded before the next try. A fault of the key says nothing about them.
        if (!why.Code.StartsWith("signing-", StringComparison.Ordinal))
            converter.Forget(docx);
        return why;
    }

    /// <summary>Stamps a page of fixed words, which is kept under the id of the seal in place of the last one.</summary>
    public async Task<Refusal?> Sample(OfficialSeal seal, Work work)
    {
        var page = new PaperContent(
            "SAMPLE",
            seal.AgencyName,
            "电子印章样张",
            null,
            [Passages.Body("本页只用于检查印章的图样、位置和数字签名，不是执法文书，不得作其他用途。"), new SignOff(seal.AgencyName, work.Today)]
        );
        if (!(await Stamp(seal, PaperWriter.Write(page, PaperLook.Official, work.Now, null), page.Title, work.Stop)).Try(out var made, out var why))
            return why;
        var files = new StampedFiles
        {
            Id = seal.Id,
            Pdf = made.Pdf,
            Ofd = made.Ofd,
        };
        await db.OneAtATime(seal.Division, work.Stop);
        db.Entry(files).State = await db.Set<StampedFiles>().AnyAsync(each => each.Id == seal.Id, work.Stop) ? EntityState.Modified : EntityState.Added;
        seal.TriedAt = made.At;
        work.Fixed(Digest(made.Pdf));
        return null;
    }
}
