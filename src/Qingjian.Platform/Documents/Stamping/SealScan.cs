using ImageMagick;
using Qingjian.Platform.Documents.Ofd;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.Stamping;

/// <summary>Extracts the red imprint of a seal from a scan, a photo or a PNG. Paper, shadows, black print and the table around the sheet are removed.</summary>
public static class SealScan
{
    // In pixels. At the longest side, a seal on a whole A4 sheet keeps about 300 dpi.
    private const int LongestSide = 3500,
        MinSide = 140;

    // On a scale to 255. Anything less red counts as paper.
    private const int MinRedness = 36;

    /// <summary>The largest imprint in the picture, or what to do to get a better one.</summary>
    public static Outcome<SealPicture> Read(byte[] upload, int millimetres = SealPicture.UsualWidth)
    {
        if (SealPicture.CheckWidth(millimetres) is { } why)
            return why;
        var type = FileKinds.DetectType(upload.AsSpan(0, Math.Min(upload.Length, FileKinds.HeadBytes)), "");
        if (type is null || !FileKinds.IsInlineImage(type))
            return RefuseFile("seal-picture-kind", "印模须是 JPG、PNG、TIFF、WebP 或 HEIC 图片。如扫描仪存成 PDF 或 BMP，请改存为 JPG。");
        try
        {
            return Photo.Decode(new MemoryStream(upload), type, LongestSide * 2 / 3, (picture, _) => ExtractImprint(picture, millimetres));
        }
        catch (UnopenableException fault)
        {
            return RefuseFile(fault.Refusal.Code, fault.Message);
        }
    }

    private static Outcome<SealPicture> ExtractImprint(MagickImage picture, int millimetres)
    {
        picture.Scale(new MagickGeometry(LongestSide, LongestSide) { Greater = true });
        Photo.Flatten(picture);
        var (redness, rowWidth) = (ComputeRedness(picture), (int)picture.Width);
        var patches = FindPatches(redness, rowWidth);
        if (patches.Count == 0)
            return RefuseFile("seal-picture-no-red", "图片中未找到红色的印章。请用红色印泥盖在白纸上，彩色扫描或拍照后上传。");
        // Where the rim has gaps, its parts still reach into each other's boxes.
        var box = patches.MaxBy(patch => patch.Area);
        for (PageBox before = default; box != before; )
        {
            before = box;
            box = PageBox.Around(patches.Where(patch => patch.Intersect(before).Area > 0));
        }
        var (width, height) = ((int)box.Width, (int)box.Height);
        if (Math.Max(width, height) < MinSide)
            return RefuseFile("seal-picture-small", "图片中的印章过小，加盖后不清晰。请用 300 dpi 扫描，或靠近一些拍照。");
        var levels = new byte[width * height];
        for (var row = 0; row < height; row++)
            Array.Copy(redness, ((int)box.Top + row) * rowWidth + (int)box.Left, levels, row * width, width);
        var inked = Array.FindAll(levels, level => level > MinRedness);
        // An agency's seal is round or oval. Red in the corners of its box is a mat or a table.
        var corners = Enumerable
            .Range(0, levels.Length)
            .Count(at => levels[at] > MinRedness && double.Hypot(at % width / box.Width - 0.5, at / width / box.Height - 0.5) > 0.56);
        if (Math.Max(width, height) > 1.7 * Math.Min(width, height) || inked.Length > levels.Length * 0.7 || corners > inked.Length / 20)
            return RefuseFile(
                "seal-picture-shape",
                "图片中的红色部分不是一枚完整的圆形或椭圆形的印章。请在白纸上只盖一枚，正对着拍照或扫描，请勿拍进红色的桌面或垫板。"
            );

        // A pale imprint comes out as strong as a fresh one.
        var meanInkLevel = inked.Average(level => (double)level);
        var paperLevel = Math.Max(MinRedness, meanInkLevel * 0.4);
        levels = Array.ConvertAll(levels, level => (byte)Math.Clamp((level - paperLevel) * 255 / (meanInkLevel - paperLevel), 0, 255));
        using var ink = new MagickImage(
            levels,
            new MagickReadSettings
            {
                Format = MagickFormat.Gray,
                Width = (uint)width,
                Height = (uint)height,
                Depth = 8,
            }
        );
        return SealPicture.FromInk(ink, millimetres);
    }

    // Red above green as a share of the brightness, which a shadow does not change. Yellow counts against it, for lamplight and wood.
    private static byte[] ComputeRedness(MagickImage picture)
    {
        using var pixels = picture.GetPixels();
        var rgb = pixels.ToByteArray("RGB")!;
        var redness = new byte[rgb.Length / 3];
        for (var at = 0; at < redness.Length; at++)
        {
            var (red, green, blue) = (rgb[at * 3], rgb[at * 3 + 1], rgb[at * 3 + 2]);
            redness[at] = (byte)Math.Clamp((red - green - Math.Abs(green - blue)) * 255 / Math.Max((int)red, 128), 0, 255);
        }
        return redness;
    }

    // The box of each patch of red. Patches are joined on a coarse grid, which bridges small gaps and overlooks single pixels.
    private static List<PageBox> FindPatches(byte[] redness, int rowWidth)
    {
        var side = Math.Max(4, Math.Max(rowWidth, redness.Length / rowWidth) / 150);
        var cells = new Dictionary<(int X, int Y), PageBox>();
        for (var at = 0; at < redness.Length - rowWidth - 1; at++)
            if (redness[at] > MinRedness && redness[at + 1] > MinRedness && redness[at + rowWidth] > MinRedness && at % rowWidth < rowWidth - 1)
            {
                var (y, x) = Math.DivRem(at, rowWidth);
                var box = cells.GetValueOrDefault((x / side, y / side), new(x, y, x, y));
                cells[(x / side, y / side)] = new(Math.Min(box.Left, x), box.Top, Math.Max(box.Right, x + 2), y + 2);
            }
        var patches = new List<PageBox>();
        foreach (var start in cells.Keys.ToList().Where(cells.ContainsKey))
        {
            var (parts, waiting) = (new List<PageBox>(), new Stack<(int X, int Y)>([start]));
            while (waiting.TryPop(out var cell))
                if (cells.Remove(cell, out var part))
                {
                    parts.Add(part);
                    for (var near = 0; near < 9; near++)
                        waiting.Push((cell.X + near % 3 - 1, cell.Y + near / 3 - 1));
                }
            patches.Add(PageBox.Around(parts));
        }
        return patches;
    }

    private static Refusal RefuseFile(string code, string message) => Refusal.OfField(code, "file", message);
}
