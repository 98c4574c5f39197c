using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using Qingjian.Platform.Documents.Papers.Writing;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Qingjian.Platform.Documents.Papers.Templates;

/// <summary>Fills a valid template with a paper. The frozen text is read back from the filled document, so the two say the same.</summary>
internal sealed class TemplateFill
{
    private static readonly (string Name, double Twips)[] Units = [("mm", 144 / 2.54), ("cm", 1440 / 2.54), ("in", 1440), ("pt", 20), ("pc", 240), ("pi", 240)];

    private readonly MainDocumentPart main;
    private readonly W.Body body;
    private readonly W.SectionProperties page;
    private readonly Dictionary<string, string> styles;

    private TemplateFill(MainDocumentPart main)
    {
        (this.main, body) = (main, main.Document!.Body!);
        page = (W.SectionProperties)body.LastChild!;
        styles = ResolveStyleIds(main);
    }

    /// <summary>The paper with the template's wording, and its DOCX.</summary>
    /// <param name="template">The template's bytes.</param>
    /// <param name="paper">The paper as its action wrote it.</param>
    /// <param name="words">What the placeholders within lines stand for.</param>
    /// <param name="at">Instant in the file's properties.</param>
    /// <param name="checkAddress">Address of the check page for the final text; null leaves the code out.</param>
    public static (PaperContent Content, byte[] Docx) Fill(
        byte[] template,
        PaperContent paper,
        IReadOnlyDictionary<string, string> words,
        DateTimeOffset at,
        Func<PaperContent, string?> checkAddress
    )
    {
        using var stream = new MemoryStream();
        stream.Write(template);
        using (var file = WordprocessingDocument.Open(stream, isEditable: true))
        {
            var fill = new TemplateFill(file.MainDocumentPart!);
            paper = fill.LayOut(paper, words);
            if (checkAddress(paper) is { } address)
                fill.AddCheckCode(Pictures.Code(address));
            fill.NumberPictures();
            PaperWriter.SetProperties(file, paper, at);
        }
        return (paper, stream.ToArray());
    }

    /// <summary>Heads and feet of the pages.</summary>
    public static IEnumerable<OpenXmlElement> ListHeadersAndFooters(MainDocumentPart main) =>
        main.HeaderParts.Select(part => (OpenXmlElement?)part.Header).Concat(main.FooterParts.Select(part => part.Footer)).OfType<OpenXmlElement>();

    /// <summary>In twentieths of a point.</summary>
    public static long TextWidth(W.SectionProperties page) =>
        page.GetFirstChild<W.PageSize>()?.Width is { } width && page.GetFirstChild<W.PageMargin>() is { } margin
            ? (long)(ToTwips(width) - ToTwips(margin.Left) - ToTwips(margin.Right))
            : PaperLook.TextWidth;

    // Not every program writes a whole number: some write a fraction, some a length with its unit.
    private static double ToTwips(OpenXmlSimpleType? length)
    {
        var text = length?.InnerText ?? "0";
        var (unit, twips) = Units.FirstOrDefault(each => text.EndsWith(each.Name, StringComparison.Ordinal), ("", 1));
        return double.Parse(text[..^unit.Length], CultureInfo.InvariantCulture) * twips;
    }

    private PaperContent LayOut(PaperContent paper, IReadOnlyDictionary<string, string> words)
    {
        var elements = body.ChildElements.Where(each => each != page).ToList();
        var placeholders = elements.FindAll(each => Placeholders.FindSolePlaceholder(each) is { } name && !words.ContainsKey(name));
        var sections = SplitSections(paper.Blocks, [.. placeholders.Select(place => Placeholders.FindSolePlaceholder(place)!)]);
        // A paper whose headings differ from the template's is inserted whole in place of all sections.
        if (sections.Count < placeholders.Count)
        {
            var first = elements.IndexOf(placeholders[0]);
            elements.RemoveRange(first + 1, elements.IndexOf(placeholders[^2]) - first);
            placeholders = [placeholders[0], placeholders[^1]];
        }

        body.RemoveAllChildren();
        var (head, blocks, begun) = (new List<string>(), new List<Block>(), false);
        foreach (var element in elements)
            if (placeholders.IndexOf(element) is >= 0 and var at)
            {
                Append(sections[at], (W.Paragraph)element);
                blocks.AddRange(sections[at]);
                begun = true;
            }
            else if (Placeholders.FindSolePlaceholder(element) is not { } name || words[name].Length > 0)
            {
                body.Append(element);
                var lines = FillWords(element, words);
                if (begun)
                    blocks.AddRange(lines);
                else
                    head.AddRange(lines.Select(line => line.Text));
            }
        if (body.LastChild is not W.Paragraph)
            body.Append(PaperBlocks.TrailingParagraph());
        body.Append(page);

        var filled = ListHeadersAndFooters(main).ToDictionary(part => part, part => FillWords(part, words));
        var printed = ListPageKinds().SelectMany(kind => page.Elements<W.HeaderFooterReferenceType>().Where(each => KindOf(each) == kind));
        var margins = printed.SelectMany(each => filled[main.GetPartById(each.Id!).RootElement!]).Select(line => line.Text).Distinct();
        return paper with { Head = head, Blocks = blocks, Margins = [.. margins] };
    }

    // The blocks for each section name. If the paper's headings differ from these names, there are only two parts: text and closing.
    private static List<List<Block>> SplitSections(IReadOnlyList<Block> blocks, IReadOnlyList<string> names)
    {
        List<Block> closing = blocks is [.., var last] && (last is SignOff || last == Placeholders.ClosingLine) ? [last] : [];
        var text = blocks.SkipLast(closing.Count).ToList();
        var headings = text.OfType<Paragraph>().Where(each => each.Kind == ParagraphKind.Heading).Select(each => Placeholders.StripOrdinal(each.Text));
        if (!headings.SequenceEqual(names.Skip(1).SkipLast(1)))
            return [text, closing];
        List<List<Block>> sections =
        [
            [],
        ];
        foreach (var block in text)
            if (block is Paragraph { Kind: ParagraphKind.Heading })
                sections.Add([]);
            else
                sections[^1].Add(block);
        return [.. sections, closing];
    }

    private List<Paragraph> FillWords(OpenXmlElement element, IReadOnlyDictionary<string, string> words)
    {
        foreach (var paragraph in element.Descendants().Prepend(element).OfType<W.Paragraph>().ToList())
            Placeholders.Fill(paragraph, words);
        return
        [
            .. Placeholders
                .ListParagraphs(element)
                .Select(each => new Paragraph(Placeholders.GetText(each), KindOf(each)))
                .Where(each => each.Text.Trim().Length > 0),
        ];
    }

    private ParagraphKind KindOf(W.Paragraph paragraph) =>
        Enum.GetValues<ParagraphKind>()
            .FirstOrDefault(kind => styles[PaperBlocks.StyleOf(kind)] == paragraph.ParagraphProperties?.ParagraphStyleId?.Val?.Value);

    // Running text takes the character formatting and the line pitch of its placeholder.
    private void Append(List<Block> section, W.Paragraph place)
    {
        var runFormat = place.Descendants<W.Run>().First(run => run.InnerText.Trim().Length > 0).RunProperties;
        var pitch = place.ParagraphProperties?.SpacingBetweenLines;
        var from = body.ChildElements.Count;
        PaperBlocks.Append(body, section, PaperLook.Official, main);
        foreach (var each in body.ChildElements.Skip(from).SelectMany(element => element.Descendants()).ToList())
            switch (each)
            {
                case W.ParagraphStyleId { Val.Value: { } id, Parent: W.ParagraphProperties properties } style:
                    style.Val = styles[id];
                    if (id is not (PaperLook.Body or PaperLook.Flush or PaperLook.Sign))
                        break;
                    properties.SpacingBetweenLines ??= (W.SpacingBetweenLines?)pitch?.CloneNode(true);
                    foreach (var run in properties.Parent!.Elements<W.Run>())
                        run.RunProperties = (W.RunProperties?)runFormat?.CloneNode(true);
                    break;
                case W.GridColumn column:
                    column.Width = ScaleWidth(column.Width);
                    break;
                case W.TableWidthType width:
                    width.Width = ScaleWidth(width.Width);
                    break;
            }
    }

    private string ScaleWidth(string? width) =>
        (long.Parse(width!, CultureInfo.InvariantCulture) * TextWidth(page) / PaperLook.TextWidth).ToString(CultureInfo.InvariantCulture);

    // Office programs keep the names of styles but change their ids. A style that was deleted is added again.
    private static Dictionary<string, string> ResolveStyleIds(MainDocumentPart main)
    {
        var all = (main.StyleDefinitionsPart ?? main.AddNewPart<StyleDefinitionsPart>()).Styles ??= new W.Styles();
        return PaperLook.Official.Styles.ToDictionary(
            own => own.Id,
            own =>
                (
                    all.Elements<W.Style>()
                        .FirstOrDefault(each => each.StyleId is not null && (each.StyleName?.Val?.Value == own.Name || each.StyleId == own.Id))
                    ?? all.AppendChild(own.ToXml())
                )
                    .StyleId!
                    .Value!
        );
    }

    private IEnumerable<W.HeaderFooterValues> ListPageKinds()
    {
        if (page.GetFirstChild<W.TitlePage>() is { } first && first.Val?.Value != false)
            yield return W.HeaderFooterValues.First;
        yield return W.HeaderFooterValues.Default;
        if (main.DocumentSettingsPart?.Settings?.GetFirstChild<W.EvenAndOddHeaders>() is { } even && even.Val?.Value != false)
            yield return W.HeaderFooterValues.Even;
    }

    private static W.HeaderFooterValues KindOf(W.HeaderFooterReferenceType reference) => reference.Type?.Value ?? W.HeaderFooterValues.Default;

    // The code has no placeholder: every page carries it, whatever the template did to the header.
    private void AddCheckCode(byte[] code)
    {
        foreach (var kind in ListPageKinds().Where(kind => page.Elements<W.HeaderReference>().All(each => KindOf(each) != kind)).ToList())
        {
            var part = main.AddNewPart<HeaderPart>();
            part.Header = new W.Header();
            page.PrependChild(new W.HeaderReference { Type = kind, Id = main.GetIdOfPart(part) });
        }
        foreach (var part in main.HeaderParts)
            (part.Header!.GetFirstChild<W.Paragraph>() ?? part.Header.AppendChild(PaperBlocks.TrailingParagraph())).Append(Pictures.CheckCode(part, code));
    }

    private void NumberPictures()
    {
        var id = 0u;
        foreach (
            var picture in ListHeadersAndFooters(main)
                .Prepend(body)
                .SelectMany(part => part.Descendants<DocumentFormat.OpenXml.Drawing.Wordprocessing.DocProperties>())
        )
            picture.Id = ++id;
    }
}
