using Microsoft.AspNetCore.Authentication;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>The texts and numbers in an answer of the identity service, by their paths, such as <c>data.userId</c>.</summary>
/// <param name="fields">A path appears once for each of its values.</param>
/// <param name="secrets">Values sent to the service that must not reach the log if its error message repeats them.</param>
internal sealed class IdentityFields(IEnumerable<(string Path, string Value)> fields, params string[] secrets)
{
    private readonly ILookup<string, string> values = fields.Distinct().ToLookup(each => each.Path, each => each.Value);

    /// <summary>The first of these fields that has exactly one value; null for none.</summary>
    public string? FindFirstValue(params IEnumerable<string> paths) =>
        paths.Select(path => values[path].ToList() is [var only] && !string.IsNullOrWhiteSpace(only) ? only : null).OfType<string>().FirstOrDefault();

    /// <summary>The error that the service reports, as a sentence; empty when it reports none.</summary>
    public string DescribeError() =>
        $"{FindFirstValue("error", "errcode", "errorCode", "code")} {FindFirstValue("error_description", "errmsg", "errorMsg", "msg", "message")}".Trim()
            is { Length: > 0 } errorText
            ? $"对方答复：{secrets.Where(each => each.Length > 0).Aggregate(errorText, (text, each) => text.Replace(each, "…", StringComparison.Ordinal))}。"
            : "";

    /// <summary>The exception for a missing field. It lists the field names, which help an administrator who mistyped one, but not their values, which are
    /// personal data or tokens.</summary>
    public AuthenticationFailureException CreateMissingError(string what) =>
        new($"答复中没有{what}。{DescribeError()}答复的字段有：{string.Join("、", values.Select(each => each.Key).DefaultIfEmpty("无"))}。");

    public static IEnumerable<(string Path, string Value)> Flatten(JsonElement value, string path = "") =>
        value.ValueKind switch
        {
            JsonValueKind.Object => value.EnumerateObject().SelectMany(each => Flatten(each.Value, path.Length == 0 ? each.Name : $"{path}.{each.Name}")),
            JsonValueKind.Array => value.EnumerateArray().SelectMany(each => Flatten(each, path)),
            // A number stays as it was written: ids of nineteen digits are common.
            JsonValueKind.String or JsonValueKind.Number => [(path, value.ToString())],
            _ => [],
        };
}
