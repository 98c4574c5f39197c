using System.Text.Json.Nodes;
using Microsoft.OpenApi;

namespace Qingjian.Host.Interface;

/// <summary>Values for examples that look like the real ones, chosen by the format of a field and by the last word of its name.</summary>
internal static partial class ExampleWords
{
    private const string Id = "5f0c2a9e7b3d4c18a6e1d2b4c8f09a37";

    public static string PickText(IOpenApiSchema schema, string field, JsonNode? formField) =>
        schema.Format switch
        {
            "date" => "2026-11-18",
            "date-time" => "2026-11-18T09:30:00+08:00",
            "time" => "09:30:00",
            "byte" => "5riF6Ym0",
            "char" => "N",
            _ when schema.Pattern is not null => "01:00:00",
            _ => FindFormExample(formField) ?? FindByFieldName(field) ?? (formField?["label"]?.GetValue<string>() is { } label ? $"（{label}）" : "示例"),
        };

    public static JsonNode PickNumber(string field, JsonSchemaType type) =>
        LastWord(field) switch
        {
            "year" => 2026,
            "size" => 20,
            "longitude" when type.HasFlag(JsonSchemaType.Number) => 109.9186,
            "latitude" when type.HasFlag(JsonSchemaType.Number) => 33.8726,
            _ => type.HasFlag(JsonSchemaType.Number) ? (JsonNode)12.5 : 1,
        };

    private static string? FindFormExample(JsonNode? formField) =>
        formField?["example"]?.GetValue<string>() is { Length: > 0 } example ? example.Replace("例如：", "", StringComparison.Ordinal) : null;

    private static string? FindByFieldName(string field) =>
        field switch
        {
            "enterpriseName" => "示例水泥有限公司",
            "outletName" => "窑尾排放口",
            "divisionName" => "商州区",
            "factorName" => "颗粒物",
            "personName" or "byName" => "张三",
            "creditCode" => "91611002MA00000000",
            "sourceCode" => "routine_inspection",
            "sourceSubcode" => "grid",
            _ => LastWord(field) switch
            {
                "id" or "person" or "paper" or "outlet" or "monitor" or "file" or "enterprise" => Id,
                "division" => "611002",
                "factor" => "a34013",
                "mn" => "010000A8900016F000169DC0",
                "sha256" or "sm3" or "digest" => Id + Id,
                "phone" => "0914-0000000",
                "name" => "示例名称",
                "title" => "示例标题",
                "number" => "〔2026〕12号",
                "reason" or "opinion" or "note" => "经核实，情况属实。",
                "path" => $"/orders/{Id}",
                "element" => "air",
                "period" => "hour",
                "unit" => "mg/m³",
                "colour" => "yellow",
                "trigger" => "hour_exceeded",
                "month" => "2026-11",
                _ => null,
            },
        };

    private static string LastWord(string field) => LastWordPattern().Match(field).Value.ToLowerInvariant();

    [GeneratedRegex("[A-Z]?[a-z0-9]*$")]
    private static partial Regex LastWordPattern();
}
