using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The one way the house writes JSON: camelCase, enums as camelCase words, Chinese as it is.</summary>
public static class StoredJson
{
    /// <summary>Shared options; never changed after start.</summary>
    public static JsonSerializerOptions Options { get; } = Apply(new JsonSerializerOptions(JsonSerializerDefaults.Web));

    /// <summary>Puts the house's habits on <paramref name="options"/>.</summary>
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
