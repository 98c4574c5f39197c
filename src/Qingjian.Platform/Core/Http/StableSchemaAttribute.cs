namespace Qingjian.Platform.Core.Http;

/// <summary>
/// Marks a request or answer of the stable interface, on which other programs rely: its fields keep their names and types. A field that only the pages
/// need is marked <see cref="PagesOnlyAttribute"/>.
/// </summary>
/// <param name="name">The schema's name, which stays when the class is renamed. That of a generic type is appended to the name of its argument.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class StableSchemaAttribute(string name) : Attribute
{
    /// <summary>The schema's name in the description of the stable interface.</summary>
    public string Name => name;
}

/// <summary>Marks a field of a stable type that serves the pages. The description of the stable interface leaves it out, so it may change.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class PagesOnlyAttribute : Attribute;
