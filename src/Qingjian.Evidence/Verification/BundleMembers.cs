using System.IO.Compression;
using System.Text;
using Qingjian.Evidence.Bundles;

namespace Qingjian.Evidence.Verification;

/// <summary>The members of a bundle by the names they were given, also after somebody unpacked it and packed it again: an office program or file
/// manager compresses, adds folders, puts all into a folder of the bundle's name, and writes Chinese names in GB 18030.</summary>
internal sealed class BundleMembers : IDisposable
{
    private const int MostSmall = 16 << 20;
    private readonly ZipArchive _archive;
    private readonly Dictionary<string, ZipArchiveEntry> _members = new(StringComparer.Ordinal);

    /// <exception cref="InvalidDataException">Not a zip, or one with a password, or two members of one name.</exception>
    public BundleMembers(Stream zip)
    {
        Span<byte> head = stackalloc byte[4];
        zip.Position = 0;
        if (
            zip.ReadAtLeast(head, head.Length, throwOnEndOfStream: false) == head.Length
            && (head.SequenceEqual("Rar!"u8) || head is [(byte)'7', (byte)'z', 0xBC, 0xAF])
        )
            throw new InvalidDataException("这是 RAR 或者 7z 压缩包，请用原始的证据包（zip）核验。");
        _archive = Open(zip, Encoding.UTF8);
        // Names in GB 18030 hold bytes that are no UTF-8.
        if (_archive.Entries.Any(static member => member.FullName.Contains('\uFFFD', StringComparison.Ordinal)))
        {
            _archive.Dispose();
            _archive = Open(zip, CodePagesEncodingProvider.Instance.GetEncoding("GB18030")!);
        }
        var files = _archive
            .Entries.Select(static member => (Name: member.FullName.Replace('\\', '/'), Member: member))
            .Where(each => !IsFolder(each))
            .ToList();
        var outer =
            files.Any(static each => each.Name == BundleManifest.FileName) ? ""
            : files.Where(static each => each.Name.EndsWith('/' + BundleManifest.FileName)).Select(static each => each.Name).MinBy(static name => name.Length)
                is { } manifest
                ? manifest[..^BundleManifest.FileName.Length]
            : "";
        foreach (var (name, member) in files)
        {
            if (member.IsEncrypted)
                throw new InvalidDataException("压缩包加了密码，请用原始的证据包核验。");
            var own = name.StartsWith(outer, StringComparison.Ordinal) ? name[outer.Length..] : name;
            if (IsLeftover(own))
                Leftovers.Add(own);
            else if (!_members.TryAdd(own, member))
                Doubled.Add(own);
        }
        IsRepacked = outer.Length > 0 || files.Count < _archive.Entries.Count || files.Any(static each => each.Member.CompressedLength != each.Member.Length);
    }

    /// <summary>True when this is not the file that the installation handed out, though its members may be.</summary>
    public bool IsRepacked { get; }

    /// <summary>What the file manager of a Mac or of Windows put beside them; it is no part of the evidence.</summary>
    public List<string> Leftovers { get; } = [];

    /// <summary>Names that occur more than once.</summary>
    public List<string> Doubled { get; } = [];

    /// <summary>All names but those.</summary>
    public IEnumerable<string> Names => _members.Keys;

    /// <summary>A member of any size; null when there is none.</summary>
    public Stream? Read(string name) => _members.TryGetValue(name, out var member) ? member.Open() : null;

    /// <summary>A member of up to 16 MB in memory; null when there is none.</summary>
    /// <exception cref="InvalidDataException">It is larger.</exception>
    public byte[]? Small(string name)
    {
        if (!_members.TryGetValue(name, out var member))
            return null;
        if (member.Length is < 0 or > MostSmall)
            throw new InvalidDataException($"{name} is larger than {MostSmall} bytes.");
        using var stream = member.Open();
        var bytes = new byte[member.Length];
        try
        {
            stream.ReadExactly(bytes);
        }
        catch (InvalidDataException)
        { /* It fails the zip's own checksum. What was read is checked all the same, which tells where it was changed. */
        }
        return bytes;
    }

    public void Dispose() => _archive.Dispose();

    private static ZipArchive Open(Stream zip, Encoding names) => new(zip, ZipArchiveMode.Read, leaveOpen: true, names);

    private static bool IsFolder((string Name, ZipArchiveEntry Member) each) => each.Name.EndsWith('/') && each.Member.Length == 0;

    private static bool IsLeftover(string name) =>
        name.StartsWith("__MACOSX/", StringComparison.Ordinal) || name.Split('/')[^1] is ".DS_Store" or "Thumbs.db" or "desktop.ini";
}
