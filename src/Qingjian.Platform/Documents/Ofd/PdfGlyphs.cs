using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.PdfFonts;

namespace Qingjian.Platform.Documents.Ofd;

/// <summary>The outlines of the glyphs that a PDF embeds. Each is read once.</summary>
internal sealed class PdfGlyphs
{
    private readonly Dictionary<(IFont, int), Glyph> cache = [];

    /// <exception cref="UnsupportedContentException">The font has no outline for a character that should show.</exception>
    public Glyph GetGlyph(IFont font, int code, string text, double advance)
    {
        if (cache.TryGetValue((font, code), out var glyph))
            return glyph;
        if (font is IType3Font)
            throw UnsupportedContentException.InFont($"用彩色字体或可变字体显示的字“{text}”");
        List<PathStep> outline = font.TryGetNormalisedPath(code, out var parts) ? [.. parts.SelectMany(part => part.Commands).Select(ToPathStep)] : [];
        // LibreOffice gives code 0 to the box that stands for a character which no font has.
        if (code == 0 || (outline.Count == 0 && !string.IsNullOrWhiteSpace(text)))
            throw UnsupportedContentException.InFont(text.Length > 0 ? $"服务器的字体无法显示的字“{text}”" : "服务器的字体无法显示的字");
        // The parts of one font are named like BAAAAA+SimSun.
        return cache[(font, code)] = new((font.Name?.Data ?? "").Split('+')[^1], outline, advance);
    }

    private static PathStep ToPathStep(PdfSubpath.IPathCommand command) =>
        command switch
        {
            PdfSubpath.Move move => new('M', move.Location),
            PdfSubpath.Line line => new('L', line.To),
            PdfSubpath.QuadraticBezierCurve curve => new('Q', curve.ControlPoint, curve.EndPoint),
            PdfSubpath.CubicBezierCurve curve => new('B', curve.FirstControlPoint, curve.SecondControlPoint, curve.EndPoint),
            _ => new('C'),
        };
}
