using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Qingjian.Tests.Fixtures.BothStores;

/// <summary>What a store answered, each row with all its fields as one text.</summary>
internal sealed partial record Answer(List<string> Rows)
{
    public bool IsEmpty => Rows is [] or ["null" or "False" or "0"];

    /// <param name="result">Of a compiled query: rows, one value, or the task of one.</param>
    public static async Task<Answer> Of(object? result)
    {
        if (result is not Task task)
            return new(result is IEnumerable rows and not string ? [.. rows.Cast<object?>().Select(row => Say(row, []))] : [Say(result, [])]);
        await task.ConfigureAwait(false);
        return new([Say(task.GetType().GetProperty(nameof(Task<>.Result))!.GetValue(task), [])]);
    }

    /// <summary>The first difference that the query does not leave to the store, or null. Rows that are not sorted down to their key may come in any order, and
    /// a limit may then take any of them.</summary>
    public string? DifferenceFrom(Answer postgres, string sql)
    {
        if (Rows.Count != postgres.Rows.Count)
            return $"SQLite answers {Rows.Count} rows, PostgreSQL {postgres.Rows.Count}";
        if (FreeChoice().IsMatch(sql))
            return null;
        var pairs = EndsSorted().IsMatch(sql) ? Rows.Zip(postgres.Rows) : Sorted(Rows).Zip(Sorted(postgres.Rows));
        return pairs.Where(pair => pair.First != pair.Second).Select(pair => $"SQLite:     {pair.First}\nPostgreSQL: {pair.Second}").FirstOrDefault();
    }

    private static IEnumerable<string> Sorted(IEnumerable<string> texts) => texts.Order(StringComparer.Ordinal);

    private static string Say(object? value, object[] within) =>
        value switch
        {
            null or Delegate => "null",
            // The engines add in different orders.
            double number => number.ToString("G12", CultureInfo.InvariantCulture),
            DateTimeOffset instant => instant.ToString("O"),
            byte[] bytes => Convert.ToHexString(bytes),
            IConvertible or IFormattable or JsonElement or JsonNode => Convert.ToString(value, CultureInfo.InvariantCulture)!,
            _ when Array.Exists(within, outer => ReferenceEquals(outer, value)) => "…",
            IEnumerable many => $"[{string.Join(", ", Sorted(many.Cast<object?>().Select(each => Say(each, [.. within, value]))))}]",
            _ => $"{{{string.Join(", ", FieldsOf(value.GetType()).Select(field => Say(field.GetValue(value), [.. within, value])))}}}",
        };

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null
            ? []
            : [.. FieldsOf(type.BaseType), .. type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)];

    private const string ByKey = @"ORDER BY [^\n]*\.""(?:id|position)""(?: DESC)?";

    [GeneratedRegex($@"(?<!{ByKey}\s+)\bLIMIT |ROW_NUMBER")]
    private static partial Regex FreeChoice();

    [GeneratedRegex($@"\n{ByKey}\s+(?:LIMIT [^\n]+\s*)?$")]
    private static partial Regex EndsSorted();
}
