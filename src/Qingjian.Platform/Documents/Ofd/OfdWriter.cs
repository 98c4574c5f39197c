using System.IO.Compression;
using System.Xml.Linq;
using Ofdrw.Net.Core.Constants;
using Ofdrw.Net.Core.Models;
using Ofdrw.Net.Packaging;
using UglyToad.PdfPig.Core;

namespace Qingjian.Platform.Documents.Ofd;

/// <summary>Writes pages as an unsigned OFD (GB/T 33190) through Ofdrw.Net. That library is a preview, so no other class knows its model of a page.</summary>
internal static class OfdWriter
{
    private static readonly XNamespace Xmlns = OfdConstants.StandardNamespace;

    /// <param name="Id">32 hexadecimal digits.</param>
    internal sealed record DocumentInfo(string Id, string Title, string Author, DateOnly Day);

    public static async Task<byte[]> Write(IReadOnlyList<PrintedPage> pages, DocumentInfo about, CancellationToken ct)
    {
        // Signing packs the file anew, and compresses it then.
        var package = new OfdDocumentPackage
        {
            Options =
            {
                // Archives ask for this type (GB/T 42133, 6.2.1), and it cannot be changed under a seal.
                DocType = "OFD-A",
                Namespace = Xmlns.NamespaceName,
                EnableDeflateCompression = false,
            },
        };
        var fonts = new EmbeddedFonts(about.Id[..6]);
        foreach (var (index, page) in pages.Index())
        {
            package.Pages.Add(
                new()
                {
                    Index = index,
                    WidthMillimeters = page.Width,
                    HeightMillimeters = page.Height,
                }
            );
            package.Pages[^1].Elements.AddRange(BuildElements(page.Items, fonts));
        }
        package.Fonts.AddRange(
            fonts.Files.Select(font => new OfdFontResource
            {
                FontName = font.Name,
                FileName = $"{font.Name}.ttf",
                Data = font.File,
            })
        );
        using var file = new MemoryStream();
        await new OfdPackageWriter().WriteAsync(package, file, ct);
        FixMetadata(file, about);
        return file.ToArray();
    }

    private static IEnumerable<OfdElement> BuildElements(IReadOnlyList<PageItem> items, EmbeddedFonts fonts)
    {
        for (var at = 0; at < items.Count; at++)
            if (items[at] is PageShape shape)
                yield return ToPathElement(shape);
            else if (items[at] is PagePicture picture)
                yield return ToImageElement(picture);
            else if (items[at] is PageLetter first && !IsSpace(first))
            {
                var (font, run, outlines) = (fonts.Add(first), new List<PageLetter> { first }, new List<PageShape>());
                // The outlines that make letters bold have the letters' colour, so they can be drawn after the words instead of splitting them.
                for (; at + 1 < items.Count; at++)
                    if (items[at + 1] is PageShape { Fill: null } line && line.Pen?.Ink == first.Ink)
                        outlines.Add(line);
                    else if (items[at + 1] is PageLetter next && ContinuesRun(run[^1], next) && fonts.Add(next) == font)
                        run.Add(next);
                    else
                        break;
                yield return ToTextElement(IsSpace(run[^1]) ? run[..^1] : run, font);
                foreach (var line in outlines)
                    yield return ToPathElement(line);
            }
    }

    // Readers differ in how they count several spaces and a character above U+FFFF, so either ends a run.
    private static bool ContinuesRun(PageLetter last, PageLetter next) =>
        (last.Ink, last.Clip, GetLinearPart(last)) == (next.Ink, next.Clip, GetLinearPart(next))
        && Math.Abs(GetOffset(last, next).Y) < 0.001
        && last.Text.Length == 1
        && next.Text.Length == 1
        && !(IsSpace(last) && IsSpace(next));

    private static bool IsSpace(PageLetter letter) => letter.Glyph.Outline.Count == 0 && string.IsNullOrWhiteSpace(letter.Text);

    private static (double, double, double, double) GetLinearPart(PageLetter letter) => (letter.Matrix.A, letter.Matrix.B, letter.Matrix.C, letter.Matrix.D);

    // The offset between two letters along the line and across it, in units of the font size.
    private static PdfPoint GetOffset(PageLetter from, PageLetter to) => from.Matrix.Inverse().Transform(new PdfPoint(to.Matrix.E, to.Matrix.F));

    private static OfdTextElement ToTextElement(List<PageLetter> run, string font)
    {
        var (matrix, size) = (run[0].Matrix, run[0].Size);
        var box = PageBox.Around(run.Select(letter => letter.Box)).Inflate(size / 10).Intersect(run[0].Clip);
        double[] form = [matrix.A / size, matrix.B / size, -matrix.C / size, -matrix.D / size, matrix.E - box.Left, matrix.F - box.Top];
        var upright = Math.Abs(form[0] - 1) + Math.Abs(form[1]) + Math.Abs(form[2]) + Math.Abs(form[3] - 1) < 0.0001;
        var code = new OfdTextRun
        {
            Text = string.Concat(run.Select(letter => letter.Text)),
            XMillimeters = upright ? form[4] : 0,
            YMillimeters = upright ? form[5] : 0,
            DeltaX = FormatNumbers(run.Zip(run.Skip(1), (from, to) => GetOffset(from, to).X * size)),
        };
        return SetBoundary(
            box,
            new OfdTextElement
            {
                FontName = font,
                FontSizeMillimeters = size,
                FillColor = Colour(run[0].Ink),
                Transform = upright ? null : form,
                Runs = { code },
            }
        );
    }

    private static OfdPathElement ToPathElement(PageShape shape)
    {
        var (box, pen) = (shape.Box.Intersect(shape.Clip), shape.Pen);
        // The library has no properties for these, but keeps them in the XML that it is given.
        var xml = new XElement(Xmlns + "PathObject", new XElement(Xmlns + "StrokeColor"), new XElement(Xmlns + "FillColor"));
        xml.SetAttributeValue(XNamespace.Xmlns + "ofd", Xmlns.NamespaceName);
        xml.SetAttributeValue("Rule", shape.EvenOdd ? "Even-Odd" : null);
        xml.SetAttributeValue("Cap", pen?.Cap);
        xml.SetAttributeValue("Join", pen?.Join);
        if (pen is { Dashes.Count: > 0 })
            xml.Add(new XAttribute("DashPattern", FormatNumbers(pen.Dashes)), new XAttribute("DashOffset", FormatNumbers([pen.DashOffset])));
        var steps = shape.Path.Select(step => $"{step.Kind} {FormatNumbers(step.Points.SelectMany(p => new[] { p.X - box.Left, p.Y - box.Top }))}".TrimEnd());
        var path = new OfdPathElement
        {
            SourceXml = xml.ToString(SaveOptions.DisableFormatting),
            AbbreviatedData = string.Join(' ', steps),
            Stroke = false,
        };
        if (pen is not null)
            (path.Stroke, path.StrokeColor, path.LineWidthMillimeters) = (true, Colour(pen.Ink), pen.Width);
        if (shape.Fill is { } fill)
            (path.Fill, path.FillColor) = (true, Colour(fill));
        return SetBoundary(box, path);
    }

    private static OfdImageElement ToImageElement(PagePicture picture)
    {
        var (box, matrix) = (picture.Box.Intersect(picture.Clip), picture.Matrix);
        var image = new OfdImageElement
        {
            Data = picture.Bytes,
            MediaType = PdfPictures.IsJpeg(picture.Bytes) ? "image/jpeg" : "image/png",
            Alpha = picture.Alpha,
            Transform = [matrix.A, matrix.B, matrix.C, matrix.D, matrix.E - box.Left, matrix.F - box.Top],
        };
        return SetBoundary(box, image);
    }

    // The boundary of an element is its origin and also clips it.
    private static T SetBoundary<T>(PageBox box, T element)
        where T : OfdElement
    {
        (element.XMillimeters, element.YMillimeters, element.WidthMillimeters, element.HeightMillimeters) = (box.Left, box.Top, box.Width, box.Height);
        return element;
    }

    // The library leaves out DocID, writes an instant where the schema has a date, and names the two lists of resources in the wrong order.
    private static void FixMetadata(MemoryStream file, DocumentInfo about)
    {
        using var zip = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true);
        XElement[] description =
        [
            new(Xmlns + "DocID", about.Id),
            new(Xmlns + "Title", XmlText.Sanitise(about.Title)),
            new(Xmlns + "Author", XmlText.Sanitise(about.Author)),
            new(Xmlns + "CreationDate", about.Day.ToString("O", CultureInfo.InvariantCulture)),
            new(Xmlns + "Creator", "清鉴"),
        ];
        Replace("OFD.xml", "DocInfo", _ => description);
        Replace("Doc_0/Document.xml", "CommonData", children => [.. children.OrderBy(child => child.Name.LocalName == "DocumentRes")]);

        void Replace(string entry, string name, Func<IEnumerable<XElement>, XElement[]> children)
        {
            using var content = zip.GetEntry(entry)!.Open();
            var xml = XDocument.Load(content);
            var parent = xml.Descendants(Xmlns + name).Single();
            parent.ReplaceNodes(children(parent.Elements()).AsEnumerable());
            content.SetLength(0);
            using var writer = new StreamWriter(content);
            xml.Save(writer);
        }
    }

    private static OfdColor Colour(Ink ink) => new(ink.Red, ink.Green, ink.Blue, ink.Alpha);

    private static string FormatNumbers(IEnumerable<double> values) =>
        string.Join(' ', values.Select(value => value.ToString("0.###", CultureInfo.InvariantCulture)));
}
