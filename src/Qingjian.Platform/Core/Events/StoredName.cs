using System.Reflection;

namespace Qingjian.Platform.Core.Events;

/// <summary>The name under which stored rows speak of a fact or a listener. It never changes after a release, wherever the type moves and whatever
/// it is called then: facts that wait and receipts of facts heard are found by it.</summary>
/// <param name="name">The name; no other fact, or no other listener, has it.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class StoredNameAttribute(string name) : Attribute
{
    /// <summary>The name in the rows.</summary>
    public string Name { get; } = name;

    /// <summary>What a listener does, in Chinese: shown to the operator when it fails.</summary>
    public string? Title { get; init; }

    /// <summary>The stored name of <paramref name="type"/>; a type that declares none goes by its full name.</summary>
    public static string Of(Type type)
    {
        ArgumentNullException.ThrowIfNull(type);
        return type.GetCustomAttribute<StoredNameAttribute>(false)?.Name ?? type.FullName!;
    }

    internal static string TitleOf(Type type) => type.GetCustomAttribute<StoredNameAttribute>(false)?.Title ?? type.Name;
}
