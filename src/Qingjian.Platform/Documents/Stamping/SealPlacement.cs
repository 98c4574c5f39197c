using Qingjian.Platform.Documents.Ofd;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.Stamping;

/// <summary>Where a seal stands, in millimetres from the upper left corner of its page.</summary>
/// <param name="Page">From 1.</param>
/// <param name="OverSignOff">False where the paper has no agency and date below its text (落款).</param>
public sealed record SealPlace(int Page, double Left, double Top, double Width, double Height, bool OverSignOff);

/// <summary>Finds the place of the seal by what the pages print, so that it holds for a bureau's own template too.</summary>
internal static partial class SealPlacement
{
    // In millimetres: printers leave the edge of the sheet white.
    private const double Edge = 5;

    // The share of the seal that lies below the last line it covers.
    private const double Overhang = 0.13;

    private sealed record Line(string Text, PageBox Box);

    public static Outcome<SealPlace> Find(IReadOnlyList<PrintedPage> pages, SealPicture picture, string agency)
    {
        if (PictureSize.Of(picture.Png) is not { } size)
            return Refusal.Of("seal-picture-damaged", "印章的图样无法打开。请重新上传印模。");
        var (width, height) = ((double)picture.Millimetres, (double)picture.Millimetres * size.Height / size.Width);
        if (pages.Any(page => page.Width < width + 2 * Edge || page.Height < height + 2 * Edge))
            return Refusal.Of("seal-no-room", "文书的纸张过小，无法容纳该印章。请在“文书模板”中改用 A4 纸。");
        var (name, lines) = (KeepLetters(agency), pages.Select(GroupIntoLines).ToList());

        // The paper's own 落款 comes before those of its annexes. A 落款 that the text merely quotes is at the left.
        var signOffs = lines.SelectMany((page, at) => FindSignOffs(page, name).Select(box => (Page: at, Box: box))).ToList();
        if (signOffs.Count > 0)
        {
            var (page, box) = signOffs.FirstOrDefault(date => date.Box.Middle > pages[date.Page].Width * 0.4, signOffs[^1]);
            return PlaceOver(page, box, signOff: true);
        }
        // The letterhead is the largest line with the name, and a running head may have the name too.
        var heads = lines[0].Where(line => line.Box.Top < pages[0].Height / 4 && IsLetterhead(line.Text, name));
        return heads.MaxBy(line => Math.Round(line.Box.Height)) is { } head
            ? PlaceOver(0, head.Box, signOff: false)
            : FindEmptiestPlace(pages[^1], pages.Count, width, height);

        SealPlace PlaceOver(int page, PageBox line, bool signOff) =>
            new(
                page + 1,
                Math.Clamp(line.Middle - width / 2, Edge, pages[page].Width - Edge - width),
                Math.Clamp(line.Bottom - height * (1 - Overhang), Edge, pages[page].Height - Edge - height),
                width,
                height,
                signOff
            );
    }

    // Finds dates on a line of their own below the agency's name. A form may add （印章）. The box includes the name if that takes one line.
    private static IEnumerable<PageBox> FindSignOffs(List<Line> lines, string name) =>
        from at in Enumerable.Range(0, lines.Count)
        where Date().IsMatch(lines[at].Text)
        from count in Enumerable.Range(1, Math.Min(at, 3))
        where JoinText(lines[(at - count)..at]) is var above && SealWord().Replace(above, "") == name
        select count == 1 ? PageBox.Around([lines[at - 1].Box, lines[at].Box]) : lines[at].Box;

    private static bool IsLetterhead(string text, string name) =>
        text.StartsWith(name, StringComparison.Ordinal) || (text.Length * 3 > name.Length && name.StartsWith(text, StringComparison.Ordinal));

    // The highest place at the right of the page where the seal covers least, below the running head and above the foot.
    private static SealPlace FindEmptiestPlace(PrintedPage page, int number, double width, double height)
    {
        var left = Math.Max(Edge, page.Width * 0.85 - width);
        var lowest = Math.Max(Edge, page.Height * 0.9 - height);
        var top = Enumerable
            .Range(10, 51)
            .Select(step => Edge + (lowest - Edge) * step / 60)
            .MinBy(each => page.Items.Sum(item => item.Box.Intersect(new(left, each, left + width, each + height)).Area));
        return new(number, left, top, width, height, OverSignOff: false);
    }

    // In the order of painting, so that a watermark or a text box beside a line does not become a part of it.
    private static List<Line> GroupIntoLines(PrintedPage page)
    {
        var rows = new List<List<PageLetter>>();
        foreach (var letter in page.Items.OfType<PageLetter>().Where(letter => !string.IsNullOrWhiteSpace(letter.Text)))
            if (rows is [.., [.., var last] row] && Math.Abs(last.Matrix.F - letter.Matrix.F) < letter.Size / 2)
                row.Add(letter);
            else
                rows.Add([letter]);
        return rows.ConvertAll(row => new Line(
            KeepLetters(string.Concat(row.Select(letter => letter.Text))),
            PageBox.Around(row.Select(letter => letter.Box))
        ));
    }

    private static string JoinText(List<Line> lines) => string.Concat(lines.Select(line => line.Text));

    private static string KeepLetters(string text) => string.Concat(text.Where(char.IsLetterOrDigit));

    [GeneratedRegex("[印盖公]?章$")]
    private static partial Regex SealWord();

    [GeneratedRegex(@"^\d{4}年\d{1,2}月\d{1,2}日$")]
    private static partial Regex Date();
}
