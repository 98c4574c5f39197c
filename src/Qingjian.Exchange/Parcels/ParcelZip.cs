using System.IO.Compression;
using Qingjian.Exchange.Batches;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Exchange.Parcels;

/// <summary>A parcel as a zip file. Its contents are untrusted when it is opened.</summary>
/// <param name="ManifestBytes">The bytes that the attestation covers.</param>
/// <param name="Rows">The table, CSV with Chinese headings.</param>
/// <param name="Attestation">The proof that the sender's log contains the manifest.</param>
internal sealed record ParcelZip(byte[] ManifestBytes, byte[] Rows, Attestation Attestation)
{
    /// <summary>Most bytes of the zip, and of each member unpacked.</summary>
    public const int MaxBytes = 30 << 20;

    private const string ManifestName = "manifest.json",
        CheckpointName = "checkpoint",
        ProofName = "proof.json";

    private static readonly JsonSerializerOptions StrictJson = new(StoredJson.Options)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private sealed record Proof(long Index, byte[] Entry, IReadOnlyList<string> Path);

    /// <summary>The attachments of its rows, in the order of the manifest.</summary>
    public IReadOnlyList<byte[]> Attached { get; init; } = [];

    /// <summary>Its rows, the headings first.</summary>
    public Outcome<IReadOnlyList<SheetRow>> Table()
    {
        using var csv = new MemoryStream(Rows);
        return SheetReader.Read(csv);
    }

    public byte[] ToBytes()
    {
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            WriteEntry(ManifestName, ManifestBytes);
            WriteEntry(Manifest.RowsFileName, Rows);
            foreach (var (at, content) in Attached.Index())
                WriteEntry(Manifest.AttachmentName(at), content);
            WriteEntry(CheckpointName, Attestation.Checkpoint);
            WriteEntry(ProofName, JsonSerializer.SerializeToUtf8Bytes(new Proof(Attestation.Index, Attestation.Entry, Attestation.Path), StrictJson));

            void WriteEntry(string name, byte[] content)
            {
                using var member = zip.CreateEntry(name).Open();
                member.Write(content);
            }
        }
        return file.ToArray();
    }

    /// <summary>Refused unless it has the four members of a parcel, the attachments that its manifest names, and no other.</summary>
    public static Outcome<(ParcelZip Zip, Manifest Manifest)> Open(Stream content)
    {
        try
        {
            using var zip = new ZipArchive(content, ZipArchiveMode.Read, leaveOpen: true);
            var manifestBytes = ReadEntry(zip, ManifestName);
            if (
                zip.Entries.Sum(entry => Math.Clamp(entry.Length, 0, MaxBytes)) <= 2L * MaxBytes
                && JsonSerializer.Deserialize<Manifest>(manifestBytes, StrictJson) is { Format: Manifest.CurrentFormat, Files: [not null, ..] } manifest
                && zip.Entries.Count == 3 + manifest.Files.Count
                && JsonSerializer.Deserialize<Proof>(ReadEntry(zip, ProofName), StrictJson) is { } proof
            )
            {
                var parcel = new ParcelZip(
                    manifestBytes,
                    ReadEntry(zip, Manifest.RowsFileName),
                    new(ReadEntry(zip, CheckpointName), proof.Index, proof.Entry, proof.Path)
                )
                {
                    Attached = [.. manifest.Files.Skip(1).Select((_, at) => ReadEntry(zip, Manifest.AttachmentName(at)))],
                };
                return (parcel, manifest);
            }
        }
        catch (Exception fault) when (fault is InvalidDataException or JsonException or IOException or NotSupportedException or ArgumentException)
        { /* said below */
        }
        return Refusal.Of("parcel-unreadable", "该文件不是完整的交换包，或出自更新的版本。请发送方重新下载，请勿解压，原样拷贝。");
    }

    private static byte[] ReadEntry(ZipArchive zip, string name)
    {
        if (zip.GetEntry(name) is not { Length: >= 0 and <= MaxBytes } entry)
            throw new InvalidDataException($"No member {name} of a fit size.");
        var bytes = new byte[entry.Length];
        using var member = entry.Open();
        member.ReadExactly(bytes);
        return bytes;
    }
}
