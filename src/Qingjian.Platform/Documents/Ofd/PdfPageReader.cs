using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Geometry;
using UglyToad.PdfPig.Graphics;
using UglyToad.PdfPig.Graphics.Colors;
using UglyToad.PdfPig.Graphics.Core;
using UglyToad.PdfPig.Graphics.Operations;
using UglyToad.PdfPig.PdfFonts;
using UglyToad.PdfPig.Tokens;
using UglyToad.PdfPig.XObjects;

namespace Qingjian.Platform.Documents.Ofd;

/// <summary>Follows the painting of one page. Each way in which a PDF can paint either adds an item or throws, so nothing is left out unnoticed.</summary>
internal sealed class PdfPageReader(PdfPages file, int number, CropBox crop, UserSpaceUnit unit, TransformationMatrix toSheet, PageBox sheet)
    : BaseStreamProcessor<List<PageItem>>(
        number,
        file.ResourceStore,
        file.PdfScanner,
        file.PageContentParser,
        file.FilterProvider,
        crop,
        unit,
        default,
        toSheet,
        file.ParsingOptions
    )
{
    // In millimetres; a PDF asks for the thinnest line by the width 0.
    private const double Hairline = 0.1;

    private readonly List<PageItem> items = [];
    private readonly Stack<PageBox> clips = [];
    private List<PathStep> path = [];
    private PageBox clip = sheet;
    private double groupOpacity = 1;

    // The text of the next glyphs, where the PDF states it because their font does not.
    private string? actualText;

    public override List<PageItem> Process(int pageNumberCurrent, IReadOnlyList<IGraphicsStateOperation> operations)
    {
        ProcessOperations(operations);
        return items;
    }

    public override void RenderGlyph(
        IFont font,
        CurrentGraphicsState currentState,
        double fontSize,
        double pointSize,
        int code,
        string unicode,
        long currentOffset,
        in TransformationMatrix renderingMatrix,
        in TransformationMatrix textMatrix,
        in TransformationMatrix transformationMatrix,
        CharacterBoundingBox characterBoundingBox
    )
    {
        var mode = currentState.FontState.TextRenderingMode;
        if (mode is not (TextRenderingMode.Fill or TextRenderingMode.FillThenStroke or TextRenderingMode.Stroke))
            throw UnsupportedContentException.InTemplate("隐藏文字或艺术字");
        var characters = (actualText ?? unicode).EnumerateRunes().Where(IsPrinted).Select(rune => rune.ToString()).ToList();
        actualText = actualText is null ? null : "";
        var glyph = file.Glyphs.GetGlyph(font, code, string.Concat(characters), characterBoundingBox.Width);
        var matrix = renderingMatrix.Multiply(textMatrix).Multiply(transformationMatrix);
        var (filled, stroked) = (mode != TextRenderingMode.Stroke, mode != TextRenderingMode.Fill);
        // Not every reader can render a ligature such as fi, or the rare character of a name. These become shapes, over invisible text that a search finds.
        var drawnAsText = filled && characters is [[var single]] && char.GetUnicodeCategory(single) != UnicodeCategory.PrivateUse;
        foreach (var character in characters)
            Add(
                new PageLetter(
                    glyph.Box.Transform(matrix),
                    clip,
                    character,
                    drawnAsText ? glyph : glyph with { Outline = [] },
                    matrix,
                    drawnAsText ? FillInk() : default
                )
            );
        // A font without a bold weight, such as 仿宋, is made bold by a line around each glyph.
        if (stroked || !drawnAsText)
            AddShape([.. glyph.Outline.Select(step => step.Transform(matrix))], filled && !drawnAsText ? FillingRule.NonZeroWinding : null, stroked);
    }

    public override void BeginMarkedContent(NameToken name, NameToken? propertyDictionaryName, DictionaryToken? properties) =>
        actualText = (properties?.Data.GetValueOrDefault("ActualText") as IDataToken<string>)?.Data;

    public override void EndMarkedContent() => actualText = null;

    protected override void RenderXObjectImage(XObjectContentRecord xObjectContentRecord) =>
        AddPicture(XObjectFactory.ReadImage(xObjectContentRecord, PdfScanner, FilterProvider, ResourceStore));

    protected override void RenderInlineImage(InlineImage inlineImage) => AddPicture(inlineImage);

    // A watermark is a group with one opacity for all its parts.
    protected override void ProcessFormXObject(StreamToken formStream, NameToken xObjectName)
    {
        var outer = groupOpacity;
        if (formStream.StreamDictionary.ContainsKey(NameToken.Group))
            groupOpacity *= GetCurrentState().AlphaConstantNonStroking;
        base.ProcessFormXObject(formStream, xObjectName);
        groupOpacity = outer;
    }

    public override void SetNamedGraphicsState(NameToken stateName)
    {
        base.SetNamedGraphicsState(stateName);
        if (GetCurrentState() is not { SoftMask: null, BlendMode: BlendMode.Normal })
            throw UnsupportedContentException.InTemplate("渐变透明或叠色效果");
    }

    public override void PaintShading(NameToken shadingName) => throw UnsupportedContentException.InTemplate("渐变或图案填充");

    public override void PushState()
    {
        base.PushState();
        clips.Push(clip);
    }

    public override void PopState()
    {
        base.PopState();
        clip = clips.Pop();
    }

    public override void ModifyClippingIntersect(FillingRule clippingRule)
    {
        var corners = path.SelectMany(step => step.Points).ToList();
        var box = corners.Count == 0 ? default : PageBox.Around(corners);
        // Only a rectangle has the area of the box around it.
        var area = corners.Zip(corners.Skip(1).Concat(corners.Take(1)), (from, to) => from.X * to.Y - to.X * from.Y).Sum() / 2;
        if (path.Skip(1).Any(step => step.Kind is 'B' or 'M') || Math.Abs(area) < box.Area * 0.995)
            throw UnsupportedContentException.InTemplate("裁成特殊形状的图片或渐变图形");
        clip = clip.Intersect(box);
    }

    protected override void ClipToRectangle(PdfRectangle rectangle, FillingRule clippingRule) =>
        clip = clip.Intersect(PageBox.Around([rectangle.BottomLeft, rectangle.TopRight]).Transform(CurrentTransformationMatrix));

    public override void BeginSubpath() { }

    public override void MoveTo(double x, double y) => Extend('M', new PdfPoint(x, y));

    public override void LineTo(double x, double y) => Extend('L', new PdfPoint(x, y));

    public override void BezierCurveTo(double x1, double y1, double x2, double y2, double x3, double y3) => Extend('B', new(x1, y1), new(x2, y2), new(x3, y3));

    public override void BezierCurveTo(double x2, double y2, double x3, double y3) => Extend('B', CurrentPosition, new(x2, y2), new(x3, y3));

    public override void Rectangle(double x, double y, double width, double height)
    {
        MoveTo(x, y);
        LineTo(x + width, y);
        LineTo(x + width, y + height);
        LineTo(x, y + height);
        ClosePath();
    }

    public override PdfPoint? CloseSubpath()
    {
        ClosePath();
        return null;
    }

    public override void ClosePath() => path.Add(new('C'));

    public override void EndPath() => path = [];

    public override void StrokePath(bool close) => Paint(fill: null, stroked: true, close);

    public override void FillPath(FillingRule fillingRule, bool close) => Paint(fillingRule, stroked: false, close);

    public override void FillStrokePath(FillingRule fillingRule, bool close) => Paint(fillingRule, stroked: true, close);

    private void Extend(char kind, params PdfPoint[] points)
    {
        path.Add(new PathStep(kind, points).Transform(CurrentTransformationMatrix));
        CurrentPosition = points[^1];
    }

    private void Paint(FillingRule? fill, bool stroked, bool close)
    {
        if (close)
            ClosePath();
        AddShape(path, fill, stroked);
        EndPath();
    }

    private void AddShape(List<PathStep> steps, FillingRule? fill, bool stroked)
    {
        if (steps.TrueForAll(step => step.Kind is 'M' or 'C'))
            return;
        var pen = stroked ? CurrentPen() : null;
        var box = PageBox.Around(steps.SelectMany(step => step.Points)).Inflate(2 * (pen?.Width ?? Hairline));
        Add(new PageShape(box, clip, steps, fill is null ? null : FillInk(), fill == FillingRule.EvenOdd, pen));
    }

    private void AddPicture(IPdfImage image)
    {
        var matrix = TransformationMatrix.FromValues(1, 0, 0, -1, 0, 1).Multiply(CurrentTransformationMatrix);
        var alpha = ToByte(GetCurrentState().AlphaConstantNonStroking * groupOpacity);
        Add(new PagePicture(new PageBox(0, 0, 1, 1).Transform(matrix), clip, file.Pictures.GetFile(image), matrix, alpha));
    }

    // An item entirely outside the clip does not show in the PDF either.
    private void Add(PageItem item)
    {
        if (item.Box.Intersect(clip).Area > 0)
            items.Add(item);
    }

    private Pen CurrentPen()
    {
        var (state, matrix) = (GetCurrentState(), CurrentTransformationMatrix);
        var scale = Math.Sqrt(Math.Abs(matrix.A * matrix.D - matrix.B * matrix.C));
        var dashes = state.LineDashPattern.Array.Select(length => length * scale).ToList();
        return new(
            InkOf(state.CurrentStrokingColor, state.AlphaConstantStroking),
            state.LineWidth > 0 ? state.LineWidth * scale : Hairline,
            state.CapStyle == LineCapStyle.ProjectingSquare ? "Square" : state.CapStyle.ToString(),
            state.JoinStyle.ToString(),
            dashes.Count % 2 == 0 ? dashes : [.. dashes, .. dashes],
            state.LineDashPattern.Phase * scale
        );
    }

    private Ink FillInk() => InkOf(GetCurrentState().CurrentNonStrokingColor, GetCurrentState().AlphaConstantNonStroking);

    private Ink InkOf(IColor? colour, double opacity)
    {
        if (colour?.ColorSpace == ColorSpace.Pattern)
            throw UnsupportedContentException.InTemplate("渐变或图案填充");
        var (red, green, blue) = colour?.ToRGBValues() ?? (0, 0, 0);
        return new(ToByte(red), ToByte(green), ToByte(blue), ToByte(opacity * groupOpacity));
    }

    private static byte ToByte(double share) => (byte)Math.Round(Math.Clamp(share, 0, 1) * 255);

    // The word joiners that hold lines together for LibreOffice would keep a search from finding the words.
    private static bool IsPrinted(Rune rune) => Rune.GetUnicodeCategory(rune) is not (UnicodeCategory.Control or UnicodeCategory.Format);
}
