using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Files.Exports;

/// <summary>The files of finished exports. They are stored among the parts of uploads, which every process reaches and no backup includes. They are encrypted,
/// because they may show what encrypted columns hold.</summary>
internal sealed class ExportFiles(FileParts parts, DataKeys keys)
{
    private const int PartSize = 1 << 20;

    public async Task Put(KeptExport export, Stream file, CancellationToken ct)
    {
        var key = keys.Newest ?? throw new InvalidOperationException("The installation has no data key.");
        file.Position = 0;
        for (var index = 0; index < CountParts(file.Length); index++)
        {
            var clear = new byte[Math.Min(PartSize, file.Length - file.Position)];
            await file.ReadExactlyAsync(clear, ct);
            await parts.Put(export.StoredAs, index, key.Encrypt(clear), ct);
        }
    }

    /// <summary>False before the export is finished, and after a restore, which brings back only the row.</summary>
    public bool Has(KeptExport export) => export.Size is { } size && parts.ListParts(export.StoredAs).Count == CountParts(size);

    public Stream Open(KeptExport export) =>
        new JoinedFiles(Enumerable.Range(0, CountParts(export.Size!.Value)).Select<int, Func<Stream>>(index => () => DecryptPart(export, index)));

    public void Delete(KeptExport export) => parts.Delete(export.StoredAs);

    private static int CountParts(long size) => (int)((size + PartSize - 1) / PartSize);

    private MemoryStream DecryptPart(KeptExport export, int index)
    {
        using var part = parts.OpenPart(export.StoredAs, index);
        var stored = new byte[part.Length];
        part.ReadExactly(stored);
        return new(keys.FindByHead(DataKey.HeadOf(stored) ?? throw new IOException($"Part {index} of the export {export.Id} is damaged.")).Decrypt(stored));
    }
}
