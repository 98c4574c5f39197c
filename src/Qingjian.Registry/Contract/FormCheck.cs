namespace Qingjian.Registry.Contract;

/// <summary>A remark about a field that was accepted.</summary>
/// <param name="Field">camelCase name.</param>
/// <param name="Message">Simplified Chinese.</param>
[StableSchema("FieldNote")]
public sealed record FormNote(string Field, string Message);

/// <summary>What was found in one filled-in form: faults that stop it, notes that do not.</summary>
public sealed class FormCheck
{
    private readonly Dictionary<string, List<string>> faults = [];

    /// <summary>Faults by field, each message once.</summary>
    public IReadOnlyDictionary<string, List<string>> Faults => faults;

    /// <summary>Remarks on what was accepted.</summary>
    public List<FormNote> Notes { get; } = [];

    /// <summary>Nothing stops the form.</summary>
    public bool IsGood => faults.Count == 0;

    /// <summary>Adds a fault of a field.</summary>
    public void Fault(string field, string message)
    {
        if (!faults.TryGetValue(field, out var messages))
            faults[field] = messages = [];
        if (!messages.Contains(message))
            messages.Add(message);
    }

    /// <summary>Adds a remark on a field.</summary>
    public void Note(string field, string message) => Notes.Add(new(field, message));

    /// <summary>Non-empty text of at most <paramref name="most"/> characters, trimmed.</summary>
    public string Required(string field, string name, string? text, int most = 200) => Read(field, new(name) { Most = most }, Typed.Line(text));

    /// <summary>One line of at most <paramref name="most"/> characters, trimmed; empty when missing.</summary>
    public string Optional(string field, string name, string? text, int most = 200) => Lines(field, name, Typed.Line(text), most);

    /// <summary>The same, on as many lines as were typed.</summary>
    public string Lines(string field, string name, string? text, int most) => Read(field, new(name) { Most = most, Optional = true }, text);

    /// <summary>A text that an entity stores, held to what its property declares.</summary>
    /// <param name="column">Of a table: the fault stands there, and is worded with its heading.</param>
    /// <param name="optional">Where this form differs from the entity.</param>
    public string Of<TEntity>(string property, string? text, string? column = null, bool? optional = null)
    {
        var asks = AsksAttribute.Of(typeof(TEntity), property);
        var here = new AsksAttribute(column ?? asks.Label) { Most = asks.Most, Optional = optional ?? asks.Optional };
        return Read(column ?? char.ToLowerInvariant(property[0]) + property[1..], here, asks.Most > 200 ? text : Typed.Line(text));
    }

    private string Read(string field, AsksAttribute asks, string? text)
    {
        // Word leaves tabs and its own line breaks in what is pasted from it.
        var value = Typed.Text(text).ReplaceLineEndings("\n").Replace('\v', '\n').Replace('\t', ' ');
        if (AskedFields.Why(asks, value, null) is { } why)
            Fault(field, why);
        if (value.Any(symbol => char.IsControl(symbol) && symbol != '\n'))
            Fault(field, $"{asks.Label}含有不可见的控制字符，请重新录入。");
        return value;
    }

    /// <summary>A telephone as <see cref="Typed.Phone"/> reads it; empty when missing.</summary>
    public string Phone(string field, string name, string? typed)
    {
        var text = Typed.Filled(typed);
        if (text.Length == 0)
            return "";
        if (Typed.Phone(text).Try(out var phone, out var why))
            return phone;
        Fault(field, $"{name}{why.Message}");
        return "";
    }

    /// <summary>All faults as one refusal.</summary>
    public Refusal ToRefusal()
    {
        var count = faults.Sum(f => f.Value.Count);
        return new("source-form", $"有{count}处需要更正：{faults.First().Value[0]}", faults.ToDictionary(f => f.Key, f => f.Value.ToArray()));
    }
}
