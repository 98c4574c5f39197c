namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>An object whose entries belong into a bundle.</summary>
/// <param name="Type">Object type as in its audit records, e.g. <c>case</c>.</param>
/// <param name="Id">Object id.</param>
public sealed record EvidenceObject(string Type, string Id);

/// <summary>What a bundle is to hold.</summary>
/// <param name="About">The object the bundle is about.</param>
/// <param name="Further">Objects whose entries belong to it: of a case its clue, its inspections.</param>
/// <param name="Files">Ids of stored files that belong to it.</param>
/// <param name="Papers">Contents that the module stores itself and entered with their plain digest: issued papers, sealed records.</param>
public sealed record BundleRequest(EvidenceObject About, IReadOnlyList<EvidenceObject> Further, IReadOnlyList<string> Files, IReadOnlyList<BundlePaper> Papers)
{
    /// <summary>What the bundle is about, as a judge reads it; with null the kind and id of the object are used.</summary>
    public string? Title { get; init; }

    /// <summary>What is known of files and papers beyond their names. Several notes about one content are combined.</summary>
    public IReadOnlyList<BundleNote> Notes { get; init; } = [];

    /// <summary>Entries of these objects that stay out, by their id or their digest: what the receiver is not to read.</summary>
    public IReadOnlySet<string> Withheld { get; init; } = new HashSet<string>();

    /// <summary>Contents at paths of the module's choice. They take precedence over files and papers with the same digest.</summary>
    public IReadOnlyList<PlacedContent> Placed { get; init; } = [];
}

/// <summary>A content that was entered with its plain digest, and its place in a bundle.</summary>
/// <param name="Path">Safe for any file system, and unique.</param>
/// <param name="Sha256">Lower-case hexadecimal SHA-256.</param>
/// <param name="Size">Bytes.</param>
/// <param name="Open">Opens the bytes, which are streamed.</param>
public sealed record PlacedContent(string Path, string Sha256, long Size, Func<Stream> Open);

/// <summary>What a bundle says of one content.</summary>
/// <param name="Sha256">Lower-case hexadecimal SHA-256 of the content.</param>
/// <param name="Name">What people call it.</param>
/// <param name="Kind">What it is, e.g. 照片.</param>
/// <param name="Facts">What it shows and proves, who took it, when and where: label and text. Those without a text are left out.</param>
public sealed record BundleNote(string Sha256, string Name, string Kind, IReadOnlyList<(string Label, string? Text)> Facts);

/// <summary>A content that a module stores itself.</summary>
/// <param name="Name">Name to show in the bundle.</param>
/// <param name="Bytes">The bytes whose SHA-256 was entered.</param>
public sealed record BundlePaper(string Name, byte[] Bytes)
{
    /// <summary>Who issued it and when, label and text; a <see cref="BundleNote"/> may say more.</summary>
    public IReadOnlyList<(string Label, string? Text)> Facts { get; init; } = [];
}

/// <summary>A module's answer to "what belongs to this object?", for the bundles people download. One for each object type that is more
/// than its own entries; registered as a scoped service.</summary>
public interface IBundleSource
{
    /// <summary>The object type it answers for.</summary>
    string ObjectType { get; }

    /// <summary>What belongs to the object, or null when the present caller may not see it.</summary>
    Task<BundleRequest?> Gather(string id, CancellationToken ct);
}

/// <summary>Makes evidence bundles. The calling code must already have checked that the user may see what is requested.</summary>
public interface IEvidenceBundles
{
    /// <summary>Writes a bundle as a zip: entries, proofs, checkpoint, keys, contents, description, index and the page that checks it. The export is an action
    /// of the caller and is itself entered into the log. Refused when the log holds nothing about the object.</summary>
    Task<Outcome<long>> Write(BundleRequest request, Stream zip, CancellationToken ct);
}
