using ImageMagick;

namespace Qingjian.Platform.Files;

/// <summary>Reduces a picture to a small grid of brightness values, by which pictures can be compared.</summary>
public static class GreyThumbnail
{
    /// <summary>One byte for each cell, row by row, 0 for black; null when the picture cannot be decoded.</summary>
    /// <param name="picture">JPEG or PNG.</param>
    /// <param name="width">Cells across, whatever the shape of the picture.</param>
    /// <param name="height">Cells down.</param>
    public static byte[]? Create(byte[] picture, int width, int height)
    {
        using var content = new MemoryStream(picture);
        try
        {
            return Photo.Decode(content, picture is [0xFF, ..] ? "image/jpeg" : "image/png", width, (image, _) =>
            {
                image.Scale(new MagickGeometry((uint)width, (uint)height) { IgnoreAspectRatio = true });
                image.Grayscale();
                using var pixels = image.GetPixels();
                return pixels.ToByteArray("R");
            });
        }
        catch (UnopenableException)
        {
            return null;
        }
    }
}
