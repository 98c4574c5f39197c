namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>The fonts of PDF papers (section <c>Fonts</c>).</summary>
internal sealed class FontOptions
{
    /// <summary>The family that is printed for a face, by the name of the face.</summary>
    public Dictionary<string, string> Faces { get; } = [];

    public List<UploadedFont> Files { get; } = [];
}

/// <summary>A font among the stored files.</summary>
internal sealed class UploadedFont
{
    public string Id { get; set; } = "";
    public string Sha256 { get; set; } = "";
    public string Name { get; set; } = "";

    /// <summary>All family names of the font, comma-separated.</summary>
    public string Families { get; set; } = "";

    /// <summary>The name that people know: the Chinese one, if it has one.</summary>
    public string GetDisplayName() => Families.Split(',').OrderBy(name => name.All(char.IsAscii)).First();
}
