using ImageMagick;
using Qingjian.Platform.Files.Containers;

namespace Qingjian.Platform.Files;

/// <summary>Decodes pictures within limits. The native library is loaded with the first picture, not at the start.</summary>
internal static class Photo
{
    /// <summary>The largest sensors of telephones have 200 million.</summary>
    public const long MaxPixels = 210_000_000;

    // Deflate packs 1,032 to 1 at best, and a pixel takes at least one bit.
    private const long MaxPixelsInByte = 1032 * 8;

    private static readonly TimeSpan DecodeTimeout = TimeSpan.FromSeconds(60);

    // Limits concurrent decoding, because the decoders hold a whole picture in memory whatever the library's own limits are.
    private static readonly SemaphoreSlim DecodeSlots = new(2);

    private static readonly Lazy<HashSet<MagickFormat>> ReadableFormats = new(Load);

    private static HashSet<MagickFormat> Load()
    {
        try
        {
            ResourceLimits.Width = ResourceLimits.Height = 40_000;
            ResourceLimits.Memory = 512 << 20;
            ResourceLimits.Disk = 4UL << 30;
            ResourceLimits.ListLength = 64;
            ResourceLimits.Thread = 1;
            return [.. MagickNET.SupportedFormats.Where(static each => each.SupportsReading).Select(static each => each.Format)];
        }
        catch (Exception fault) when (fault.GetBaseException() is DllNotFoundException or BadImageFormatException or EntryPointNotFoundException)
        {
            return [];
        }
    }

    /// <summary>False where the native library does not load on this machine, or was replaced by one without this format.</summary>
    /// <exception cref="UnopenableException">The type is no picture.</exception>
    public static bool CanDecode(string type) => ReadableFormats.Value.Contains(FormatOf(type).Format);

    /// <exception cref="UnopenableException">It does not open.</exception>
    public static MediaFacts Examine(Stream content, string type) =>
        CanDecode(type) ? Decode(content, type, 256, static (_, facts) => facts) : ExamineUndecoded(content, type);

    /// <summary>A photo is evidence even if this machine cannot decode it. The boxes of a HEIC still show whether its end is missing.</summary>
    /// <exception cref="UnopenableException">It is cut short.</exception>
    public static MediaFacts ExamineUndecoded(Stream content, string type)
    {
        var (format, codec) = FormatOf(type);
        if (format == MagickFormat.Heic && new Box(new ChunkedReader(content), "", 0, content.Length).Find("mdat") is null)
            throw UnopenableException.Truncated();
        return MediaFacts.None with { Codec = codec };
    }

    /// <summary>Decodes the first picture of a file and hands it to <paramref name="use"/>.</summary>
    /// <param name="content">The bytes, which can be sought in.</param>
    /// <param name="type">Decides the decoder: the library never guesses.</param>
    /// <param name="side">Pixels that are needed; a JPEG is decoded no larger than it takes.</param>
    /// <param name="use">Gets the picture as it is stored, not yet upright.</param>
    /// <exception cref="UnopenableException">It does not open.</exception>
    public static T Decode<T>(Stream content, string type, int side, Func<MagickImage, MediaFacts, T> use)
    {
        var (format, codec) = FormatOf(type);
        if (!CanDecode(type))
            throw new UnopenableException("picture-no-decoder", $"该服务器不能解码 {codec} 照片。请换一种格式上传，或请系统管理员重新安装清鉴。");
        if (content.Length > FileKinds.MaxBytes)
            throw TooLarge();
        DecodeSlots.Wait();
        try
        {
            using var timeout = new CancellationTokenSource(DecodeTimeout);
            using var image = new MagickImage();
            var settings = new MagickReadSettings
            {
                Format = format,
                FrameIndex = 0,
                FrameCount = 1,
            };
            image.Ping(content, settings);
            var (width, height) = ((int)image.Width, (int)image.Height);
            if ((long)width * height > MaxPixels)
                throw TooLarge();
            // The library allocates memory for the size that the header claims before it finds the pixels missing.
            if (format == MagickFormat.Png && (long)width * height > content.Length * MaxPixelsInByte)
                throw UnopenableException.Truncated();
            if (format == MagickFormat.Jpeg && Math.Min(width, height) > side)
                settings.SetDefine(MagickFormat.Jpeg, "size", FormattableString.Invariant($"{side}x{side}"));

            // The decoder paints the missing part of a JPEG grey, and only warns.
            var warnings = new List<string>();
            image.Warning += (_, warning) => warnings.AddRange(warning.Exception.RelatedExceptions.Select(each => each.Message).Append(warning.Message));
            image.Progress += (_, progress) => progress.Cancel = timeout.IsCancellationRequested;
            content.Position = 0;
            image.Read(content, settings);
            // Some telephones omit the end marker of a panorama. This can hide lost data only in an interlaced picture.
            var truncationWarning = image.Interlace == Interlace.NoInterlace ? "premature end of data" : "premature end";
            if (warnings.Exists(warning => warning.Contains(truncationWarning, StringComparison.OrdinalIgnoreCase)))
                throw UnopenableException.Truncated();
            if (image.Orientation >= Orientation.LeftTop)
                (width, height) = (height, width);
            var result = use(image, Exif.Read(image.GetProfile("exif")?.ToByteArray()) with { Codec = codec, Width = width, Height = height });
            return timeout.IsCancellationRequested ? throw TooLarge() : result;
        }
        catch (MagickException fault)
        {
            throw fault is MagickResourceLimitErrorException ? TooLarge() : UnopenableException.Damaged();
        }
        finally
        {
            DecodeSlots.Release();
        }
    }

    /// <summary>Makes a picture look as it did on the screen, also as a JPEG without metadata: upright, in sRGB, on white.</summary>
    public static void Flatten(MagickImage picture)
    {
        picture.AutoOrient();
        if (picture.GetColorProfile() is not null)
            picture.TransformColorSpace(ColorProfiles.SRGB);
        picture.ColorSpace = ColorSpace.sRGB;
        picture.BackgroundColor = MagickColors.White;
        picture.Alpha(AlphaAction.Remove);
    }

    private static (MagickFormat Format, string Codec) FormatOf(string type) =>
        type switch
        {
            "image/jpeg" => (MagickFormat.Jpeg, "JPEG"),
            "image/png" => (MagickFormat.Png, "PNG"),
            "image/webp" => (MagickFormat.WebP, "WebP"),
            "image/heic" => (MagickFormat.Heic, "HEIC"),
            "image/tiff" => (MagickFormat.Tiff, "TIFF"),
            _ => throw new UnopenableException("file-no-picture", "该文件不是照片。请选择 JPG、PNG、WebP 或 HEIC 照片。"),
        };

    private static UnopenableException TooLarge() => new("picture-too-large", "照片过大，无法打开（上限 2.1 亿像素、100 MB）。请用较低的分辨率拍摄。");
}
