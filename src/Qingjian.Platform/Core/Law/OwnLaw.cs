using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Qingjian.Platform.Core.Law;

/// <summary>The law files that the bureau uploaded as sheets and a second person put in force, as currently loaded in this process.</summary>
public sealed class OwnLaw
{
    /// <summary>The prefix of uploaded paths, followed by the kind. It sorts after the folders of shipped files, which uploaded files may correct.</summary>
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

    /// <summary>All uploaded files. The list is replaced as a whole and never modified.</summary>
    public IReadOnlyList<(string Path, ReadOnlyMemory<byte> Bytes)> Files
    {
        get => files;
        set => files = value;
    }

    /// <summary>Whether a path is that of an uploaded file.</summary>
    public static bool IsUploaded(string? path) => path?.StartsWith(Folder, StringComparison.Ordinal) == true;
}
