using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Exceptions;

namespace Qingjian.Cases.PaperChecks.Files;

/// <summary>The text layer of a PDF, read by PdfPig. Slanted text is a watermark or a seal, and is left out.</summary>
internal static class PdfText
{
    public static Outcome<string> Read(byte[] bytes)
    {
        var filters = new BoundedPdfFilters();
        try
        {
            using var document = PdfDocument.Open(bytes, new ParsingOptions { SkipMissingFonts = true, FilterProvider = filters });
            if (document.NumberOfPages > PaperFileText.MaxPages)
                return PaperFileText.TooLarge;
            List<List<PrintedWords>> pages = [];
            foreach (var page in document.GetPages())
            {
                pages.Add([.. page.Letters.Where(letter => letter.TextOrientation == TextOrientation.Horizontal).Select(ToPrintedWords)]);
                if (filters.Spent || pages.Sum(each => each.Count) > PrintedLines.MaxPieces)
                    return PaperFileText.TooLarge;
            }
            return PrintedLines.JoinPages(pages);
        }
        // The library reports a damaged file by exceptions of many kinds.
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return filters.Spent ? PaperFileText.TooLarge
                : fault is PdfDocumentEncryptedException ? PaperFileText.Locked
                : PaperFileText.Broken;
        }
    }

    private static PrintedWords ToPrintedWords(Letter letter) =>
        new(letter.Value, letter.StartBaseLine.X, letter.EndBaseLine.X, -letter.StartBaseLine.Y, Math.Max(letter.PointSize, letter.Width));
}
