using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Qingjian.Platform.Documents.Papers.Writing;

/// <summary>Turns blocks into WordprocessingML.</summary>
internal static class PaperBlocks
{
    private const int LabelWidth = 1500;

    // In characters. A row that may not be split is cut off if it is higher than a page, and a formula of very few words (同意结案) says nothing by itself.
    private const int MaxUnsplitLength = 500,
        MaxFormulaLength = 40;

    public static void Append(Body body, IEnumerable<Block> blocks, PaperLook look, MainDocumentPart main)
    {
        Block? last = null;
        foreach (var block in blocks)
        {
            // The seal reaches below the date, and must not cover an annex.
            if (last is SignOff && block is Paragraph { Kind: ParagraphKind.Caption })
                body.Append(StyledParagraph(PaperLook.Flush, ""), StyledParagraph(PaperLook.Flush, ""));
            last = block;
            if (block is SignOff or SignatureLines or SignedLine)
                KeepWithNext(body, 2);
            else if (block is Paragraph { Ends: true })
                KeepWithNext(body, 1);
            body.Append(RenderBlock(block, look, main));
        }
    }

    private static IEnumerable<OpenXmlElement> RenderBlock(Block block, PaperLook look, MainDocumentPart main) =>
        block switch
        {
            Paragraph paragraph => paragraph.Text.Split('\n').Select(line => StyledParagraph(StyleOf(paragraph.Kind), line)),
            Form form => [Table(form, main)],
            DataTable table => [Table(table), Gap(20, 20)],
            Diagram diagram => [RenderChart(diagram, main)],
            SignOff sign => look.IsOfficial ? RenderSealSignOff(sign, main) : RenderSignOff(sign),
            SignedLine signed => [RenderSignedLine(signed, main)],
            SignatureLines lines => lines.Lines.Select((line, at) => WithKeepNext(StyledParagraph(PaperLook.Flush, line), at < lines.Lines.Count - 1)),
            Photo photo => RenderPhoto(photo, main),
        };

    public static W.Paragraph StyledParagraph(string style, string text)
    {
        var paragraph = new W.Paragraph(new ParagraphProperties { ParagraphStyleId = new ParagraphStyleId { Val = style } });
        if (text.Length > 0)
            paragraph.Append(Run(text));
        return paragraph;
    }

    /// <summary>The ending is never alone on a page: the last non-empty paragraphs or rows stay with it.</summary>
    private static void KeepWithNext(Body body, int lines)
    {
        var kept = 0;
        foreach (var line in body.ChildElements.Reverse().SelectMany(LinesBottomUp))
        {
            SetKeepNext(line);
            if (line.InnerText.Length > 0 && ++kept == lines)
                return;
        }

        static IEnumerable<OpenXmlElement> LinesBottomUp(OpenXmlElement each) => each is W.Table ? each.Elements<TableRow>().Reverse() : new[] { each };
    }

    // A row is kept with what follows by marking its paragraphs.
    private static void SetKeepNext(OpenXmlElement line)
    {
        foreach (var paragraph in line.Descendants().Prepend(line).OfType<W.Paragraph>().ToList())
        {
            var properties = paragraph.ParagraphProperties ??= new();
            (properties.KeepNext, properties.WidowControl) = (new KeepNext(), new WidowControl());
        }
    }

    /// <summary>A paragraph of one point after a closing table, so that it opens no page of its own.</summary>
    public static W.Paragraph TrailingParagraph() =>
        new(new ParagraphProperties(new SnapToGrid { Val = false }, new SpacingBetweenLines { Line = "20", LineRule = LineSpacingRuleValues.Exact }));

    public static Run Run(string text) => new(new Text(UnbrokenText.KeepUnitsTogether(XmlText.Sanitise(text))) { Space = SpaceProcessingModeValues.Preserve });

    public static SimpleField PageField(string name) => new(Run("1")) { Instruction = $" {name} " };

    public static string StyleOf(ParagraphKind kind) =>
        kind switch
        {
            ParagraphKind.Body => PaperLook.Body,
            ParagraphKind.Flush => PaperLook.Flush,
            ParagraphKind.Heading => PaperLook.Heading,
            ParagraphKind.Subheading => PaperLook.Subheading,
            ParagraphKind.Caption => PaperLook.Caption,
            _ => PaperLook.Note,
        };

    private static W.Paragraph WithKeepNext(W.Paragraph line, bool withNext)
    {
        line.ParagraphProperties!.KeepNext = withNext ? new KeepNext() : null;
        return line;
    }

    private static W.Paragraph Gap(int before, int after, int line = 240) =>
        new(
            new ParagraphProperties(
                new SpacingBetweenLines
                {
                    Before = $"{before}",
                    After = $"{after}",
                    Line = $"{line}",
                    LineRule = LineSpacingRuleValues.Auto,
                }
            )
        );

    private static W.Paragraph RenderSignedLine(SignedLine signed, MainDocumentPart main)
    {
        var line = StyledParagraph(PaperLook.Flush, signed.Before);
        // The picture is higher than a line of text: this line grows with it.
        line.ParagraphProperties!.SpacingBetweenLines = new SpacingBetweenLines { Line = $"{PaperLook.LinePitch}", LineRule = LineSpacingRuleValues.AtLeast };
        if (Pictures.Signature(main, signed.Picture) is { } picture)
            line.Append(picture);
        line.Append(Run(signed.After));
        return line;
    }

    // Picture and words stay on one page; two photos fit on it.
    private static IEnumerable<W.Paragraph> RenderPhoto(Photo photo, MainDocumentPart main)
    {
        if (photo.Picture is { } bytes && Pictures.Photo(main, bytes, photo.Large) is { } picture)
        {
            var frame = Gap(120, 60);
            frame.ParagraphProperties!.KeepNext = new KeepNext();
            frame.ParagraphProperties.Justification = new Justification { Val = JustificationValues.Center };
            frame.Append(picture);
            yield return frame;
        }
        for (var at = 0; at < photo.Lines.Count; at++)
        {
            var line = StyledParagraph(PaperLook.Note, photo.Lines[at]);
            if (at < photo.Lines.Count - 1)
                line.ParagraphProperties!.KeepNext = new KeepNext();
            yield return line;
        }
    }

    private static W.Paragraph RenderChart(Diagram diagram, MainDocumentPart main)
    {
        var paragraph = Gap(120, 120);
        paragraph.Append(Pictures.Chart(main, diagram));
        return paragraph;
    }

    private static IEnumerable<OpenXmlElement> RenderSignOff(SignOff sign) =>
        [Gap(0, 60, 360), StyledParagraph(PaperLook.Sign, sign.Agency), StyledParagraph(PaperLook.Sign, PaperWords.Of(sign.Date))];

    // Two lines of room for the seal; agency and date four characters in from the right, the shorter centred on the longer.
    private static IEnumerable<OpenXmlElement> RenderSealSignOff(SignOff sign, MainDocumentPart main)
    {
        yield return StyledParagraph(PaperLook.Sign, "");
        yield return StyledParagraph(PaperLook.Sign, "");
        // Programs that put an electronic seal on a paper look for a bookmark.
        var marks = main.Document!.Descendants<BookmarkStart>().Count();
        var (agency, mark) = (BuildIndentedLine(sign.Agency), $"{1000 + marks}");
        agency.Append(new BookmarkStart { Id = mark, Name = "印章" }, new BookmarkEnd { Id = mark });
        yield return agency;
        var date = BuildIndentedLine(PaperWords.Of(sign.Date));
        date.ParagraphProperties!.KeepNext = new KeepNext { Val = false };
        yield return date;

        W.Paragraph BuildIndentedLine(string text)
        {
            var line = StyledParagraph(PaperLook.Sign, text);
            var widest = Math.Max(Width(sign.Agency), Width(PaperWords.Of(sign.Date)));
            line.ParagraphProperties!.Indentation = new Indentation { Right = $"{(int)(320 * (3 + (widest - Width(text)) / 2))}" };
            return line;
        }

        static double Width(string text) => text.Sum(c => c < 128 ? 0.5 : 1.0);
    }

    private static Table Table(Form form, MainDocumentPart main)
    {
        var half = PaperLook.TextWidth / 2;
        int[] columns = [LabelWidth, half - LabelWidth, LabelWidth, PaperLook.TextWidth - half - LabelWidth];
        var table = Table(columns);
        foreach (var row in form.Rows)
        {
            // An opinion stays with its signature, and a signature below a mere formula with the row above.
            var unsplittable = row.Fields.Any(field => field.Signature is not null) && row.Fields.All(field => field.Value.Length <= MaxUnsplitLength);
            var properties = unsplittable ? new TableRowProperties(new CantSplit()) : new TableRowProperties();
            if (row.Fields.All(field => field is { Signature: not null, Value.Length: <= MaxFormulaLength }) && table.LastChild is TableRow above)
                SetKeepNext(above);
            var line = new TableRow(properties);
            properties.Append(new TableRowHeight { Val = (uint)Math.Max(520, row.Lines * 380 + 140), HeightType = HeightRuleValues.AtLeast });
            for (var i = 0; i < row.Fields.Count; i++)
            {
                var field = row.Fields[i];
                line.Append(Cell(columns[i * 2], [StyledParagraph(PaperLook.Label, field.Label)]));
                var wide = row.Fields.Count == 1;
                var width = wide ? PaperLook.TextWidth - LabelWidth : columns[i * 2 + 1];
                var lines = field.Value.Split('\n').Select(text => StyledParagraph(PaperLook.Cell, text)).ToList();
                if (field.Handwriting is { } handwriting && Pictures.Signature(main, handwriting) is { } picture)
                {
                    lines.Add(StyledParagraph(PaperLook.CellSign, ""));
                    lines[^1].ParagraphProperties!.SpacingBetweenLines = new SpacingBetweenLines { Line = "380", LineRule = LineSpacingRuleValues.AtLeast };
                    lines[^1].Append(picture);
                }
                if (field.Signature is { } signed)
                    lines.AddRange(signed.Split('\n').Select(text => StyledParagraph(PaperLook.CellSign, text)));
                line.Append(Cell(width, lines, wide ? 3 : 1));
            }
            table.Append(line);
        }
        return table;
    }

    private static Table Table(DataTable data)
    {
        var sum = data.Widths.Sum();
        var columns = data.Widths.Select(share => PaperLook.TextWidth * share / sum).ToArray();
        var table = Table(columns, "7F7F7F");
        foreach (var (row, at) in data.Rows.Select((row, at) => (row, at)))
        {
            var line = new TableRow(at == 0 ? new TableRowProperties(new CantSplit(), new TableHeader()) : new TableRowProperties(new CantSplit()));
            for (var column = 0; column < columns.Length; column++)
            {
                var style =
                    at == 0 ? PaperLook.TableHead
                    : column >= data.FiguresFrom ? PaperLook.TableFigure
                    : PaperLook.TableText;
                line.Append(Cell(columns[column], [StyledParagraph(style, row[column])], shade: at == 0 ? "E8EDF2" : null));
            }
            table.Append(line);
        }
        return table;
    }

    private static Table Table(int[] columns, StringValue? colour = null)
    {
        return new Table(
            new TableProperties(
                new TableWidth { Width = $"{PaperLook.TextWidth}", Type = TableWidthUnitValues.Dxa },
                new TableBorders(
                    Edge<TopBorder>(8),
                    Edge<LeftBorder>(8),
                    Edge<BottomBorder>(8),
                    Edge<RightBorder>(8),
                    Edge<InsideHorizontalBorder>(4),
                    Edge<InsideVerticalBorder>(4)
                ),
                new TableLayout { Type = TableLayoutValues.Fixed }
            ),
            new TableGrid(columns.Select(width => new GridColumn { Width = $"{width}" }))
        );

        T Edge<T>(uint size)
            where T : BorderType, new() =>
            new()
            {
                Val = BorderValues.Single,
                Size = size,
                Color = colour,
            };
    }

    private static TableCell Cell(int width, IEnumerable<W.Paragraph> content, int span = 1, string? shade = null)
    {
        var properties = new TableCellProperties(new TableCellWidth { Width = $"{width}", Type = TableWidthUnitValues.Dxa });
        if (span > 1)
            properties.Append(new GridSpan { Val = span });
        if (shade is not null)
            properties.Append(new Shading { Val = ShadingPatternValues.Clear, Fill = shade });
        properties.Append(new TableCellVerticalAlignment { Val = TableVerticalAlignmentValues.Center });
        var cell = new TableCell(properties);
        cell.Append(content);
        return cell;
    }
}
