using PdfSharp.Pdf;

namespace Qingjian.Platform.Documents.Papers.Writing;

/// <summary>A page that is bound with others loses its digital signature. Its seal stays as a picture, so that no reader reports a broken signature.</summary>
internal static class SealImprint
{
    /// <param name="page">A page of a paper that this program stamped, after it was copied into the bound file.</param>
    public static void Flatten(PdfPage page)
    {
        if (page.Elements.GetArray("/Annots") is not { } annotations)
            return;
        for (var at = 0; at < annotations.Elements.Count; at++)
        {
            if (
                annotations.Elements.GetDictionary(at) is not { } annotation
                || annotation.Elements.GetDictionary("/AP")?.Elements.GetDictionary("/N") is not { } appearance
            )
                continue;
            if (page.Resources.Elements.GetDictionary("/XObject") is not { } drawings)
                page.Resources.Elements["/XObject"] = drawings = new PdfDictionary(page.Owner);
            drawings.Elements[$"/QjSeal{at}"] = appearance.Reference;
            var (place, box) = (annotation.Elements.GetRectangle("/Rect"), appearance.Elements.GetRectangle("/BBox"));
            var matrix = FormattableString.Invariant(
                $"{place.Width / box.Width:0.####} 0 0 {place.Height / box.Height:0.####} {place.X1:0.##} {place.Y1:0.##}"
            );
            page.Contents.PrependContent().CreateStream("q\n"u8.ToArray());
            page.Contents.AppendContent().CreateStream(Encoding.ASCII.GetBytes($"\nQ q {matrix} cm /QjSeal{at} Do Q\n"));
        }
        page.Elements.Remove("/Annots");
    }
}
