using System.Text.Json.Serialization;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>
/// A record as a phone showed it for reading and signing. Its paper is set from these very words, so what is printed is what was read; the number, which
/// the phone may not have known, is all that the house adds.
/// </summary>
/// <param name="Exhibits">Ids that the phone gave its files, in the order of the catalogue.</param>
/// <param name="Colleague">The code by which the second phone's notes were taken in; null when they were not.</param>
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
    /// <summary>How what phones write is read: nothing that is needed may lack, and a newer phone may say more.</summary>
    public static readonly JsonSerializerOptions Reading = new(StoredJson.Options)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    internal sealed record Exhibit(string FileId, string Sha256, string Subject, string Proves, string Place);

    internal sealed record Cell(string Label, string Value);

    internal sealed record Part(string Title, IReadOnlyList<string> Paragraphs);

    /// <exception cref="JsonException">The text is no sheet.</exception>
    public static SignedSheet Read(string text) => JsonSerializer.Deserialize<SignedSheet>(text, Reading) ?? throw new JsonException("No sheet.");

    /// <summary>Whether all that the content says of the facts stands in the words that were read.</summary>
    public bool ShowsItsContent()
    {
        var read = string.Join('\n', Parts.SelectMany(part => part.Paragraphs));
        string[] said = [Content.Production, Content.Permits, Content.Treatment, Content.Violation, Content.Sampling, Content.Measures, Content.Other];
        return said.SelectMany(text => text.Split('\n')).All(line => read.Contains(line.Trim(), StringComparison.Ordinal));
    }

    /// <summary>Its blocks; numbers of people stand as <paramref name="shown"/> has them, which may be masked.</summary>
    public IEnumerable<Block> Blocks(RecordContent shown)
    {
        var numbers = Numbers(Content).Zip(Numbers(shown)).Where(pair => pair.First.Length > 0 && pair.First != pair.Second).ToList();
        yield return new Form([.. Head.Select(row => new FormRow([.. row.Select(cell => new Field(cell.Label, Masked(cell.Value)))]))]);
        foreach (var part in Parts)
        {
            yield return new Paragraph(part.Title, ParagraphKind.Heading);
            foreach (var text in part.Paragraphs)
                yield return new Paragraph(Masked(text));
        }

        string Masked(string text) => numbers.Aggregate(text, (each, pair) => each.Replace(pair.First, pair.Second, StringComparison.Ordinal));
    }

    private static IEnumerable<string> Numbers(RecordContent content) =>
        [content.SiteContactIdentity, content.PartyIdentity ?? "", content.SiteContactPhone, .. content.Interviews.Select(talk => talk.Identity)];
}
