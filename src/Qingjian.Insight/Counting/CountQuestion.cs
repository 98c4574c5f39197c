namespace Qingjian.Insight.Counting;

/// <summary>What is asked of a dataset, as it stands in an address.</summary>
/// <param name="Measures">Keys with commas between them; the dataset's first where none is asked.</param>
/// <param name="By">Keys of up to two dimensions, likewise.</param>
/// <param name="Where">Conditions such as <c>source:other;county:611002</c>, the member escaped as in an address. All must hold; within one,
/// <c>|</c> parts members of which any will do, and <c>*</c> at the end stands for whatever follows.</param>
/// <param name="Division">Division code: only rows in it.</param>
/// <param name="From">First Beijing day, inclusive.</param>
/// <param name="To">Last Beijing day, inclusive.</param>
/// <param name="Segment">Label of sources: only what belongs to one that bears it.</param>
internal sealed record CountQuestion(
    string? Measures = null,
    string? By = null,
    string? Where = null,
    string? Division = null,
    DateOnly? From = null,
    DateOnly? To = null,
    string? Segment = null
)
{
    public ListQuery Slice() => new(Division: Division, From: From, To: To);

    public IEnumerable<CountCondition> Conditions() =>
        Parts(Where, ';')
            .Select(condition => condition.Split(':', 2))
            .Select(sides => new CountCondition(sides[0], sides.ElementAtOrDefault(1)?.Split('|') ?? []));

    /// <summary>The same, with one condition more.</summary>
    public CountQuestion Narrowed(string dimension, string member) =>
        this with
        {
            Where = string.Join(';', Parts(Where, ';').Append($"{dimension}:{Uri.EscapeDataString(member)}")),
        };

    /// <summary>Console address of the rows behind a measure.</summary>
    public string PathTo(string dataset, string measure)
    {
        (string Name, string? Value)[] all =
        [
            ("measure", measure),
            ("where", Where),
            ("division", Division),
            ("segment", Segment),
            ("from", From?.ToString("O", CultureInfo.InvariantCulture)),
            ("to", To?.ToString("O", CultureInfo.InvariantCulture)),
        ];
        var asked = all.Where(part => !string.IsNullOrEmpty(part.Value)).Select(part => KeyValuePair.Create(part.Name, part.Value));
        return $"/datasets/{dataset}/rows{QueryString.Create(asked)}";
    }

    public static string[] Parts(string? text, char between) =>
        (text ?? "").Split(between, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
