using System.Collections.Frozen;
using System.Reflection;

namespace Qingjian.Vocabulary;

/// <summary>The few meanings a colour may have in a page. Always shown together with its word.</summary>
public enum Tone
{
    /// <summary>Nothing to notice.</summary>
    Plain,

    /// <summary>Going on.</summary>
    Accent,

    /// <summary>Done as it should be.</summary>
    Good,

    /// <summary>Somebody has to do something soon.</summary>
    Near,

    /// <summary>Against a rule, or late.</summary>
    Bad,

    /// <summary>Set aside.</summary>
    Paused,

    /// <summary>Waits for somebody else.</summary>
    Blue,

    /// <summary>Came back, or between near and bad.</summary>
    Orange,
}

/// <summary>How a value of an enumeration is written for people, in papers, refusals, tables and pages alike.</summary>
/// <param name="word">Chinese word.</param>
/// <param name="tone">Its colour in a page.</param>
[AttributeUsage(AttributeTargets.Field)]
public sealed class LabelAttribute(string word, Tone tone = Tone.Plain) : Attribute
{
    /// <summary>Chinese word.</summary>
    public string Word => word;

    /// <summary>Its colour in a page.</summary>
    public Tone Tone => tone;
}

/// <summary>Reads <see cref="LabelAttribute"/>.</summary>
public static class EnumLabels
{
    /// <summary>The Chinese word of a value.</summary>
    /// <exception cref="KeyNotFoundException">The value has no <see cref="LabelAttribute"/>.</exception>
    public static string InChinese<T>(this T value)
        where T : struct, Enum => Words<T>.All[value].Word;

    /// <summary>The colour that goes with the word of a value.</summary>
    /// <exception cref="KeyNotFoundException">The value has no <see cref="LabelAttribute"/>.</exception>
    public static Tone ToneOf<T>(this T value)
        where T : struct, Enum => Words<T>.All[value].Tone;

    /// <summary>All values of an enumeration that have a word, with it; empty when none has.</summary>
    public static IReadOnlyDictionary<string, LabelAttribute> ListLabels(Type enumeration) =>
        enumeration
            .GetFields(BindingFlags.Public | BindingFlags.Static)
            .Where(field => field.IsDefined(typeof(LabelAttribute)))
            .ToDictionary(field => field.Name, field => field.GetCustomAttribute<LabelAttribute>()!);

    private static class Words<T>
        where T : struct, Enum
    {
        public static readonly FrozenDictionary<T, LabelAttribute> All = ListLabels(typeof(T))
            .ToFrozenDictionary(pair => Enum.Parse<T>(pair.Key), pair => pair.Value);
    }
}
