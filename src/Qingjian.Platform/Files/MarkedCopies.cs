using ImageMagick;
using ImageMagick.Drawing;

namespace Qingjian.Platform.Files;

/// <summary>Copies of photos marked with time, place and person, for pages and papers. The original is only read.</summary>
public sealed class MarkedCopies(FileStore files)
{
    /// <summary>Pixels of a copy's longer side at most, band included.</summary>
    public const int LongestSide = 1600;

    // A small picture is not enlarged, but its marks need room.
    private const int MinWidth = 640;
    private const int MaxLines = 6,
        MaxRowsOfLine = 3;

    // Shipped with the program, so that a machine without fonts can write Chinese too.
    private static readonly string Font = Path.Combine(AppContext.BaseDirectory, "fonts", "NotoSansSC-marks.ttf");

    /// <summary>Stores an upright JPEG without metadata, with the lines in a band below the picture, so that they cover nothing. Refuses what is no picture
    /// or does not open.</summary>
    /// <param name="original">A JPEG, PNG, WebP, HEIC or TIFF.</param>
    /// <param name="lines">The first six are written; a long one is broken into at most three rows.</param>
    /// <param name="division">Division of the object that shows it.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<Outcome<StoredFile>> SaveMarkedCopy(StoredFile original, IReadOnlyList<string> lines, string division, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(original);
        byte[] marked;
        try
        {
            await using var content = files.Open(original);
            marked = Draw(content, original.Type, lines);
        }
        catch (UnopenableException fault)
        {
            return fault.Refusal;
        }
        using var copy = new MemoryStream(marked);
        var name = $"{Path.GetFileNameWithoutExtension(original.Name)}-标注.jpg";
        return await files.Save(copy, name, division, original.EnterpriseId, FileKinds.MaxBytes, ct);
    }

    internal static byte[] Draw(Stream content, string type, IReadOnlyList<string> lines) => Photo.Decode(content, type, LongestSide, (picture, _) =>
        {
            picture.Resize(new MagickGeometry(LongestSide, LongestSide) { Greater = true });
            Photo.Flatten(picture);

            var width = Math.Max(picture.Width, MinWidth);
            var fontSize = width / 40;
            var rows = lines.Where(static line => !string.IsNullOrWhiteSpace(line)).Take(MaxLines).SelectMany(WrapLine).ToList();
            var pitch = fontSize * 3 / 2;
            var band = rows.Count == 0 ? 0 : ((uint)rows.Count * pitch) + fontSize;
            picture.Resize(new MagickGeometry(width, LongestSide - band) { Greater = true });

            using var sheet = new MagickImage(new MagickColor("#1c1c1c"), width, picture.Height + band);
            sheet.Composite(picture, Gravity.North, CompositeOperator.Over);
            var text = new Drawables().Font(Font).FontPointSize(fontSize).FillColor(MagickColors.White);
            foreach (var (index, row) in rows.Index())
                text.Text(fontSize, picture.Height + ((index + 1) * pitch) + (fontSize / 8), row);
            text.Draw(sheet);
            sheet.Strip();
            sheet.Quality = 85;
            return sheet.ToByteArray(MagickFormat.Jpeg);
        });

    // The band is 40 Chinese characters wide, one of them margin at each side. Digits and small letters take 0.6 of one, capitals up to a whole.
    private static IEnumerable<string> WrapLine(string line)
    {
        var (row, filled, rows) = (new StringBuilder(), 0.0, 1);
        foreach (var rune in line.Trim().EnumerateRunes())
        {
            var charWidth = rune.IsAscii && rune.Value is not ((>= '@' and <= 'Z') or 'm' or 'w' or '%') ? 0.6 : 1;
            if (filled + charWidth > 37)
            {
                if (rows++ == MaxRowsOfLine)
                {
                    row.Append('…');
                    break;
                }
                yield return row.ToString();
                (row, filled) = (new StringBuilder(), 0);
            }
            row.Append(Rune.IsControl(rune) ? " " : rune.ToString());
            filled += charWidth;
        }
        yield return row.ToString();
    }
}
