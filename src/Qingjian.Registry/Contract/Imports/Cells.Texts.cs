namespace Qingjian.Registry.Contract.Imports;

// Texts with a limit. A fault stands in the column and is worded with its title.
public sealed partial class Cells
{
    /// <summary>Reads a text that must be there, on one line.</summary>
    public string RequireLine(string title, int max) => FormFields.ReadText(new(title) { MaxLength = max }, title, UserInput.Line(Text(title)), Faults);

    /// <summary>Reads a text on one line.</summary>
    /// <param name="otherwise">It stands in for an empty cell.</param>
    public string ReadLine(string title, int max = 200, string? otherwise = null) =>
        FormFields.ReadText(new(title) { MaxLength = max, Optional = true }, title, UserInput.Line(Optional(title) ?? otherwise), Faults);

    /// <summary>Reads a long text with its line breaks.</summary>
    public string ReadLines(string title, int max) => FormFields.ReadText(new(title) { MaxLength = max, Optional = true }, title, Text(title), Faults);

    /// <summary>Reads a text by the declaration of the property that stores it.</summary>
    /// <param name="optional">Where the table differs from the entity.</param>
    /// <param name="otherwise">It stands in for an empty cell.</param>
    public string ReadField<TEntity>(string title, string property, bool? optional = null, string? otherwise = null)
    {
        var stored = FormFieldAttribute.Of(typeof(TEntity), property);
        var formField = new FormFieldAttribute(title)
        {
            MaxLength = stored.MaxLength,
            Phone = stored.Phone,
            Optional = optional ?? stored.Optional,
        };
        return FormFields.ReadText(formField, title, Optional(title) ?? otherwise, Faults);
    }
}
