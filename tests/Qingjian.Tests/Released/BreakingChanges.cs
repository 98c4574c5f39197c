using System.Text.Json;

namespace Qingjian.Tests.Released;

/// <summary>Compares two OpenAPI descriptions. What a client may send can only grow, and what it reads can only become richer.</summary>
internal sealed class BreakingChanges(JsonElement released, JsonElement now)
{
    private const string Anything = "anything";

    private readonly HashSet<(string, string, bool)> compared = [];

    /// <summary>A sentence for each part that a program written against the released interface would miss.</summary>
    public IReadOnlyList<string> Find() =>
        [
            .. Fields(released, "paths")
                .SelectMany(path =>
                    Fields(path.Value)
                        .SelectMany(call => OfCall(call.Value, At(now, "paths", path.Name, call.Name), $"{call.Name.ToUpperInvariant()} {path.Name}"))
                ),
        ];

    private IEnumerable<string> OfCall(JsonElement old, JsonElement later, string call)
    {
        if (later.ValueKind == JsonValueKind.Undefined)
            return [$"{call} is gone"];
        var (before, after) = (Parameters(old), Parameters(later));
        return
        [
            .. ListSchemes(old).Except(ListSchemes(later)).Select(scheme => $"{call} takes no {scheme} any more"),
            .. Words(old, "x-duty").SetEquals(Words(later, "x-duty")) ? Array.Empty<string>() : [$"{call} needs another permission"],
            .. before.Keys.Except(after.Keys).Select(name => $"{call} takes no {name} any more"),
            .. before.Keys.Intersect(after.Keys).SelectMany(name => OfSchema(At(before[name], "schema"), At(after[name], "schema"), true, $"{call} {name}")),
            .. after
                .Keys.Where(name => IsRequired(after[name]) && !IsRequired(before.GetValueOrDefault(name)))
                .Select(name => $"{call} must be given {name} now"),
            .. OfContent(At(old, "requestBody"), At(later, "requestBody"), true, call),
            .. IsRequired(At(later, "requestBody")) && !IsRequired(At(old, "requestBody")) ? [$"{call} must be given a body now"] : Array.Empty<string>(),
            .. Fields(old, "responses")
                .SelectMany(answer =>
                    At(later, "responses", answer.Name) is { ValueKind: JsonValueKind.Object } there
                        ? OfContent(answer.Value, there, false, $"{call} {answer.Name}")
                        : [$"{call} does not answer {answer.Name} any more"]
                ),
        ];
    }

    private IEnumerable<string> OfContent(JsonElement old, JsonElement later, bool sent, string where) =>
        Fields(old, "content")
            .SelectMany(kind =>
                At(later, "content", kind.Name, "schema") is { ValueKind: JsonValueKind.Object } schema
                    ? OfSchema(At(kind.Value, "schema"), schema, sent, where)
                    : [$"{where} has no {kind.Name} any more"]
            );

    /// <param name="old">Released schema.</param>
    /// <param name="later">The one in its place.</param>
    /// <param name="sent">Whether the client sends what it describes; else the client reads it.</param>
    /// <param name="where">The place.</param>
    private IEnumerable<string> OfSchema(JsonElement old, JsonElement later, bool sent, string where)
    {
        if (NameOf(old) is { } name)
        {
            // A named schema is looked at once for each direction, and its faults bear its name.
            if (!compared.Add((old.ToString(), later.ToString(), sent)))
                return [];
            if (NameOf(later) != name)
                return [$"{name} is now {NameOf(later)}"];
            where = name;
        }
        var (before, types) = Resolve(released, old);
        var (after, typesNow) = Resolve(now, later);
        var (must, mustNow) = (Words(before, "required"), Words(after, "required"));
        var (choices, choicesNow) = (Words(before, "enum"), Words(after, "enum"));
        var (narrow, wide) = sent ? (types, typesNow) : (typesNow, types);
        return
        [
            .. !wide.Contains(Anything) && narrow.Except(wide).Any()
                ? [$"{where} was {string.Join(" or ", types)}, is {string.Join(" or ", typesNow)}"]
                : Array.Empty<string>(),
            .. choicesNow.Count > 0 ? choices.Except(choicesNow).Select(word => $"{where} knows no \"{word}\" any more") : [],
            .. sent && choices.Count == 0 && choicesNow.Count > 0 ? [$"{where} takes only certain words now"] : Array.Empty<string>(),
            .. sent ? mustNow.Except(must).Select(field => $"{where}.{field} must be given now") : [],
            .. sent ? [] : must.Except(mustNow).Select(field => $"{where}.{field} may be missing now"),
            .. Fields(before, "properties")
                .SelectMany(field =>
                    At(after, "properties", field.Name) is { ValueKind: JsonValueKind.Object } there
                        ? OfSchema(field.Value, there, sent, $"{where}.{field.Name}")
                        : [$"{where}.{field.Name} is gone"]
                ),
            .. new[] { "items", "additionalProperties" }
                .Where(part => At(before, part).ValueKind == JsonValueKind.Object)
                .SelectMany(part => OfSchema(At(before, part), At(after, part), sent, $"{where}[]")),
        ];
    }

    /// <summary>What a schema stands for, and its types with their formats.</summary>
    private static (JsonElement Schema, HashSet<string> Types) Resolve(JsonElement document, JsonElement schema)
    {
        if (At(schema, "oneOf").ValueKind == JsonValueKind.Array)
        {
            var parts = At(schema, "oneOf").EnumerateArray().Select(part => Resolve(document, part)).ToList();
            return (parts[^1].Schema, [.. parts.SelectMany(part => part.Types)]);
        }
        if (NameOf(schema) is { } name)
            return Resolve(document, At(document, "components", "schemas", name));
        var form = string.Concat(Words(schema, "format").Select(word => $" ({word})"));
        return (schema, [.. Words(schema, "type").Select(type => type == "null" ? type : type + form).DefaultIfEmpty(Anything)]);
    }

    // What may be null is one of null and a named schema, in this order.
    private static string? NameOf(JsonElement schema) =>
        At(schema, "oneOf") is { ValueKind: JsonValueKind.Array } parts ? NameOf(parts.EnumerateArray().Last())
        : At(schema, "$ref") is { ValueKind: JsonValueKind.String } path ? path.GetString()!.Split('/')[^1]
        : null;

    private static Dictionary<string, JsonElement> Parameters(JsonElement call) =>
        At(call, "parameters") is not { ValueKind: JsonValueKind.Array } all
            ? []
            : all.EnumerateArray().ToDictionary(one => $"{one.GetProperty("name")} ({one.GetProperty("in")})");

    private static List<string> ListSchemes(JsonElement call) =>
        At(call, "security") is { ValueKind: JsonValueKind.Array } all ? [.. all.EnumerateArray().Select(scheme => Fields(scheme)[0].Name)] : [];

    private static bool IsRequired(JsonElement part) => At(part, "required").ValueKind == JsonValueKind.True;

    private static HashSet<string> Words(JsonElement schema, string name) =>
        At(schema, name) switch
        {
            { ValueKind: JsonValueKind.Array } all =>
            [
                .. all.EnumerateArray().Where(word => word.ValueKind != JsonValueKind.Null).Select(word => word.ToString()),
            ],
            { ValueKind: JsonValueKind.String } one => [one.ToString()],
            _ => [],
        };

    private static List<JsonProperty> Fields(JsonElement part, params string[] path) =>
        At(part, path) is { ValueKind: JsonValueKind.Object } found ? [.. found.EnumerateObject()] : [];

    private static JsonElement At(JsonElement part, params string[] path) =>
        path.Aggregate(part, (at, name) => at.ValueKind == JsonValueKind.Object && at.TryGetProperty(name, out var inner) ? inner : default);
}
