using ImageMagick;
using PdfSharp.Drawing;
using PdfSharp.Pdf;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.Papers.Writing;

/// <summary>A scan or photo as one A4 page of a bound file: a copy for reading, upright and at most 200 dots to the inch.</summary>
internal static class PicturePage
{
    private const double Width = 595,
        Height = 842,
        Margin = 42;
    private const int MaxPixelWidth = 1420,
        MaxPixelHeight = 2100;

    /// <summary>A PDF of one page; null for a picture that cannot be read.</summary>
    public static byte[]? ToPdf(Stream picture, string type)
    {
        byte[] jpeg;
        try
        {
            jpeg = Files.Photo.Decode(picture, type, MaxPixelWidth, static (image, _) => ToReadingCopy(image));
        }
        catch (UnopenableException)
        {
            return null;
        }
        using var image = XImage.FromStream(new MemoryStream(jpeg, 0, jpeg.Length, writable: false, publiclyVisible: true));
        var scale = Math.Min((Width - 2 * Margin) / image.PixelWidth, (Height - 2 * Margin) / image.PixelHeight);
        var (drawnWidth, drawnHeight) = (image.PixelWidth * scale, image.PixelHeight * scale);
        using var document = new PdfDocument();
        var page = document.AddPage();
        (page.Width, page.Height) = (XUnit.FromPoint(Width), XUnit.FromPoint(Height));
        using (var sheet = XGraphics.FromPdfPage(page))
            sheet.DrawImage(image, (Width - drawnWidth) / 2, (Height - drawnHeight) / 2, drawnWidth, drawnHeight);
        using var stream = new MemoryStream();
        document.Save(stream, closeStream: false);
        return stream.ToArray();
    }

    private static byte[] ToReadingCopy(MagickImage image)
    {
        image.AutoOrient();
        image.Scale(new MagickGeometry(MaxPixelWidth, MaxPixelHeight) { Greater = true });
        Files.Photo.Flatten(image);
        image.Strip();
        image.Quality = 85;
        return image.ToByteArray(MagickFormat.Jpeg);
    }
}
