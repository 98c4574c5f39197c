using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Filters;
using UglyToad.PdfPig.Geometry;
using UglyToad.PdfPig.Graphics.Operations;
using UglyToad.PdfPig.Outline.Destinations;
using UglyToad.PdfPig.Parser;
using UglyToad.PdfPig.Parser.Parts;
using UglyToad.PdfPig.Tokenization.Scanner;
using UglyToad.PdfPig.Tokens;

namespace Qingjian.Platform.Documents.Ofd;

/// <summary>Reads the pages of a PDF that LibreOffice made of a paper. PdfPig creates one instance for each document.</summary>
internal sealed class PdfPages(
    IPdfTokenScanner scanner,
    IResourceStore resources,
    ILookupFilterProvider filters,
    IPageContentParser parser,
    ParsingOptions options
) : BasePageFactory<PrintedPage>(scanner, resources, filters, parser, options)
{
    private const double MillimetresInPoint = 25.4 / 72;

    public PdfGlyphs Glyphs { get; } = new();

    public PdfPictures Pictures { get; } = new();

    /// <summary>All that the pages show, or a refusal that names the page and what on it cannot be carried over.</summary>
    public static Outcome<IReadOnlyList<PrintedPage>> Read(byte[] pdf)
    {
        var unreadable = Refusal.Of(
            "seal-pdf-unreadable",
            "文书的 PDF 无法读取，不能加盖电子印章。请系统管理员检查 LibreOffice 和字体；如急需使用，请打印后盖章。"
        );
        var pages = new List<PrintedPage>();
        try
        {
            using var document = PdfDocument.Open(pdf, new ParsingOptions { UseLenientParsing = false, FilterProvider = new CompositeGlyphFilter() });
            document.AddPageFactory<PrintedPage, PdfPages>();
            while (pages.Count < document.NumberOfPages)
                pages.Add(document.GetPage<PrintedPage>(pages.Count + 1));
            return pages.Count == 0 ? unreadable : pages;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return fault.GetBaseException() is UnsupportedContentException content
                ? Refusal.Of("seal-content-unsupported", $"文书第 {pages.Count + 1} 页{content.Message}")
                : unreadable;
        }
    }

    protected override PrintedPage ProcessPage(
        int pageNumber,
        DictionaryToken dictionary,
        NamedDestinations namedDestinations,
        MediaBox mediaBox,
        CropBox cropBox,
        UserSpaceUnit userSpaceUnit,
        PageRotationDegrees rotation,
        TransformationMatrix initialMatrix,
        IReadOnlyList<IGraphicsStateOperation> operations
    )
    {
        if (rotation.Value != 0)
            throw UnsupportedContentException.InTemplate("旋转的页面");
        if (dictionary.TryGet<ArrayToken>(NameToken.Annots, PdfScanner, out var annotations) && !annotations.Data.All(IsLink))
            throw UnsupportedContentException.InTemplate("批注或可填写的控件");
        var sheet = new PageBox(0, 0, cropBox.Bounds.Width * MillimetresInPoint, cropBox.Bounds.Height * MillimetresInPoint);
        var toSheet = initialMatrix.Multiply(TransformationMatrix.FromValues(MillimetresInPoint, 0, 0, -MillimetresInPoint, 0, sheet.Height));
        return new(sheet.Width, sheet.Height, new PdfPageReader(this, pageNumber, cropBox, userSpaceUnit, toSheet, sheet).Process(pageNumber, operations));
    }

    // A link shows nothing itself.
    private bool IsLink(IToken annotation) =>
        DirectObjectFinder.TryGet<DictionaryToken>(annotation, PdfScanner, out var entries)
        && entries.TryGet<NameToken>(NameToken.Subtype, out var kind)
        && kind == NameToken.Link;
}
