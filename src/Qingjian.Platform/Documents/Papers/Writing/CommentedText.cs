using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Qingjian.Platform.Documents.Papers.Writing;

/// <summary>A remark in the margin of a text.</summary>
/// <param name="Start">The first character that it is about.</param>
/// <param name="End">The position after the last; equal to <paramref name="Start"/> for a remark on something that is missing there.</param>
/// <param name="Lines">Its paragraphs.</param>
public sealed record MarginRemark(int Start, int End, IReadOnlyList<string> Lines);

/// <summary>Writes a plain text as a Word document with comments (批注).</summary>
public static class CommentedText
{
    /// <summary>The DOCX bytes. Each line of the text is a paragraph, and a remark may run across several.</summary>
    /// <param name="text">The text.</param>
    /// <param name="remarks">The comments.</param>
    /// <param name="author">The author's name on the comments.</param>
    public static byte[] Write(string text, IReadOnlyList<MarginRemark> remarks, string author)
    {
        using var stream = new MemoryStream();
        using (var file = WordprocessingDocument.Create(stream, WordprocessingDocumentType.Document))
        {
            var main = file.AddMainDocumentPart();
            PaperWriter.AddStyles(main, PaperLook.Official);
            main.Document = new Document(new Body(BuildParagraphs(text, remarks)));
            main.AddNewPart<WordprocessingCommentsPart>().Comments = new Comments(
                remarks.Select(
                    (remark, at) =>
                        new Comment(remark.Lines.Select(line => new W.Paragraph(PaperBlocks.Run(line)))) { Id = Id(at), Author = XmlText.Sanitise(author) }
                )
            );
        }
        return stream.ToArray();
    }

    private static IEnumerable<OpenXmlElement> BuildParagraphs(string text, IReadOnlyList<MarginRemark> remarks)
    {
        var starts = remarks.Index().ToLookup(each => Math.Clamp(each.Item.Start, 0, text.Length), each => Id(each.Index));
        var ends = remarks.Index().ToLookup(each => Math.Clamp(each.Item.End, 0, text.Length), each => Id(each.Index));
        var (paragraph, from) = (PaperBlocks.StyledParagraph(PaperLook.Body, ""), 0);
        for (var at = 0; at <= text.Length; at++)
        {
            var endsParagraph = at == text.Length || text[at] == '\n';
            if (!endsParagraph && !starts.Contains(at) && !ends.Contains(at))
                continue;
            if (at > from)
                paragraph.Append(PaperBlocks.Run(text[from..at]));
            from = at;
            foreach (var id in starts[at])
                paragraph.Append(new CommentRangeStart { Id = id });
            foreach (var id in ends[at])
                paragraph.Append(new CommentRangeEnd { Id = id }, new Run(new CommentReference { Id = id }));
            if (!endsParagraph)
                continue;
            yield return paragraph;
            (paragraph, from) = (PaperBlocks.StyledParagraph(PaperLook.Body, ""), at + 1);
        }
    }

    private static string Id(int at) => at.ToString(System.Globalization.CultureInfo.InvariantCulture);
}
