using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Qingjian.Platform.Core.Law;

/// <summary>The law files that the bureau uploaded as sheets and a second person put in force, as this program knows them now.</summary>
public sealed class OwnLaw
{
    /// <summary>How their paths begin; the kind follows. It sorts after the folders of shipped files, which they may correct.</summary>
    public const string Folder = "uploaded/";

    private volatile IReadOnlyList<(string Path, ReadOnlyMemory<byte> Bytes)> files = [];

    /// <summary>How the tables of law files are read and written.</summary>
    public static JsonSerializerOptions Json { get; } =
        new(JsonSerializerDefaults.Web)
        {
            PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
            Converters = { new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower) },
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
            WriteIndented = true,
        };

    /// <summary>All of them. The list is replaced as a whole and never changed.</summary>
    public IReadOnlyList<(string Path, ReadOnlyMemory<byte> Bytes)> Files
    {
        get => files;
        set => files = value;
    }

    /// <summary>Whether a path is that of an uploaded file.</summary>
    public static bool Has(string? path) => path?.StartsWith(Folder, StringComparison.Ordinal) == true;
}
