using UglyToad.PdfPig.Core;

namespace Qingjian.Platform.Documents.Ofd;

/// <summary>What a page shows, in the order of painting. Lengths are millimetres from its upper left corner.</summary>
internal sealed record PrintedPage(double Width, double Height, IReadOnlyList<PageItem> Items);

/// <param name="Box">The rectangle around it.</param>
/// <param name="Clip">The rectangle outside which nothing of it shows.</param>
internal abstract record PageItem(PageBox Box, PageBox Clip);

/// <summary>One character; <paramref name="Matrix"/> takes its glyph to the page.</summary>
internal sealed record PageLetter(PageBox Box, PageBox Clip, string Text, Glyph Glyph, TransformationMatrix Matrix, Ink Ink) : PageItem(Box, Clip)
{
    public double Size => double.Hypot(Matrix.C, Matrix.D);
}

/// <summary>A rule, a border or a filled shape.</summary>
internal sealed record PageShape(PageBox Box, PageBox Clip, IReadOnlyList<PathStep> Path, Ink? Fill, bool EvenOdd, Pen? Pen) : PageItem(Box, Clip);

/// <summary>A JPEG or PNG; <paramref name="Matrix"/> takes the unit square to the page, with the picture's upper left corner at its origin.</summary>
internal sealed record PagePicture(PageBox Box, PageBox Clip, byte[] Bytes, TransformationMatrix Matrix, byte Alpha) : PageItem(Box, Clip);

/// <summary>The form of a character in a font of size 1, with y upwards.</summary>
internal sealed record Glyph(string Font, IReadOnlyList<PathStep> Outline, double Advance)
{
    public PageBox Box { get; } = PageBox.Around(Outline.SelectMany(step => step.Points).Append(new(0, 0)).Append(new(Advance, 0.8)));
}

internal readonly record struct Ink(byte Red, byte Green, byte Blue, byte Alpha);

/// <summary>How a line is drawn; cap and join use their OFD names.</summary>
internal sealed record Pen(Ink Ink, double Width, string Cap, string Join, IReadOnlyList<double> Dashes, double DashOffset);

/// <summary>One step of a path, by its letter in OFD: M moves, L draws a line, Q a quadratic and B a cubic curve, and C closes.</summary>
internal sealed record PathStep(char Kind, params PdfPoint[] Points)
{
    public PathStep Transform(TransformationMatrix matrix) => new(Kind, Array.ConvertAll(Points, point => matrix.Transform(point)));
}

internal readonly record struct PageBox(double Left, double Top, double Right, double Bottom)
{
    public double Width => Right - Left;
    public double Height => Bottom - Top;
    public double Middle => (Left + Right) / 2;
    public double Area => Math.Max(0, Width) * Math.Max(0, Height);

    public static PageBox Around(IEnumerable<PdfPoint> points) => Around(points.Select(point => new PageBox(point.X, point.Y, point.X, point.Y)));

    public static PageBox Around(IEnumerable<PageBox> boxes) =>
        boxes.Aggregate((a, b) => new(Math.Min(a.Left, b.Left), Math.Min(a.Top, b.Top), Math.Max(a.Right, b.Right), Math.Max(a.Bottom, b.Bottom)));

    public PageBox Intersect(PageBox other) =>
        new(Math.Max(Left, other.Left), Math.Max(Top, other.Top), Math.Min(Right, other.Right), Math.Min(Bottom, other.Bottom));

    public PageBox Inflate(double by) => new(Left - by, Top - by, Right + by, Bottom + by);

    public PageBox Transform(TransformationMatrix matrix) =>
        Around(new PdfPoint[] { new(Left, Top), new(Right, Top), new(Right, Bottom), new(Left, Bottom) }.Select(corner => matrix.Transform(corner)));
}
