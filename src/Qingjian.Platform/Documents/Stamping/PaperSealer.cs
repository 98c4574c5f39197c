using Qingjian.Platform.Documents.Ofd;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;

namespace Qingjian.Platform.Documents.Stamping;

/// <summary>What the sealed files say about one use of a seal.</summary>
/// <param name="Agency">The agency's name as the paper prints it; the seal is put over it.</param>
/// <param name="Title">The paper's title.</param>
/// <param name="Issued">The file of an issued seal; null for a self-made one.</param>
public sealed record SealUse(string Agency, string SealId, string SealName, string Title, DateTimeOffset At, byte[]? Issued = null);

/// <summary>The same pages in two formats, each signed and with the seal at the same place.</summary>
public sealed record SealedPages(byte[] Pdf, byte[] Ofd, SealPlace Place);

/// <summary>Makes a sealed PDF and a sealed OFD of a paper's PDF. It stores nothing and needs no LibreOffice.</summary>
public static class PaperSealer
{
    /// <summary>Where the seal would stand, or why these pages cannot be sealed.</summary>
    public static Outcome<SealPlace> Check(byte[] pdf, SealPicture picture, string agency) =>
        PdfPages.Read(pdf).Try(out var pages, out var why) ? SealPlacement.Find(pages, picture, agency) : why;

    /// <summary>Both files, or a refusal and neither. Call it outside a transaction, because a signing device may take seconds.</summary>
    public static async Task<Outcome<SealedPages>> Seal(
        byte[] pdf,
        SealPicture picture,
        ISigningKey pdfKey,
        ISigningKey ofdKey,
        SealUse use,
        CancellationToken ct
    )
    {
        if (!PdfPages.Read(pdf).Try(out var pages, out var why) || !SealPlacement.Find(pages, picture, use.Agency).Try(out var place, out why))
            return why;
        var id = Convert.ToHexStringLower(SHA256.HashData(pdf), 0, 16);
        var ofd = await OfdWriter.Write(pages, new(id, use.Title, use.Agency, BeijingTime.DayOf(use.At)), ct);
        var mark = new SealMark(use.SealId, use.SealName, picture.Png, place.Page - 1, place.Left, place.Top, place.Width, place.Height, use.Issued);
        if (!(await PdfSignature.Sign(pdf, pdfKey, mark, use.At, ct)).Try(out var sealedPdf, out why))
            return why;
        return (await OfdSignature.Sign(ofd, ofdKey, mark, use.At, ct)).Try(out var sealedOfd, out why) ? new SealedPages(sealedPdf, sealedOfd, place) : why;
    }
}
