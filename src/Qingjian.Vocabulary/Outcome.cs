namespace Qingjian.Vocabulary;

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
