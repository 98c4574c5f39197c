using Qingjian.Cases.Binding;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Cases.Archiving;

/// <summary>件: one document of a volume, with its files in the package and what was found when they were read.</summary>
/// <param name="Ordinal">件号, from 1.</param>
/// <param name="Files">The file meant for reading comes first.</param>
internal sealed record VolumePiece(int Ordinal, DossierItem Item, IReadOnlyList<PlacedContent> Files)
{
    /// <summary>Null if the piece has no pages, or they could not be counted.</summary>
    public int? Pages { get; init; }

    /// <summary>Name of the seal whose signatures were verified; null without one.</summary>
    public string? Seal { get; init; }

    /// <summary>The seal's certificate is self-signed.</summary>
    public bool TrialSeal { get; init; }

    /// <summary>Whether it could be opened; null for a format that the program does not read.</summary>
    public bool? Opens { get; init; }

    /// <summary>Whether the piece is an informant's file whose location data was removed.</summary>
    public bool Blanked { get; init; }

    /// <summary>Whether the format is one that the program does not recognise as a document, picture, video or audio.</summary>
    public bool Strange { get; init; }

    public static PlacedContent CreateContent(string path, byte[] bytes) =>
        new(path, Convert.ToHexStringLower(SHA256.HashData(bytes)), bytes.Length, () => new MemoryStream(bytes));
}
