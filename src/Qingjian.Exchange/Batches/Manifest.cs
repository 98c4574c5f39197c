using System.Text.Json.Serialization;

namespace Qingjian.Exchange.Batches;

/// <summary>One file of a parcel.</summary>
/// <param name="Name">Its name in the zip.</param>
/// <param name="Sha256">Lower-case hexadecimal.</param>
/// <param name="Size">Bytes.</param>
/// <param name="Rows">Rows below the headings.</param>
internal sealed record ManifestFile(string Name, string Sha256, long Size, int Rows)
{
    /// <summary>Of an attachment: the place of its row, from 0, and the name under which it was uploaded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Row { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Title { get; init; }

    public bool Matches(byte[] content) => Size == content.Length && Sha256 == Convert.ToHexStringLower(SHA256.HashData(content));

    public static ManifestFile Of(string name, byte[] content, int rows) => new(name, Convert.ToHexStringLower(SHA256.HashData(content)), content.Length, rows);
}

/// <summary>The description of a parcel's contents. Its SHA-256 is the digest of the parcel.</summary>
/// <param name="Format">Edition of this layout.</param>
/// <param name="Sender">Division code of the bureau.</param>
/// <param name="Form">Name of the form; each has parcels of its own.</param>
/// <param name="Subject">What its rows are.</param>
/// <param name="KnownBy">Heading by which the receipt is to name them.</param>
/// <param name="Number">Running number, from 1.</param>
/// <param name="Previous">Digest of the parcel before; null for the first.</param>
/// <param name="Batch">Number of the sender's batch.</param>
/// <param name="PackedAt">When.</param>
/// <param name="Files">Its table, then the attachments of the rows.</param>
internal sealed record Manifest(
    int Format,
    string Sender,
    string Form,
    string Subject,
    string KnownBy,
    int Number,
    string? Previous,
    string Batch,
    DateTimeOffset PackedAt,
    IReadOnlyList<ManifestFile> Files
)
{
    public const int CurrentFormat = 1;
    public const string RowsFileName = "rows.csv";

    /// <summary>Division code of the receiving partner; null in a parcel for the bureau above.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? To { get; init; }

    /// <summary>Name in the zip of the attachment at a place, from 0.</summary>
    public static string AttachmentName(int at) => $"files/{at + 1}";

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, StoredJson.Options);
}
