using Qingjian.Cases.Binding;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Cases.Archiving;

/// <summary>件: one document of a volume, with its files in the package and what was found when they were read.</summary>
/// <param name="Ordinal">件号, from 1.</param>
/// <param name="Files">The one to read stands first.</param>
internal sealed record VolumePiece(int Ordinal, DossierItem Item, IReadOnlyList<PlacedContent> Files)
{
    /// <summary>Null where it has none, or they could not be counted.</summary>
    public int? Pages { get; init; }

    /// <summary>Name of the seal whose signatures were verified; null without one.</summary>
    public string? Seal { get; init; }

    /// <summary>The seal's certificate is self-signed.</summary>
    public bool TrialSeal { get; init; }

    /// <summary>Whether it could be opened; null for a format that the program does not read.</summary>
    public bool? Opens { get; init; }

    /// <summary>It is an informant's file without its position.</summary>
    public bool Blanked { get; init; }

    /// <summary>Its format is not one that the program takes as a document, picture, film or sound.</summary>
    public bool Strange { get; init; }

    public static PlacedContent Content(string path, byte[] bytes) =>
        new(path, Convert.ToHexStringLower(SHA256.HashData(bytes)), bytes.Length, () => new MemoryStream(bytes));
}
