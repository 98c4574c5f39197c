using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>
/// The copy of a paper that LibreOffice prints. Unlike Word it breaks lines at a no-break space, behind the slash of mg/m³, and between a Latin letter and the
/// comma after it; a word joiner holds them, which Word in turn may draw as a box.
/// </summary>
internal static partial class PrintCopy
{
    private const char Joiner = '\u2060';

    public static byte[] Of(byte[] docx)
    {
        using var copy = new MemoryStream();
        copy.Write(docx);
        using (var paper = WordprocessingDocument.Open(copy, isEditable: true))
            foreach (var text in paper.MainDocumentPart!.Document!.Descendants<Text>())
                text.Text = PreventBreaks(text.Text);
        return copy.ToArray();
    }

    internal static string PreventBreaks(string text) => UnwantedBreak().Replace(BeforeUnit().Replace(text, ""), $"{Joiner}");

    [GeneratedRegex(@"(?<=\d)\u00A0(?=\S)")]
    private static partial Regex BeforeUnit();

    [GeneratedRegex(@"(?<=[A-Za-z]/)(?=[A-Za-z])|(?<=[A-Za-z0-9²³%])(?=[，。；：、）])")]
    private static partial Regex UnwantedBreak();
}
