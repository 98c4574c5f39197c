using PdfSharp.Drawing;
using PdfSharp.Pdf;

namespace Qingjian.Platform.Documents.Papers.Writing;

/// <summary>Stamps running numbers on the pages of a bound file, at the upper right as each page is read, whatever its size and rotation.</summary>
internal static class PageNumbers
{
    private const string FontName = "/QjPage";
    private const double A4Width = 595;

    /// <summary>Numbers the pages from 1, leaving out the first <paramref name="unnumbered"/>.</summary>
    public static void Stamp(PdfDocument bound, int unnumbered)
    {
        // Digits need no embedded font: every PDF reader has this one.
        var font = new PdfDictionary(bound);
        font.Elements.SetName("/Type", "/Font");
        font.Elements.SetName("/Subtype", "/Type1");
        font.Elements.SetName("/BaseFont", "/Helvetica-Bold");
        bound.Internals.AddObject(font);
        for (var at = unnumbered; at < bound.PageCount; at++)
        {
            var page = bound.Pages[at];
            if (page.Resources.Elements.GetDictionary("/Font") is not { } fonts)
                page.Resources.Elements["/Font"] = fonts = new PdfDictionary(bound);
            fonts.Elements[FontName] = font.Reference;
            page.Contents.PrependContent().CreateStream("q\n"u8.ToArray());
            var number = FormattableString.Invariant($"{BuildTextMatrix(page)} Tm ({at - unnumbered + 1:000}) Tj");
            // The number is first drawn as a white outline, for a scan that is dark in that corner.
            var stamp = $"\nQ q 0 g 1 G 2 w 1 j BT {FontName} 12 Tf 1 Tr {number} 0 Tr {number} ET Q\n";
            page.Contents.AppendContent().CreateStream(Encoding.ASCII.GetBytes(stamp));
        }
    }

    private static string BuildTextMatrix(PdfPage page)
    {
        var box = GetVisibleBox(page);
        // Scanner apps use one point per pixel. Such a page is read and printed scaled down to A4.
        var scale = Math.Max(1, Math.Min(box.Width, box.Height) / A4Width);
        var (inward, down) = (56 * scale, 30 * scale);
        var (cos, sin, x, y) = ((page.Elements.GetInteger("/Rotate") % 360 + 360) % 360) switch
        {
            90 => (0, 1, box.X + down, box.Y + box.Height - inward),
            180 => (-1, 0, box.X + inward, box.Y + down),
            270 => (0, -1, box.X + box.Width - down, box.Y + inward),
            _ => (1, 0, box.X + box.Width - inward, box.Y + box.Height - down),
        };
        return FormattableString.Invariant($"{cos * scale:0.##} {sin * scale:0.##} {-sin * scale:0.##} {cos * scale:0.##} {x:0.#} {y:0.#}");
    }

    // A box may be given by any two opposite corners, and readers show the intersection of both boxes.
    private static XRect GetVisibleBox(PdfPage page)
    {
        var sheet = ToRect(page.MediaBox);
        return XRect.Intersect(sheet, ToRect(page.Elements.GetRectangle("/CropBox"))) is { Width: > 0, Height: > 0 } cropped ? cropped : sheet;

        static XRect ToRect(PdfRectangle box) => new(new XPoint(box.X1, box.Y1), new XPoint(box.X2, box.Y2));
    }
}
