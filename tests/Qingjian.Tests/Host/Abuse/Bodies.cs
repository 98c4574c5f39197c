using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Http;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>JSON bodies made from the type that an endpoint reads.</summary>
/// <param name="host">Whose clock gives the days.</param>
/// <param name="named">Values for the fields of these names.</param>
internal sealed class Bodies(HostFixture host, Dictionary<string, JsonNode> named)
{
    private const int Deepest = 4;
    private readonly JsonSerializerOptions wire = host.Services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;

    /// <summary>A body that can be read, with something ordinary wherever something is needed; null for an endpoint that takes none.</summary>
    public JsonNode? Plain(Door door, long version)
    {
        var body = door.Asks is { } asks ? Plain(asks, 0) : null;
        if (body is JsonObject fields && Fields(door.Asks!).Any(field => field.Name == "version"))
            fields["version"] = version;
        return body;
    }

    /// <summary>Each field of a request with each value at the edge of its kind.</summary>
    public IEnumerable<(string Field, JsonNode? Value)> Odd(Type asks, int depth = 0) =>
        from field in Fields(asks)
        where field.Name != "version"
        from value in OddValues(field.PropertyType, depth)
        select (field.Name, value);

    private IEnumerable<JsonPropertyInfo> Fields(Type type) =>
        wire.GetTypeInfo(type).Properties.Where(field => field.Set is not null || field.AssociatedParameter is not null);

    private JsonNode? Plain(Type type, int depth)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        var now = host.Clock.GetUtcNow();
        var asked = FormFields.ListFields(type).Where(field => !field.Asks.Optional).Select(field => field.Property.Name);
        return wire.GetTypeInfo(type).Kind switch
        {
            JsonTypeInfoKind.Object => new JsonObject(
                from field in Fields(type)
                where depth < Deepest && (field.IsRequired || named.ContainsKey(field.Name) || asked.Contains(field.Name, StringComparer.OrdinalIgnoreCase))
                select KeyValuePair.Create(field.Name, Fitting(field) ?? Plain(field.PropertyType, depth + 1))
            ),
            JsonTypeInfoKind.Enumerable => new JsonArray(),
            JsonTypeInfoKind.Dictionary => new JsonObject(),
            _ when type == typeof(string) => "测试",
            _ when type == typeof(byte[]) => "",
            _ when type == typeof(DateTimeOffset) => now.AddMinutes(-1),
            _ when type == typeof(DateOnly) => JsonSerializer.SerializeToNode(DateOnly.FromDateTime(now.UtcDateTime)),
            _ when type.IsEnum => JsonSerializer.SerializeToNode(Enum.GetValues(type).GetValue(0), wire),
            _ when IsNumber(type) => 1,
            _ when type.IsValueType && type != typeof(JsonElement) => JsonSerializer.SerializeToNode(Activator.CreateInstance(type), wire),
            _ => new JsonObject(),
        };
    }

    private JsonNode? Fitting(JsonPropertyInfo field) =>
        named.TryGetValue(field.Name, out var value) && (value is JsonArray) == (field.PropertyType != typeof(string)) ? value.DeepClone() : null;

    private IEnumerable<JsonNode?> OddValues(Type type, int depth)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        var info = wire.GetTypeInfo(type);
        return info.Kind switch
        {
            _ when depth >= Deepest => [],
            JsonTypeInfoKind.Object => Odd(type, depth + 1).Select(odd => With(Plain(type, depth + 1)!, odd)).Prepend(null),
            JsonTypeInfoKind.Enumerable => OddValues(info.ElementType!, depth + 1)
                .Select(JsonNode? (each) => new JsonArray(each))
                .Concat([null, new JsonArray(), new JsonArray(Plain(info.ElementType!, depth + 1), Plain(info.ElementType!, depth + 1))]),
            JsonTypeInfoKind.Dictionary => OddValues(info.ElementType!, depth + 1).Select(JsonNode? (each) => new JsonObject { [""] = each }),
            _ when type == typeof(string) => [null, "", "\u0001\u202E<b>{0}%_\\", new string('长', 20_000)],
            _ when type == typeof(DateOnly) => ["0001-01-01", "9999-12-31"],
            _ when type == typeof(DateTimeOffset) => ["0001-01-01T00:00:00Z", "9999-12-31T23:59:59Z"],
            _ when type == typeof(bool) => [true],
            _ when type.IsEnum => [99, .. Enum.GetValues(type).Cast<object>().Skip(1).TakeLast(2).Select(each => JsonSerializer.SerializeToNode(each, wire))],
            _ when type == typeof(int) => [0, -1, int.MaxValue, int.MinValue],
            _ when type == typeof(long) => [0, -1, long.MaxValue],
            _ when type == typeof(double) => [0, -1, 1e308, JsonNode.Parse("1e999")],
            _ => [null, 0, -1, decimal.MaxValue, 1e-28m, "", new JsonArray()],
        };
    }

    public static JsonNode With(JsonNode body, (string Field, JsonNode? Value) odd)
    {
        body[odd.Field] = odd.Value;
        return body;
    }

    private static bool IsNumber(Type type) => Type.GetTypeCode(type) is >= TypeCode.SByte and <= TypeCode.Decimal;
}
