using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The program's single JSON format: camelCase, enums as camelCase strings, Chinese unescaped.</summary>
public static class StoredJson
{
    /// <summary>Shared options; never changed after start.</summary>
    public static JsonSerializerOptions Options { get; } = Apply(new JsonSerializerOptions(JsonSerializerDefaults.Web));

    /// <summary>Applies the program's JSON conventions to <paramref name="options"/>.</summary>
    public static JsonSerializerOptions Apply(JsonSerializerOptions options)
    {
        options.Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping;
        options.UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow;
        options.NumberHandling = JsonNumberHandling.Strict;
        options.MaxDepth = 32;
        options.Converters.Add(new JsonStringEnumConverter(JsonNamingPolicy.CamelCase));
        return options;
    }
}
