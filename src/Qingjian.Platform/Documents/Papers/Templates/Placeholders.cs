using DocumentFormat.OpenXml;
using Qingjian.Platform.Documents.Papers.Issuing;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Qingjian.Platform.Documents.Papers.Templates;

/// <summary>{{名称}} in a template: a word within a line, or a section, which is a paragraph by itself.</summary>
internal static partial class Placeholders
{
    public const string Agency = "机关名称",
        Title = "文书标题",
        Number = "文号";
    public const string WholeText = "正文",
        Opening = "当事人",
        Closing = "落款";

    /// <summary>Words that every paper has in its head.</summary>
    public static readonly string[] HeadWords = [Agency, Title, Number];

    /// <summary>The placeholder paragraph that stands for agency and date when a template is generated.</summary>
    public static readonly Paragraph ClosingLine = new(ToPlaceholder(Closing));

    /// <summary>Also with the braces and blanks of a Chinese keyboard.</summary>
    [GeneratedRegex(@"[{｛]{2}\s*([^{}｛｝]*?)\s*[}｝]{2}")]
    public static partial Regex Pattern { get; }

    public static string ToPlaceholder(string name) => "{{" + name + "}}";

    /// <summary>The sections of a kind, in their order.</summary>
    public static IReadOnlyList<string> ListSections(PaperOutline? outline) =>
        outline is null ? [WholeText, Closing] : [Opening, .. outline.Headings.Select(StripOrdinal), Closing];

    /// <summary>A heading without its ordinal.</summary>
    public static string StripOrdinal(string heading) => heading[(heading.IndexOf('、', StringComparison.Ordinal) + 1)..];

    /// <summary>The words that every paper has, by name.</summary>
    public static Dictionary<string, string> BuildCommonWords(PaperHead head, string title) =>
        new()
        {
            [Agency] = head.Agency.Name,
            [Title] = title,
            [Number] = head.Number ?? "",
            ["日期"] = PaperWords.Of(head.Day),
            ["机关地址"] = head.Agency.Address,
            ["机关电话"] = head.Agency.Phone,
        };

    /// <summary>The name of the placeholder that makes up a whole paragraph; null for anything else.</summary>
    public static string? FindSolePlaceholder(OpenXmlElement element) =>
        element is W.Paragraph paragraph
        && GetText(paragraph).Trim() is var text
        && Pattern.Match(text) is { Success: true } found
        && found.Length == text.Length
            ? found.Groups[1].Value
            : null;

    /// <summary>The paragraphs that are printed. A text box is stored twice, and its copy for older programs is skipped.</summary>
    public static IEnumerable<W.Paragraph> ListParagraphs(OpenXmlElement within) =>
        within.Descendants().Prepend(within).OfType<W.Paragraph>().Where(each => !each.Ancestors<AlternateContentFallback>().Any());

    /// <summary>The text of a paragraph, with × for a page number.</summary>
    public static string GetText(W.Paragraph paragraph)
    {
        var (parts, fieldDepth) = (new List<string>(), 0);
        foreach (var each in OwnDescendants<OpenXmlElement>(paragraph))
        {
            var mark = (each as W.FieldChar)?.FieldCharType?.Value;
            fieldDepth +=
                mark == W.FieldCharValues.Begin ? 1
                : mark == W.FieldCharValues.End ? -1
                : 0;
            parts.Add(
                each switch
                {
                    _ when each is W.SimpleField || mark == W.FieldCharValues.Begin => "×",
                    _ when fieldDepth > 0 || each.Ancestors<W.SimpleField>().Any() => "",
                    W.Text text => text.Text,
                    W.TabChar => "　",
                    W.NoBreakHyphen => "-",
                    W.Break or W.CarriageReturn => "\n",
                    _ => "",
                }
            );
        }
        return string.Concat(parts);
    }

    /// <summary>Replaces the placeholders, each in the formatting of its first brace, because office programs may split a placeholder over several runs.
    /// Inserted text is not scanned again, so it stays plain text.</summary>
    public static void Fill(W.Paragraph paragraph, IReadOnlyDictionary<string, string> words)
    {
        var texts = OwnDescendants<W.Text>(paragraph).ToList();
        var lengths = texts.ConvertAll(text => text.Text.Length);
        foreach (var found in Pattern.Matches(string.Concat(texts.Select(text => text.Text))).Reverse())
        {
            var (start, word) = (0, XmlText.Sanitise(words.GetValueOrDefault(found.Groups[1].Value, "")));
            foreach (var (text, length) in texts.Zip(lengths))
            {
                var (from, to) = (Math.Max(found.Index - start, 0), Math.Min(found.Index + found.Length - start, length));
                start += length;
                if (from >= to)
                    continue;
                (text.Text, text.Space, word) = (text.Text[..from] + word + text.Text[to..], SpaceProcessingModeValues.Preserve, "");
            }
        }
    }

    private static IEnumerable<T> OwnDescendants<T>(W.Paragraph paragraph)
        where T : OpenXmlElement => paragraph.Descendants<T>().Where(each => each.Ancestors<W.Paragraph>().First() == paragraph);
}
