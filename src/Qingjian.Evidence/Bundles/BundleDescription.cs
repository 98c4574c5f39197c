using System.Text.Encodings.Web;
using System.Text.Json;

namespace Qingjian.Evidence.Bundles;

/// <summary>What a bundle says of itself in words: <c>说明.json</c>. The log holds its digest in a <see cref="Handout"/>, so no word of it can be
/// changed unseen, and nothing that it lists can be taken out.</summary>
/// <param name="Title">What the bundle is about.</param>
/// <param name="HandedOutBy">Name and post of whoever exported the bundle from the installation.</param>
/// <param name="HandedOutAt">When, by the server's clock.</param>
/// <param name="Items">Files, papers and sealed records, in the order in which they entered the log.</param>
/// <param name="Custody">One step for each entry of the bundle, in the order of the log; those of this handing-out are not among them.</param>
/// <param name="Withheld">Names of what belongs to the object and is not in the bundle, because no entry has its digest.</param>
public sealed record BundleDescription(
    string Title,
    string HandedOutBy,
    DateTimeOffset HandedOutAt,
    IReadOnlyList<DescribedItem> Items,
    IReadOnlyList<CustodyStep> Custody,
    IReadOnlyList<string> Withheld
)
{
    /// <summary>Its name inside a bundle.</summary>
    public const string FileName = "说明.json";

    /// <summary>The file: UTF-8, with Chinese as it is.</summary>
    public byte[] ToBytes()
    {
        using var bytes = new MemoryStream();
        using (var writer = new Utf8JsonWriter(bytes, new JsonWriterOptions { Indented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
            JsonSerializer.Serialize(writer, this, DescriptionJson.Default.BundleDescription);
        return bytes.ToArray();
    }
}

/// <summary>One piece of evidence.</summary>
/// <param name="Name">What people call it.</param>
/// <param name="Kind">What it is, e.g. 照片.</param>
/// <param name="File">Where it lies in the bundle: <see cref="BundleWriter.PathOf"/>.</param>
/// <param name="Sha256">Lower-case hexadecimal SHA-256 of its bytes.</param>
/// <param name="Size">Bytes.</param>
/// <param name="Facts">What it shows and proves, who took it, when and where.</param>
public sealed record DescribedItem(string Name, string Kind, string File, string Sha256, long Size, IReadOnlyList<ItemFact> Facts);

/// <summary>One statement about an item.</summary>
/// <param name="Label">E.g. 拍摄地点.</param>
/// <param name="Text">Plain text.</param>
public sealed record ItemFact(string Label, string Text);

/// <summary>Who had the evidence in hand, and what he did.</summary>
/// <param name="Index">Index of the entry in the log.</param>
/// <param name="At">Time of the entry.</param>
/// <param name="Who">Name and post at that time.</param>
/// <param name="What">The action in words.</param>
/// <param name="File">Where the content of the entry lies in the bundle; null when it is not handed out.</param>
/// <param name="OfAll">A step of the matter or a handing-out, which concerns every item that entered before it; otherwise it concerns its file alone.</param>
public sealed record CustodyStep(long Index, DateTimeOffset At, string Who, string What, string? File, bool OfAll);
