namespace Qingjian.Exchange.Batches;

/// <summary>One file of a parcel.</summary>
/// <param name="Name">Its name in the zip.</param>
/// <param name="Sha256">Lower-case hexadecimal.</param>
/// <param name="Size">Bytes.</param>
/// <param name="Rows">Rows below the headings.</param>
internal sealed record ManifestFile(string Name, string Sha256, long Size, int Rows)
{
    public static ManifestFile Of(string name, byte[] content, int rows) => new(name, Convert.ToHexStringLower(SHA256.HashData(content)), content.Length, rows);
}

/// <summary>What a parcel says of itself. Its SHA-256 is the digest of the parcel.</summary>
/// <param name="Format">Edition of this layout.</param>
/// <param name="Sender">Division code of the bureau.</param>
/// <param name="Form">Name of the form; each has parcels of its own.</param>
/// <param name="Subject">What its rows are.</param>
/// <param name="KnownBy">Heading by which the receipt is to name them.</param>
/// <param name="Number">Running number, from 1.</param>
/// <param name="Previous">Digest of the parcel before; null for the first.</param>
/// <param name="Batch">Number of the sender's batch.</param>
/// <param name="PackedAt">When.</param>
/// <param name="Files">What it holds.</param>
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
    public const int Present = 1;
    public const string Rows = "rows.csv";

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, HouseJson.Options);
}
