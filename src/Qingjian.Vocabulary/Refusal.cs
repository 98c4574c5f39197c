using System.Text.Json.Serialization;

namespace Qingjian.Vocabulary;

/// <summary>A business error: why the law, the state of the matter or the input does not allow a request. Users are shown it as it is.</summary>
/// <param name="Code">Stable kebab-case code by which programs recognise it, e.g. <c>two-qualified-officers</c>.</param>
/// <param name="Message">Simplified Chinese: what, why, and what to do next.</param>
/// <param name="Fields">Messages per input field (camelCase name), where the fault lies in single fields.</param>
public sealed record Refusal(string Code, string Message, IReadOnlyDictionary<string, string[]>? Fields = null)
{
    /// <summary>This person is refused although his post is allowed: separation of duties. The attempt is recorded in the audit log.</summary>
    public bool OfPerson { get; init; }

    /// <summary>Console address of the form in which the cause can be fixed, where that is not the page that made the request.</summary>
    public string? Path { get; init; }

    /// <summary>The HTTP status with which it is answered.</summary>
    [JsonIgnore]
    public int Status { get; init; } = 422;

    /// <summary>The same answer for a record that does not exist and for one of another area.</summary>
    public static Refusal NotFound { get; } = Of("not-found", "未找到该条记录，可能已被移除，或不在您的管辖范围内。").WithStatus(404);

    /// <summary>Somebody else changed the record meanwhile.</summary>
    public static Refusal ChangedByOther { get; } = Of("changed-by-other", "该条记录刚被他人修改，您的修改未保存。请刷新后核对再提交。").WithStatus(409);

    /// <summary>There are too many requests at once.</summary>
    public static Refusal TooMany { get; } = Of("too-many", "当前请求过多，请稍后再试。").WithStatus(429);

    /// <summary>The same refusal, answered with another HTTP status.</summary>
    public Refusal WithStatus(int status) => this with { Status = status };

    /// <summary>A refusal without field messages.</summary>
    public static Refusal Of(string code, string message) => new(code, message);

    /// <summary>A refusal that depends on who the caller is (<see cref="OfPerson"/>); that caller is not offered the action's button.</summary>
    public static Refusal OfCaller(string code, string message) => new(code, message) { OfPerson = true };

    /// <summary>A refusal caused by one field.</summary>
    public static Refusal OfField(string code, string field, string message) => new(code, message, new Dictionary<string, string[]> { [field] = [message] });
}
