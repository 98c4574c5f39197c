using System.Reflection;

namespace Qingjian.Platform.Core.Events;

/// <summary>The name by which stored rows refer to an event or an event handler. It never changes after a release, wherever the type moves and whatever it is
/// called then: pending events and receipts of handled events are found by it.</summary>
/// <param name="name">The name; unique among events, or among event handlers.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class StoredNameAttribute(string name) : Attribute
{
    /// <summary>The name in the rows.</summary>
    public string Name { get; } = name;

    /// <summary>What an event handler does, in Chinese: shown to the operator when the handler fails.</summary>
    public string? Title { get; init; }

    /// <summary>The stored name of <paramref name="type"/>; a type that declares none goes by its full name.</summary>
    public static string Of(Type type)
    {
        ArgumentNullException.ThrowIfNull(type);
        return type.GetCustomAttribute<StoredNameAttribute>(false)?.Name ?? type.FullName!;
    }

    internal static string TitleOf(Type type) => type.GetCustomAttribute<StoredNameAttribute>(false)?.Title ?? type.Name;
}
