using ImageMagick;

namespace Qingjian.Platform.Stamping;

/// <summary>The imprint of a seal: red on a transparent ground, without a margin.</summary>
/// <param name="Millimetres">Its width on the page; the height follows from the picture.</param>
public sealed record SealPicture(byte[] Png, int Millimetres = SealPicture.Usual)
{
    /// <summary>Widths in millimetres.</summary>
    public const int Usual = 42,
        Least = 15,
        Most = 60;

    // 300 to the inch at the usual width.
    private const uint Pixels = 496;

    internal static Refusal? RefuseWidth(int millimetres) =>
        millimetres is < Least or > Most ? Refusal.OfField("seal-size", "millimetres", $"印章的直径应在 {Least} 到 {Most} 毫米之间，请按实物印章填写。") : null;

    /// <param name="ink">White where the seal prints, black elsewhere.</param>
    internal static SealPicture Of(MagickImage ink, int millimetres)
    {
        ink.Resize(Pixels, Pixels);
        using var pixels = ink.GetPixels();
        var levels = pixels.ToByteArray("R")!;
        var rgba = new byte[levels.Length * 4];
        // Eight levels keep the file small, and the highest still lets the date show through.
        for (var at = 0; at < levels.Length; at++)
            (rgba[at * 4], rgba[at * 4 + 3]) = (240, (byte)(levels[at] / 32 * 28));
        using var red = new MagickImage(
            rgba,
            new MagickReadSettings
            {
                Format = MagickFormat.Rgba,
                Width = ink.Width,
                Height = ink.Height,
                Depth = 8,
            }
        );
        red.Strip();
        return new(red.ToByteArray(MagickFormat.Png32), millimetres);
    }
}
