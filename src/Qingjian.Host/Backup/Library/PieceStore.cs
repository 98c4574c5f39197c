using System.Buffers;
using Qingjian.Evidence.Log;

namespace Qingjian.Host.Backup.Library;

/// <summary>The folder <c>pieces</c> of a library, which stores each piece once, named by its content. Buffers are reused: new buffers of this size would be
/// freed only by full garbage collections, which then take a third of the time.</summary>
internal sealed class PieceStore(string library, Envelope envelope)
{
    public const string Folder = "pieces";
    private readonly Cutter cutter = new(envelope);
    private HashSet<string>? presentIds;

    /// <summary>Bytes written since the store was opened.</summary>
    public long Added { get; private set; }

    /// <summary>Progress callback, called with the number of content bytes stored or read back, piece by piece.</summary>
    public Action<long>? Moved { get; set; }

    /// <summary>How much disk space to leave free, as a multiple of the disk's reserve.</summary>
    public int Reserves { get; set; } = 1;

    private IEnumerable<string> Paths =>
        Directory.Exists(Path.Combine(library, Folder)) ? Directory.EnumerateFiles(Path.Combine(library, Folder), "*", SearchOption.AllDirectories) : [];

    // Listed once: asking a mounted disk for each name takes far longer.
    private HashSet<string> PresentIds => presentIds ??= [.. Paths.Select(path => Path.GetFileName(path))];

    public bool Has(string id) => PresentIds.Contains(id);

    /// <summary>Writes the pieces that are not there yet.</summary>
    public (List<string> Pieces, long Size) Put(Stream content, CancellationToken ct)
    {
        var (pieces, size) = (new List<string>(), 0L);
        using var buffer = new MemoryStream();
        foreach (var piece in cutter.Cut(content))
        {
            ct.ThrowIfCancellationRequested();
            pieces.Add(Convert.ToHexStringLower(envelope.Digest(piece.Span)));
            size += piece.Length;
            Moved?.Invoke(piece.Length);
            if (!Has(pieces[^1]))
                Write(pieces[^1], piece.Span, buffer);
        }
        return (pieces, size);
    }

    /// <summary>Copies the missing pieces from another library that has the same key.</summary>
    public void CopyFrom(PieceStore other, IEnumerable<string> pieces, CancellationToken ct)
    {
        using MemoryStream content = new(),
            buffer = new();
        foreach (var id in pieces.Where(id => !Has(id)))
        {
            content.SetLength(0);
            other.Join([id], content, ct);
            Write(id, content.GetBuffer().AsSpan(0, (int)content.Length), buffer);
        }
    }

    /// <exception cref="DamagedBackupException">A piece is missing or altered.</exception>
    public void Join(IEnumerable<string> pieces, Stream into, CancellationToken ct)
    {
        foreach (var id in pieces)
        {
            ct.ThrowIfCancellationRequested();
            using var file = Open(id);
            var wrapped = new ArraySegment<byte>(ArrayPool<byte>.Shared.Rent((int)file.Length), 0, (int)file.Length);
            file.ReadExactly(wrapped);
            using (var content = envelope.Unwrap(id, wrapped) ?? throw new DamagedBackupException(RelativePathOf(id), "已损坏或被改动"))
                Copy(content, into);
            ArrayPool<byte>.Shared.Return(wrapped.Array!);
        }
    }

    /// <summary>Takes a damaged file out of use, so that the next backup writes it anew.</summary>
    public void SetAside(string relativePath)
    {
        var path = Path.Combine(library, relativePath);
        if (relativePath.StartsWith(Folder, StringComparison.Ordinal) && File.Exists(path))
            File.Move(path, $"{path}.damaged", overwrite: true);
        presentIds = null;
    }

    public void DeleteAllBut(HashSet<string> needed)
    {
        foreach (var path in Paths.Where(path => !needed.Contains(Path.GetFileName(path))).ToList())
            File.Delete(path);
        presentIds = null;
    }

    private void Copy(Stream content, Stream into)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(1 << 17);
        for (int read; (read = content.Read(buffer)) > 0; Moved?.Invoke(read))
            into.Write(buffer, 0, read);
        ArrayPool<byte>.Shared.Return(buffer);
    }

    private static string RelativePathOf(string id) => Path.Combine(Folder, id[..2], id);

    private FileStream Open(string id)
    {
        try
        {
            return File.OpenRead(Path.Combine(library, RelativePathOf(id)));
        }
        catch (IOException gone) when (gone is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new DamagedBackupException(RelativePathOf(id), "缺失");
        }
    }

    private void Write(string id, ReadOnlySpan<byte> content, MemoryStream buffer)
    {
        var path = Path.Combine(library, RelativePathOf(id));
        var wrapped = envelope.Wrap(id, content, buffer);
        Disk.DemandRoom(library, wrapped.Length, Reserves);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        Durable.Replace(path, wrapped);
        PresentIds.Add(id);
        Added += wrapped.Length;
    }
}
