namespace Qingjian.Vocabulary;

/// <summary>A business error: why the law, the state of the matter or the input does not allow a request. Users are shown it as it is.</summary>
/// <param name="Code">Stable kebab-case code by which programs recognise it, e.g. <c>two-qualified-officers</c>.</param>
/// <param name="Message">Simplified Chinese: what, why, and what to do next.</param>
/// <param name="Fields">Messages per input field (camelCase name), where the fault lies in single fields.</param>
public sealed record Refusal(string Code, string Message, IReadOnlyDictionary<string, string[]>? Fields = null)
{
    /// <summary>It is this person who may not, although his post may: separation of duties. The attempt stays in the audit trail.</summary>
    public bool OfPerson { get; init; }

    /// <summary>Console address of the form in which the cause is mended, where that is another page than the one that asked.</summary>
    public string? Path { get; init; }

    /// <summary>A refusal without field messages.</summary>
    public static Refusal Of(string code, string message) => new(code, message);

    /// <summary>A refusal that is about who asks (<see cref="OfPerson"/>): he is offered no button.</summary>
    public static Refusal OfCaller(string code, string message) => new(code, message) { OfPerson = true };

    /// <summary>A refusal caused by one field.</summary>
    public static Refusal OfField(string code, string field, string message) => new(code, message, new Dictionary<string, string[]> { [field] = [message] });
}

/// <summary>The result of an action, or its refusal. What the law or the input forbids is never an exception.</summary>
public readonly union Outcome<T>(T, Refusal)
{
    /// <summary>The refusal; null when it was done.</summary>
    public Refusal? Fault() => Value as Refusal;

    /// <summary>The result, for a caller who has made sure that there is one.</summary>
    public T Result() => Try(out var value, out var why) ? value : throw new InvalidOperationException($"The action was refused: {why.Code}.");

    /// <summary>True and the value when done; false and the reason when refused.</summary>
    public bool Try(out T value, out Refusal why)
    {
        value = Value is T done ? done : default!;
        why = Fault()!;
        return Value is not Refusal;
    }
}
