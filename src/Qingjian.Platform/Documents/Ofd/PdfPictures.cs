using ImageMagick;
using Qingjian.Platform.Files;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Tokens;

namespace Qingjian.Platform.Documents.Ofd;

/// <summary>The pictures of a PDF as JPEG or PNG files. A picture that appears on every page is read once.</summary>
internal sealed class PdfPictures
{
    private readonly Dictionary<(string Entries, string Digest), byte[]> cache = [];

    public static bool IsJpeg(ReadOnlySpan<byte> bytes) => bytes is [0xFF, 0xD8, 0xFF, ..];

    /// <exception cref="UnsupportedContentException">The picture is of a kind that LibreOffice does not write, or is in CMYK.</exception>
    public byte[] GetFile(IPdfImage image)
    {
        var key = (image.ImageDictionary.ToString(), Convert.ToHexString(SHA256.HashData(image.RawBytes)));
        return cache.TryGetValue(key, out var file) ? file : cache[key] = Read(image);
    }

    private static byte[] Read(IPdfImage image)
    {
        if (image.IsImageMask || image.ColorSpaceDetails?.BaseNumberOfColorComponents is not (1 or 3))
            throw Unsupported();
        // PdfPig applies the mask of such a picture itself.
        if (!IsJpeg(image.RawBytes))
            return image.TryGetPng(out var png) ? png : throw Unsupported();
        if (image.Decode is [not 0, ..] || (image.MaskImage is null && image.ImageDictionary.ContainsKey(NameToken.Mask)))
            throw Unsupported();
        var jpeg = image.RawBytes.ToArray();
        if (image.MaskImage is null && !HasExifRotation(jpeg))
            return jpeg;
        return Photo.Decode(new MemoryStream(jpeg), "image/jpeg", int.MaxValue, (picture, _) =>
        {
            picture.Strip();
            picture.Orientation = Orientation.Undefined;
            if (image.MaskImage is not { } mask)
                return picture.ToByteArray(MagickFormat.Jpeg);
            using var alpha = ReadAlphaMask(mask);
            alpha.Resize(new MagickGeometry(picture.Width, picture.Height) { IgnoreAspectRatio = true });
            picture.Alpha(AlphaAction.Set);
            picture.Composite(alpha, CompositeOperator.CopyAlpha);
            return picture.ToByteArray(MagickFormat.Png32);
        });
    }

    // A PDF ignores the EXIF orientation, whereas an OFD reader may follow it.
    private static bool HasExifRotation(byte[] jpeg)
    {
        if (jpeg.AsSpan().IndexOf("Exif\0\0"u8) < 0)
            return false;
        using var head = new MagickImage();
        head.Ping(jpeg, new MagickReadSettings { Format = MagickFormat.Jpeg });
        return head.Orientation > Orientation.TopLeft;
    }

    private static MagickImage ReadAlphaMask(IPdfImage mask)
    {
        if (!mask.TryGetBytesAsMemory(out var samples))
            throw Unsupported();
        var layout = new MagickReadSettings
        {
            Format = MagickFormat.Gray,
            Width = (uint)mask.WidthInSamples,
            Height = (uint)mask.HeightInSamples,
            Depth = (uint)mask.BitsPerComponent,
        };
        var alpha = new MagickImage(samples.Span, layout);
        // A soft mask shows the picture where it is white and a stencil where it is black, unless the PDF inverts it.
        if (mask.Decode is [1, 0] != mask.IsImageMask)
            alpha.Negate();
        return alpha;
    }

    private static UnsupportedContentException Unsupported() => UnsupportedContentException.InTemplate("格式特殊的图片");
}
