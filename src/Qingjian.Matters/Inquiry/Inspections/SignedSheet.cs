using System.Text.Json.Serialization;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>A record as a phone showed it for reading and signing. Its paper is set from exactly this text, so what is printed is what was read; the server
/// adds only the number, which the phone may not have known.</summary>
/// <param name="Exhibits">Ids that the phone gave its files, in the order of the catalogue.</param>
/// <param name="Colleague">The code by which the second phone's notes were imported; null if they were not.</param>
/// <param name="Head">Rows of the form at the top.</param>
internal sealed record SignedSheet(
    string NotebookId,
    DateTimeOffset StartedAt,
    DateTimeOffset EndedAt,
    RecordContent Content,
    IReadOnlyList<SignedSheet.Exhibit> Exhibits,
    string? Colleague,
    IReadOnlyList<IReadOnlyList<SignedSheet.Cell>> Head,
    IReadOnlyList<SignedSheet.Part> Parts
)
{
    /// <summary>Options for reading what phones write: required members must be present, and extra members from a newer phone are ignored.</summary>
    public static readonly JsonSerializerOptions ReadOptions = new(StoredJson.Options)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    internal sealed record Exhibit(string FileId, string Sha256, string Subject, string Proves, string Place);

    internal sealed record Cell(string Label, string Value);

    internal sealed record Part(string Title, IReadOnlyList<string> Paragraphs);

    /// <exception cref="JsonException">The text is not a sheet.</exception>
    public static SignedSheet Read(string text) => JsonSerializer.Deserialize<SignedSheet>(text, ReadOptions) ?? throw new JsonException("No sheet.");

    /// <summary>Whether every statement of fact in the content appears in the text that was read.</summary>
    public bool ShowsItsContent()
    {
        var sheetText = string.Join('\n', Parts.SelectMany(part => part.Paragraphs));
        string[] factTexts = [Content.Production, Content.Permits, Content.Treatment, Content.Violation, Content.Sampling, Content.Measures, Content.Other];
        return factTexts.SelectMany(text => text.Split('\n')).All(line => sheetText.Contains(line.Trim(), StringComparison.Ordinal));
    }

    /// <summary>Builds the sheet's blocks. Identity and telephone numbers appear as in <paramref name="shown"/>, where they may be masked.</summary>
    public IEnumerable<Block> BuildBlocks(RecordContent shown)
    {
        var replacements = ListPersonalNumbers(Content)
            .Zip(ListPersonalNumbers(shown))
            .Where(pair => pair.First.Length > 0 && pair.First != pair.Second)
            .ToList();
        yield return new Form([.. Head.Select(row => new FormRow([.. row.Select(cell => new Field(cell.Label, MaskNumbers(cell.Value)))]))]);
        foreach (var part in Parts)
        {
            yield return new Paragraph(part.Title, ParagraphKind.Heading);
            foreach (var text in part.Paragraphs)
                yield return new Paragraph(MaskNumbers(text));
        }

        string MaskNumbers(string text) => replacements.Aggregate(text, (each, pair) => each.Replace(pair.First, pair.Second, StringComparison.Ordinal));
    }

    private static IEnumerable<string> ListPersonalNumbers(RecordContent content) =>
        [content.SiteContactIdentity, content.PartyIdentity ?? "", content.SiteContactPhone, .. content.Interviews.Select(talk => talk.Identity)];
}
