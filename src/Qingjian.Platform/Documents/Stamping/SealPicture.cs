using ImageMagick;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.Stamping;

/// <summary>The imprint of a seal: ink on a transparent background.</summary>
/// <param name="Millimetres">Its width on the page; the height follows from the picture.</param>
public sealed record SealPicture(byte[] Png, int Millimetres = SealPicture.UsualWidth)
{
    /// <summary>Widths in millimetres.</summary>
    public const int UsualWidth = 42,
        MinWidth = 15,
        MaxWidth = 60;

    // 300 dpi at the usual width.
    private const uint Pixels = 496;

    internal static Refusal? CheckWidth(int millimetres) =>
        millimetres is < MinWidth or > MaxWidth
            ? Refusal.OfField("seal-size", "millimetres", $"印章的直径应在 {MinWidth} 到 {MaxWidth} 毫米之间，请按实物印章填写。")
            : null;

    /// <param name="ink">White where the seal prints, black elsewhere.</param>
    internal static SealPicture FromInk(MagickImage ink, int millimetres)
    {
        ink.Resize(Pixels, Pixels);
        using var pixels = ink.GetPixels();
        var levels = pixels.ToByteArray("R")!;
        var rgba = new byte[levels.Length * 4];
        // Eight levels keep the file small, and the highest still lets the date show through.
        for (var at = 0; at < levels.Length; at++)
            (rgba[at * 4], rgba[at * 4 + 3]) = (240, (byte)(levels[at] / 32 * 28));
        return new(AsPng(rgba, ink), millimetres);
    }

    /// <summary>The picture of an issued seal in its own colour and shape. Null where it is no raster picture.</summary>
    internal static SealPicture? FromIssuedSeal(IssuedSeal seal, int millimetres)
    {
        try
        {
            var type = FileKinds.DetectType(seal.Picture.AsSpan(0, Math.Min(seal.Picture.Length, FileKinds.HeadBytes)), "") ?? FileKinds.Unknown;
            return new(Photo.Decode(new MemoryStream(seal.Picture), type, (int)Pixels, (picture, _) => RemoveBackground(picture)), millimetres);
        }
        catch (UnopenableException)
        {
            return null;
        }

        byte[] RemoveBackground(MagickImage picture)
        {
            Photo.Flatten(picture);
            picture.Resize(HasSize(seal) ? new MagickGeometry($"{Pixels}x{Pixels * seal.Height / seal.Width}!") : new MagickGeometry(Pixels, Pixels));
            using var pixels = picture.GetPixels();
            var rgba = pixels.ToByteArray("RGBA")!;
            for (var at = 0; at < rgba.Length; at += 4)
                rgba[at + 3] = (byte)(255 - Math.Min(rgba[at], Math.Min(rgba[at + 1], rgba[at + 2])));
            return AsPng(rgba, picture);
        }
    }

    /// <summary>Whether the size that an issued seal states is plausible in millimetres.</summary>
    internal static bool HasSize(IssuedSeal seal) => seal is { Width: >= MinWidth and <= MaxWidth, Height: >= MinWidth and <= MaxWidth };

    private static byte[] AsPng(byte[] rgba, MagickImage sizeSource)
    {
        using var picture = new MagickImage(
            rgba,
            new MagickReadSettings
            {
                Format = MagickFormat.Rgba,
                Width = sizeSource.Width,
                Height = sizeSource.Height,
                Depth = 8,
            }
        );
        picture.Strip();
        return picture.ToByteArray(MagickFormat.Png32);
    }
}
