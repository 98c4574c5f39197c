using System.Reflection;
using System.Text.Json;
using Qingjian.Vocabulary;

namespace Qingjian.Platform.Lives;

/// <summary>
/// A field of a register's row that people read: a column of list and export, and a fact on the page of one thing. The first names the thing. It is a text,
/// a number, <see cref="Money"/>, a day, an instant, yes or no, or an enumeration that bears <see cref="SaysAttribute"/>.
/// </summary>
/// <param name="label">Chinese label, e.g. 来访人.</param>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class ShowsAttribute(string label) : Attribute
{
    /// <summary>Chinese label.</summary>
    public string Label => label;

    /// <summary>A last day or instant. Pages show the time that is left, until the thing has ended.</summary>
    public bool Due { get; set; }

    /// <summary>A text of several lines: a wide column, and a paragraph on the page of one thing.</summary>
    public bool Paragraph { get; set; }

    /// <summary>The list leaves it out until somebody chooses its column.</summary>
    public bool Hidden { get; set; }

    /// <summary>Stands in the list while there is no value, e.g. 未开始; 无 unless it is set.</summary>
    public string? None { get; set; }
}

/// <summary>A field that bears <see cref="ShowsAttribute"/>.</summary>
public sealed record ShownField(ShowsAttribute Shows, PropertyInfo Property)
{
    /// <summary>Its name in answers.</summary>
    public string Key => JsonNamingPolicy.CamelCase.ConvertName(Property.Name);

    /// <summary>Characters that its column in a sheet is wide.</summary>
    internal double Width =>
        Shows.Paragraph ? 40
        : Property.PropertyType == typeof(string) ? 24
        : 18;

    internal static IReadOnlyList<ShownField> Of(Type row) =>
        [
            .. from parameter in row.GetConstructors().SelectMany(constructor => constructor.GetParameters())
            where parameter.IsDefined(typeof(ShowsAttribute))
            select new ShownField(parameter.GetCustomAttribute<ShowsAttribute>()!, row.GetProperty(parameter.Name!)!),
        ];

    internal object? CellOf(object row) =>
        Property.GetValue(row) switch
        {
            Enum word => Says.Of(word.GetType())[word.ToString()].Word,
            Money amount => amount.Yuan,
            var plain => plain,
        };
}

/// <summary>Metadata of a register's list, from which the interface document tells the pages what to show.</summary>
/// <param name="Topic">Topic of the live signals upon which they look again.</param>
/// <param name="Fields">In their order; none where the pages have columns of their own.</param>
/// <param name="Sorts">Whether the list sorts by a key.</param>
public sealed record ShownList(string Topic, IReadOnlyList<ShownField> Fields, Func<string, bool> Sorts);
